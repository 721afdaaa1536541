package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.backup.PolicyLabel;
import io.stackctl.volume.VolumeOperations;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the task in which a service's dump command runs. */
final class DumpSources {
    private DumpSources() {}

    /** Returns empty for a service that is stopped or scaled to zero. */
    static Optional<BackupSource> of(ClusterState state, Service service, PolicyLabel label) {
        ServiceSpec spec = state.spec(service);
        if (service.stopped() || spec.mode().equals(new Mode.Replicated(0))) {
            return Optional.empty();
        }
        Optional<Task> task = state.tasks()
                .of(service.id())
                .values()
                .filter(candidate -> isRunning(state, candidate) && submitterMayUse(state, spec, candidate))
                .min(Comparator.comparing(Task::slot));
        return Optional.of(new BackupSource(
                List.of(new Subject(Kind.DUMP, spec.name(), "")),
                task.flatMap(Task::node),
                List.of(spec),
                List.of(label),
                task.flatMap(chosen -> chosen.status().container()).orElse(""),
                task.isPresent() ? Optional.empty() : Optional.of("service " + spec.name() + " has no running task"),
                Immutable.emptyMap()));
    }

    private static boolean isRunning(ClusterState state, Task task) {
        return task.occupiesSlot() && task.phase() == Phase.RUNNING && !VolumeOperations.isLost(state, task);
    }

    /**
     * A task with an older spec may have more privileges than the client that submitted the dump command. Such a task
     * is used only if that client is allowed to deploy its spec.
     */
    private static boolean submitterMayUse(ClusterState state, ServiceSpec current, Task task) {
        Optional<SpecPolicy> policy = current.submitted().scope().map(SpecPolicy::new);
        if (policy.isEmpty()) {
            return true;
        }
        if (!state.specs().contains(task.spec())) {
            return false;
        }
        ServiceSpec taskSpec = state.spec(task.spec());
        return taskSpec.container().equals(current.container())
                || policy.get().check(state, taskSpec).isEmpty();
    }
}
