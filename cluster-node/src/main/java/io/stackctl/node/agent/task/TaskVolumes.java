package io.stackctl.node.agent.task;

import io.stackctl.cluster.reason.TaskError;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.view.TaskAssignment;
import io.stackctl.volume.VolumeCondition;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeNames;
import java.util.Optional;

/** Guards the data in a task's volumes when its container is created, started and removed. */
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

    /** A deploy checks this too, but tasks also start without one. */
    void warnOfOtherWriters(TaskAssignment task) throws RuntimeFailure {
        Optional<EngineVolumes> engine = context.runtime().volumes();
        for (VolumeMount mount : VolumeMount.of(task.spec(), task.slot())) {
            if (engine.isPresent() && !mount.readOnly()) {
                engine.get().mountingContainers(mount.name()).stream()
                        .filter(EngineVolumes.MountingContainer::isForeignWriter)
                        .forEach(other -> tracker.setWarning(
                                "container " + other.name() + " was also writing to volume " + mount.name()
                                        + " when this task started",
                                true));
            }
        }
    }

    /** Called when the task's container starts, and when a restarted daemon finds that it has already started. */
    void recordUse(TaskAssignment task) {
        VolumeNames.nonDisposable(task.spec(), task.slot()).forEach(context.volumes()::remember);
    }
}
