package io.stackctl.cli.commands.service;

import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;

/**
 * Matches task names: {@code demo_web.1} as in {@code ps}, or with the task ID appended as in container names and logs.
 */
final class TaskNames {
    private TaskNames() {}

    /** Whether the name refers to the task. IDs may be truncated, as they are in most output. */
    static boolean matches(String name, String service, Task task) {
        if (!name.startsWith(service + ".")) {
            return false;
        }
        var parts = name.substring(service.length() + 1).split("\\.", 2);
        boolean slotMatches = switch (task.slot()) {
            case Slot.Replica(int number) -> parts[0].equals(Integer.toString(number));
            case Slot.OnNode(var node) -> !parts[0].isEmpty() && node.value().startsWith(parts[0]);
        };
        return slotMatches && (parts.length == 1 || task.id().value().startsWith(parts[1]));
    }
}
