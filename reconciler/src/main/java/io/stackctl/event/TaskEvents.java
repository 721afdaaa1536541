package io.stackctl.event;

import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.event.ClusterEvent.Kind;
import io.stackctl.event.ClusterEvents.Scope;

/** Derives events for tasks that start running or end. {@code ps} shows the intermediate states. */
final class TaskEvents {
    private TaskEvents() {}

    static void detect(ClusterEvents events, TaskKey key) {
        var previousPhase = events.before().tasks().get(key).map(Task::phase).orElse(Phase.NEW);
        var current = events.after().tasks().get(key);
        var wait = current.flatMap(Task::volumeWait);
        if (wait.isPresent() && !wait.equals(events.before().tasks().get(key).flatMap(Task::volumeWait))) {
            emit(events, current.orElseThrow(), "waiting", wait.get());
        }
        if (current.isEmpty()
                || current.get().phase() == previousPhase
                || !(current.get().phase() == Phase.RUNNING
                        || current.get().phase().terminal())) {
            return;
        }
        var task = current.get();
        var node = ClusterEvents.hostname(events.after(), task.node());
        emit(events, task, ClusterEvents.lowerCase(task.phase()), message(task, node));
    }

    /** Records that a user accessed the task's container. */
    static void recordAccess(ClusterEvents events, TaskKey key, String action, String user) {
        events.after().tasks().get(key).ifPresent(task -> emit(events, task, action, user));
    }

    private static void emit(ClusterEvents events, Task task, String action, String message) {
        events.after().services().get(task.service()).ifPresent(service -> {
            var node = ClusterEvents.hostname(events.after(), task.node());
            var scope = new Scope(OwningStack.of(events.after(), service), service.name(), node);
            var name = service.name() + "." + task.slot().suffix();
            events.add(Kind.TASK, action, task.id().value(), name, scope, message);
        });
    }

    private static String message(Task task, String node) {
        var status = task.status();
        return (node.isEmpty() ? "" : "on " + node)
                + status.exitCode()
                        .filter(code -> code != 0)
                        .map(code -> ", exit code " + code)
                        .orElse("")
                + status.error().map(error -> ": " + error).orElse("");
    }
}
