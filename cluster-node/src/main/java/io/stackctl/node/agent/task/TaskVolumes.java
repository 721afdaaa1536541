package io.stackctl.node.agent.task;

import io.stackctl.cluster.reason.TaskError;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.view.TaskAssignment;
import io.stackctl.volume.VolumeCondition;
import io.stackctl.volume.VolumeNames;
import java.util.Optional;

/** Keeps a task from starting on an empty replacement for a volume that has disappeared from this node. */
record TaskVolumes(TaskRunnerContext context, TaskStatusTracker tracker) {
    /** Returns whether the task has to wait, and shows the reason in its status for as long as it does. */
    boolean mustWait(TaskAssignment task) throws RuntimeFailure {
        for (var name : VolumeNames.nonDisposable(task.spec(), task.slot())) {
            var condition = context.volumes().condition(name);
            if (condition != VolumeCondition.INTACT) {
                var hostname = context.runtime().describe().hostname();
                tracker.setError(condition.blockingReason(name, hostname).map(TaskError.MissingVolume::new));
                return true;
            }
        }
        if (tracker.status().hasError(TaskError.MissingVolume.class)) {
            tracker.setError(Optional.empty());
        }
        return false;
    }

    /** Called when the task's container starts, and when a restarted daemon finds that it has already started. */
    void recordUse(TaskAssignment task) {
        VolumeNames.nonDisposable(task.spec(), task.slot()).forEach(context.volumes()::remember);
    }
}
