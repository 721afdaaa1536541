package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.StackLock;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.Limits;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The {@code --lock-wait} option of commands that lock whole stacks. */
final class LockOption {
    @Option(
            names = "--lock-wait",
            paramLabel = "DURATION",
            description =
                    "Maximum time to wait for the stack's lock, such as 90s or 0, before exiting with code 7; "
                            + "rollback and abort take the lock at once from a command that only waits for its rollout (default: 10m)")
    private Duration wait = Limits.LOCK_TIMEOUT;

    /** {@code report} receives progress messages while waiting. */
    StackLock acquire(
            CommandContext context, ClusterClient client, List<String> stacks, String purpose, Consumer<String> report)
            throws ClusterException, InterruptedException {
        return client.lock(
                stacks, StackInput.author(context), purpose, wait, holder -> report.accept("waiting: " + holder));
    }
}
