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
            description = "How long to wait for another command to release the stack's lock, e.g. 90s; "
                    + "with 0, exit immediately with code 7 if the stack is locked (default: 10m)")
    private Duration wait = Limits.LOCK_TIMEOUT;

    /** {@code report} receives progress messages while waiting. */
    StackLock acquire(
            CommandContext context, ClusterClient client, List<String> stacks, String purpose, Consumer<String> report)
            throws ClusterException, InterruptedException {
        return client.lock(
                stacks, StackInput.author(context), purpose, wait, holder -> report.accept("waiting: " + holder));
    }
}
