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
     * @param end SHUTDOWN to keep it in the slot's history, REMOVE to delete it
     */
    static Task of(Draft draft, Task task, Desired end) {
        if (!task.wanted()) {
            return task.desired().compareTo(end) < 0 ? task.wanting(end) : task;
        }
        return switch (task.serving()) {
            case Serving.In _
            when task.alive() && !draft.lost(task.node()) ->
                task.serving(new Serving.Leaving(draft.revision(), draft.now().plus(Limits.ACKNOWLEDGE_WITHIN), end));
            case Serving.In _, Serving.Pending _, Serving.Out _ -> out(task, end);
            case Serving.Leaving(var since, var deadline, var before) ->
                before.compareTo(end) < 0 ? task.serving(new Serving.Leaving(since, deadline, end)) : task;
            case Serving.Draining(var until, var before) ->
                before.compareTo(end) < 0 ? task.serving(new Serving.Draining(until, end)) : task;
        };
    }

    /** Returns the task marked as receiving no traffic, so that its agent may stop it. */
    static Task out(Task task, Desired end) {
        return task.serving(Serving.OUT).wanting(end);
    }
}
