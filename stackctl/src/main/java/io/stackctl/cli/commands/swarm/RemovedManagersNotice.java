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
                + ". These nodes still consider themselves managers. Run \"stackctl swarm leave --force\" on "
                + "each of them, before its daemon starts again or immediately if it is running, and then join "
                + "it again.");
    }
}
