package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.GitRevision;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import java.time.Duration;

/** Tells the cluster that a deploy has changed nothing, so that the rollback of {@code deploy || rollback} changes nothing either. */
final class RefusalNote {
    /** Limits how long a cluster that does not respond delays the deploy's own error. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private RefusalNote() {}

    /** Never fails, because the deploy's own error matters more. */
    static void send(CommandContext context, String stack) throws InterruptedException {
        Thread sender = Thread.ofPlatform().daemon().name("refusal-note").start(() -> {
            try (var client = context.connectSilently()) {
                client.noteRefusedDeploy(stack, GitRevision.ofJob(context), TIMEOUT);
            } catch (CommandException | ClusterException | InterruptedException _) {
                // There is no cluster to tell.
            }
        });
        if (!sender.join(TIMEOUT)) {
            sender.interrupt();
        }
    }
}
