package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandContext;
import java.util.List;

/** Tells the operator what to do with managers that a recovery or restore removed from the cluster. */
final class RemovedManagersNotice {
    private RemovedManagersNotice() {}

    static void printNotice(CommandContext context, List<String> names) {
        if (names.isEmpty()) {
            return;
        }
        context.printNotice("Removed from the cluster: " + String.join(", ", names)
                + ". These nodes still consider themselves managers. On each of them, empty the data directory "
                + "(/var/lib/stackctl by default) before its daemon starts again, or run \"stackctl swarm leave --force\" "
                + "immediately if the daemon is running. Stop and remove its containers that have the label io.stackctl.node. "
                + "Then join it again.");
    }
}
