package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;

/**
 * Starts the graceful shutdown of a task: it leaves the load balancers first, and stops once no traffic reaches it. The
 * {@link Router} stage performs the remaining steps.
 */
final class TaskShutdown {
    private TaskShutdown() {}

    /**
     * Returns the task with its shutdown started.
     *
     * @param finalState SHUTDOWN to keep it in the slot's history, REMOVE to delete it
     */
    static Task begin(TickDraft draft, Task task, Desired finalState) {
        if (!task.shouldRun()) {
            return task.desired().compareTo(finalState) < 0 ? task.withDesiredState(finalState) : task;
        }
        return switch (task.serving()) {
            case Serving.InRotation _
            when task.alive() && !draft.isLost(task.node()) ->
                task.serving(
                        new Serving.Leaving(draft.revision(), draft.now().plus(Limits.ACKNOWLEDGE_WITHIN), finalState));
            case Serving.InRotation _, Serving.Pending _, Serving.OutOfRotation _ -> markOutOfService(task, finalState);
            case Serving.Leaving(var since, var deadline, var previousEnd) ->
                previousEnd.compareTo(finalState) < 0
                        ? task.serving(new Serving.Leaving(since, deadline, finalState))
                        : task;
            case Serving.Draining(var until, var previousEnd) ->
                previousEnd.compareTo(finalState) < 0 ? task.serving(new Serving.Draining(until, finalState)) : task;
        };
    }

    /** Returns the task marked as receiving no traffic, so that its agent may stop it. */
    static Task markOutOfService(Task task, Desired finalState) {
        return task.serving(Serving.OUT).withDesiredState(finalState);
    }
}
