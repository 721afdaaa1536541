package io.stackctl.simulation.engine;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies;
import io.stackctl.spec.SubmittedForm;
import io.stackctl.spec.TaskTimings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Creates altered copies of records, to mislead the reconciler. */
public final class AlteredRecords {
    private AlteredRecords() {}

    static Rollout oneMore(Rollout rollout) {
        return parallel(rollout, rollout.parallelism() == 0 ? 0 : rollout.parallelism() + 1);
    }

    static Rollout parallel(Rollout rollout, int parallelism) {
        return new Rollout(
                parallelism,
                rollout.delay(),
                rollout.monitor(),
                rollout.maxFailureRatio(),
                rollout.onFailure(),
                rollout.order());
    }

    static Rollout pace(Rollout rollout, boolean noMonitor, boolean noDelay) {
        return new Rollout(
                rollout.parallelism(),
                noDelay ? Duration.ZERO : rollout.delay(),
                noMonitor ? Duration.ZERO : rollout.monitor(),
                rollout.maxFailureRatio(),
                rollout.onFailure(),
                rollout.order());
    }

    static Rollout stopFirst(Rollout rollout) {
        return new Rollout(
                rollout.parallelism(),
                rollout.delay(),
                rollout.monitor(),
                rollout.maxFailureRatio(),
                rollout.onFailure(),
                Rollout.Order.STOP_FIRST);
    }

    static Task with(Task task, SpecVersion version, CreationOrder born, Instant notBefore, Attempts attempts) {
        return new Task(
                task.key(),
                version,
                task.slot(),
                task.node(),
                task.desired(),
                task.status(),
                task.serving(),
                born,
                task.createdAt(),
                task.after(),
                notBefore,
                attempts,
                task.addresses(),
                task.waitReason());
    }

    static Task twin(Task task, TaskId id) {
        return new Task(
                new TaskKey(task.service(), id),
                task.version(),
                task.slot(),
                Optional.empty(),
                Desired.READY,
                task.status(),
                task.serving(),
                new CreationOrder(
                        task.creationOrder().revision(), task.creationOrder().ordinal() + 1_000),
                task.createdAt(),
                Optional.empty(),
                task.createdAt(),
                Attempts.NONE,
                List.of(),
                Optional.empty());
    }

    static ServiceSpec with(ServiceSpec spec, Restart restart) {
        return new ServiceSpec(
                spec.name(),
                spec.labels(),
                spec.container(),
                spec.mode(),
                spec.resources(),
                restart,
                spec.update(),
                spec.rollback(),
                spec.placement(),
                spec.networks(),
                spec.ports(),
                spec.endpointMode(),
                spec.timings(),
                spec.dependencies(),
                spec.forceUpdate(),
                spec.preDeploy(),
                spec.schedule(),
                SubmittedForm.NONE,
                List.of());
    }

    static ServiceSpec with(ServiceSpec spec, Rollout update, Rollout rollback, TaskTimings pace) {
        return with(spec, update, rollback, pace, spec.dependencies());
    }

    static ServiceSpec with(
            ServiceSpec spec, Rollout update, Rollout rollback, TaskTimings pace, Optional<Dependencies> dependencies) {
        return new ServiceSpec(
                spec.name(),
                spec.labels(),
                spec.container(),
                spec.mode(),
                spec.resources(),
                spec.restart(),
                update,
                rollback,
                spec.placement(),
                spec.networks(),
                spec.ports(),
                spec.endpointMode(),
                pace,
                dependencies,
                spec.forceUpdate(),
                spec.preDeploy(),
                spec.schedule(),
                SubmittedForm.NONE,
                List.of());
    }

    public static ServiceSpec withPort(ServiceSpec spec, int published) {
        var port = new PortSpec(
                80, Optional.of(published), PortSpec.Protocol.TCP, PortSpec.PublishMode.INGRESS, Optional.empty());
        return new ServiceSpec(
                spec.name(),
                spec.labels(),
                spec.container(),
                spec.mode(),
                spec.resources(),
                spec.restart(),
                spec.update(),
                spec.rollback(),
                spec.placement(),
                spec.networks(),
                List.of(port),
                spec.endpointMode(),
                spec.timings(),
                spec.dependencies(),
                spec.forceUpdate(),
                spec.preDeploy(),
                spec.schedule(),
                SubmittedForm.NONE,
                List.of());
    }

    static ServiceState firstSlots(ServiceState service) {
        if (!(service.spec().mode() instanceof Mode.Replicated(int replicas))) {
            return service;
        }
        var tasks = service.tasks().stream()
                .filter(task -> task.slot() instanceof Slot.Replica(int number) && number <= replicas)
                .toList();
        return new ServiceState(
                service.service(),
                service.spec(),
                tasks,
                service.stackName(),
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty(),
                List.of());
    }

    static List<Task> others(ClusterState state, Task task) {
        return state.tasks()
                .of(task.service())
                .values()
                .filter(other -> other.slot().equals(task.slot()) && !other.id().equals(task.id()))
                .toList();
    }

    /** Restores the fields of a written service that the reconciler was misled about. */
    static Service right(Service put, Service real, boolean deceived) {
        var right = deceived ? put.with(real.progress()) : put;
        if (real.stopped()) {
            right = right.stopped(right.progress(), right.updatedAt()).withStopCause(real.stopCause());
        }
        return real.version().equals(right.version()) ? right.withCanary(real.canary()) : right;
    }
}
