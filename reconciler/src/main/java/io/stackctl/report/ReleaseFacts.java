package io.stackctl.report;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Workload;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.rollout.SlotWait;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.view.StackPhase;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything that a {@link ReleaseReport} is computed from.
 *
 * @param history the stack with its revisions; without it, the report names no revision
 * @param specs the specs that tasks run, beyond the current and the previous spec of each service
 * @param witnessed the failing tasks that a waiting command has seen, since a rollback may remove them or their errors
 */
public record ReleaseFacts(
        StackStatus status,
        Expectation expected,
        Scope scope,
        Optional<Stack> history,
        SortedMap<SpecKey, ServiceSpec> specs,
        List<WitnessedTask> witnessed) {
    /** What was changed, which decides the commands that the report suggests. */
    public enum Scope {
        STACK,
        /** One service was updated or scaled, so it has a spec to return to. */
        SERVICE_UPDATE,
        /** Any other operation on one service. */
        SERVICE;

        /** The command that follows the rollout of the named stack or service. */
        public String followCommand(String name) {
            return this == STACK ? "stackctl status --wait " + name : "stackctl service ps " + name;
        }
    }

    /** A task, and its service as it was at that time. */
    public record WitnessedTask(ServiceState service, Task task) {}

    public ReleaseFacts {
        specs = Immutable.sorted((Map<SpecKey, ServiceSpec>) specs);
        witnessed = List.copyOf(witnessed);
    }

    /** For a client that looks at a stack's latest release. */
    public static ReleaseFacts of(StackStatus status, Optional<Stack> history, SortedMap<SpecKey, ServiceSpec> specs) {
        return new ReleaseFacts(status, Expectation.ofCurrent(status), Scope.STACK, history, specs, List.of());
    }

    /** For a manager that looks at a stack's latest release. */
    public static ReleaseFacts of(ClusterState state, Stack stack) {
        List<Service> services = StackPhase.services(state, stack);
        var status = new StackStatus(
                state.revision(),
                stack.name(),
                StackPhase.of(state, stack),
                stack.current().map(StackRevision::number).orElse(0L),
                services.stream().map(service -> serviceState(state, service)).toList(),
                state.nodes().values().toList(),
                state.at(),
                StackPhase.rollbackReason(stack),
                stack.current().flatMap(revision -> revision.origin().rollback()));
        return of(status, Optional.of(stack), specsOfTasks(state, status));
    }

    /** For a manager that looks at the latest update of one service. */
    public static ReleaseFacts of(ClusterState state, Service service) {
        long version = service.version().value();
        var status = new StackStatus(
                state.revision(),
                service.name(),
                StackPhase.of(service),
                version,
                List.of(serviceState(state, service)),
                state.nodes().values().toList(),
                state.at(),
                Optional.empty());
        var expected = new Expectation(state.revision(), version, true, List.of());
        Scope scope = service.previous().isPresent() ? Scope.SERVICE_UPDATE : Scope.SERVICE;
        return new ReleaseFacts(status, expected, scope, Optional.empty(), specsOfTasks(state, status), List.of());
    }

    private static ServiceState serviceState(ClusterState state, Service service) {
        return new ServiceState(
                service,
                state.spec(service),
                state.tasks().of(service.id()).values().toList(),
                service.stack().flatMap(id -> state.stacks().get(id)).map(Stack::name),
                service.previous().flatMap(version -> state.specs().get(new SpecKey(service.id(), version))),
                Immutable.emptyMap(),
                state.quarantines().get(Workload.of(service)),
                SlotWait.Restore.stalledVolumes(state, service));
    }

    private static SortedMap<SpecKey, ServiceSpec> specsOfTasks(ClusterState state, StackStatus status) {
        var specs = new TreeMap<SpecKey, ServiceSpec>();
        status.services().stream()
                .flatMap(service -> service.tasks().stream())
                .map(Task::spec)
                .forEach(key -> state.specs().get(key).ifPresent(spec -> specs.put(key, spec)));
        return specs;
    }

    /** The service's health, without a cause that belongs to an earlier release. */
    public ServiceHealth health(ServiceState service) {
        ServiceHealth health = ServiceHealth.of(service, status.nodes(), status.at());
        boolean showsFailure =
                FailureCauses.explains(health) || service.service().preDeploy();
        return showsFailure && failedInEarlierRelease(service.service()) ? health.ofEarlierRelease() : health;
    }

    /**
     * Whether the failure that the service records was undone before the latest release began. A service keeps that record
     * until a release changes it. A paused update is never such a failure, because it still holds up the stack.
     */
    public boolean failedInEarlierRelease(Service service) {
        Optional<Instant> undoneAt = switch (service.progress()) {
            case Progress.RolledBack rolledBack ->
                Optional.of(Collections.min(List.of(rolledBack.at(), service.updatedAt())));
            case Progress.Rolling rolling -> rolling.cause().map(_ -> rolling.startedAt());
            case Progress.Paused paused -> Optional.of(paused.at()).filter(_ -> service.preDeploy());
            case Progress.Settled _ -> Optional.empty();
        };
        return undoneAt.flatMap(time -> releaseStart().filter(time::isBefore)).isPresent();
    }

    /** Whether the release creates or changes the service. A reader that has no plan finds that in the history. */
    boolean changes(ServiceState service) {
        List<StackRevision> revisions = history.map(Stack::revisions).orElse(List.of()).stream()
                .filter(revision -> revision.number() <= expected.stackRevision())
                .toList();
        if (!expected.planUnknown() || revisions.size() < 2) {
            return expected.changes(service.name());
        }
        ServiceId id = service.service().id();
        return !revisions
                .getLast()
                .specOf(id)
                .equals(revisions.get(revisions.size() - 2).specOf(id));
    }

    private Optional<Instant> releaseStart() {
        return history.flatMap(stack -> stack.revisions().reversed().stream()
                .filter(revision -> revision.number() <= status.stackRevision() && beginsRelease(revision.origin()))
                .findFirst()
                .map(StackRevision::at));
    }

    private static boolean beginsRelease(RevisionOrigin origin) {
        return !(origin instanceof RevisionOrigin.AutomaticRollback || origin instanceof RevisionOrigin.ManualChange);
    }

    Optional<ServiceSpec> spec(SpecKey key, ServiceState service) {
        if (key.equals(service.service().spec())) {
            return Optional.of(service.spec());
        }
        boolean isPrevious = service.service().previous().equals(Optional.of(key.version()));
        return Optional.ofNullable(specs.get(key))
                .or(() -> service.previousSpec().filter(_ -> isPrevious));
    }
}
