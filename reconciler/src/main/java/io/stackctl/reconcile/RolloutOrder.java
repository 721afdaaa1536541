package io.stackctl.reconcile;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackRevision;
import io.stackctl.reconcile.DependencyGraph.Dependency;
import io.stackctl.release.Release;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The {@code depends_on} policy of a rollout: it waits for the direct and indirect dependencies, except those in a cycle.
 * In a project, all of them count, as in Compose. In a stack, only those count that the release changes and that have a
 * condition beyond the default. An instance is valid for one release during one stage.
 */
final class RolloutOrder {
    private final TickDraft draft;
    private final Release release;
    private final DependencyGraph graph;
    private final Map<ServiceId, Set<ServiceId>> reachable = new TreeMap<>();

    RolloutOrder(TickDraft draft, Release release) {
        this.draft = draft;
        this.release = release;
        this.graph = new DependencyGraph(draft, this::find);
    }

    /** The release that orders the service's rollout. A stack's first deploy is left to {@link StackOrder}. */
    static Optional<Release> release(TickDraft draft, Service service) {
        ServiceSpec spec = draft.spec(service);
        if (ProjectLifecycle.applies(spec)) {
            return ProjectRollout.release(draft, service);
        }
        boolean hasCondition = spec.dependencies().stream()
                .flatMap(all -> all.on().values().stream())
                .anyMatch(RolloutOrder::ordersStack);
        if (!hasCondition || spec.schedule().isPresent()) {
            return Optional.empty();
        }
        return Release.of(draft.state(), service)
                .filter(release -> service.previous().isPresent()
                        || release.rollbackTarget().isPresent())
                .filter(release -> !release.revision().awaitsPreDeploy()
                        && (release.controlsRolloutOf(service) || isAboutToRollBack(release)));
    }

    /** A dependency has failed the release earlier in this tick, which must not let its dependents proceed. */
    private static boolean isAboutToRollBack(Release release) {
        return release.revision().result() == StackRevision.Result.FAILED
                && release.rollbackTarget().isPresent();
    }

    /** The short form of {@code depends_on} is stored as {@code STARTED}. */
    private static boolean ordersStack(Condition condition) {
        return condition != Condition.STARTED;
    }

    /** The nearest dependency that the service's rollout waits for. */
    Optional<Dependency> blockingDependency(Service service) {
        if (!service.progress().isUnfinishedRollback()) {
            return findNearest(service, dependency -> concernsUpdate(service, dependency) && blocksUpdate(dependency));
        }
        if (service.progress() instanceof Progress.Rolling rolling) {
            return findNearest(service, dependency -> blocksRollback(service, rolling, dependency));
        }
        return Optional.empty();
    }

    /** In a stack, a dependency that was broken before the release must not hold back a fix of its dependent. */
    private boolean concernsUpdate(Service service, Dependency dependency) {
        if (isInProject(service)) {
            return true;
        }
        Service other = dependency.service();
        if (isRolling(other)) {
            return isChanging(other);
        }
        if (!release.changes(other.id())) {
            return false;
        }
        boolean unfinished = other.progress() instanceof Progress.Paused
                || dependency.condition() == Condition.COMPLETED
                || hasRolledBackAlone(dependency);
        return unfinished && hasWorkToHoldBack(service) && !ignoresFailureOf(service, dependency);
    }

    /** Whether the service is rolling out more than another attempt for its failed replicas. */
    private boolean isChanging(Service service) {
        return service.progress() instanceof Progress.Rolling rolling
                && !RolloutMonitor.onlyRetries(draft, service, rolling);
    }

    /** False for a service that only gets more replicas of the version that it already runs. */
    private boolean hasWorkToHoldBack(Service service) {
        return draft.spec(service).mode().job()
                || draft.slotIndex(service).tasksBySlot().stream()
                        .filter(SlotTasks::inUse)
                        .map(slotTasks ->
                                slotTasks.isOccupied() ? slotTasks.occupants().getFirst() : slotTasks.newest())
                        .anyMatch(task -> OutdatedTasks.isOutdated(draft, service, task));
    }

    private boolean ignoresFailureOf(Service service, Dependency dependency) {
        return release.onFailure(draft.spec(service)) == Rollout.OnFailure.CONTINUE
                && service.progress() instanceof Progress.Rolling rolling
                && giveUpTime(service, rolling, dependency)
                        .filter(time -> !draft.now().isBefore(time))
                        .isPresent();
    }

    private boolean blocksUpdate(Dependency dependency) {
        if (release.undecided()
                && release.revision().origin().skips(dependency.service().name())) {
            return false;
        }
        return hasRolledBackAlone(dependency) || !DependencyConditions.isMetByCurrentSpec(draft, dependency);
    }

    /**
     * A failed dependency never holds back a rollback: the previous version of a migration may well reject the newer
     * schema, and the application must still roll back.
     */
    private boolean blocksRollback(Service service, Progress.Rolling rolling, Dependency dependency) {
        Service other = dependency.service();
        // The rollout of a long-running service has deadlines of its own, whereas a migration may run forever.
        boolean endsByItself = isChanging(other) && SlotHealth.isLongRunning(draft.spec(other));
        boolean inProgress = isChanging(other) || DependencyConditions.isRunningToCompletion(draft, dependency);
        return (endsByItself || (inProgress && !isOverdue(service, rolling)))
                && !DependencyConditions.isMetByCurrentSpec(draft, dependency);
    }

    /** Schedules a tick for when a rollback stops waiting for a migration. */
    void wakeAtRollbackDeadline(Service service) {
        if (service.progress().isUnfinishedRollback()
                && service.progress() instanceof Progress.Rolling rolling
                && !isOverdue(service, rolling)) {
            draft.wakeAt(service, rollbackDeadline(service, rolling));
        }
    }

    /** When the rollout gives up on the dependency, which may be now or in the past. Empty if it has no limit yet. */
    Optional<Instant> giveUpTime(Service service, Progress.Rolling rolling, Dependency dependency) {
        Service other = dependency.service();
        // The dependency's own rollout decides how long it may take. If that failed in this tick, wait for one more, so
        // that a rollback of the release reports that failure as its cause.
        if (service.progress().isUnfinishedRollback() || isRolling(other) || wasRollingBeforeThisTick(other)) {
            return Optional.empty();
        }
        boolean cannotBeMet = Release.failure(other).isPresent()
                || hasRolledBackAlone(dependency)
                || DependencyConditions.hasEndedInAllSlots(draft, other);
        if (cannotBeMet) {
            return Optional.of(draft.now());
        }
        return ProjectRollout.deadline(draft, service, rolling)
                .or(() -> DependencyConditions.migrationLimit(draft, dependency))
                .or(() -> Optional.of(deadlineFor(service, rolling, other)));
    }

    /** Counts from when the dependency was allowed to start, because it may have had to wait too, or from the end of its first attempt. */
    private Instant deadlineFor(Service service, Progress.Rolling rolling, Service dependency) {
        Instant from = draft.state()
                .tasks()
                .of(dependency.id())
                .values()
                .filter(task -> task.attempts().total() == 0)
                .map(task -> task.alive() ? task.notBefore() : task.status().at())
                .filter(rolling.startedAt()::isBefore)
                .max(Comparator.naturalOrder())
                .orElse(rolling.startedAt());
        return from.plus(draft.spec(service).timings().progressDeadline());
    }

    private boolean wasRollingBeforeThisTick(Service service) {
        Optional<Service> before = draft.before().services().get(service.id());
        return before.isPresent() && isRolling(before.get());
    }

    private boolean isOverdue(Service service, Progress.Rolling rolling) {
        return !draft.now().isBefore(rollbackDeadline(service, rolling));
    }

    private Instant rollbackDeadline(Service service, Progress.Rolling rolling) {
        return rolling.startedAt().plus(draft.spec(service).timings().progressDeadline());
    }

    /**
     * Whether the dependency failed and rolled back on its own, which happens if the stack has no settled revision to
     * roll back to. Its old version does not satisfy any condition.
     */
    private boolean hasRolledBackAlone(Dependency dependency) {
        StackRevision revision = release.revision();
        if (revision.result() == StackRevision.Result.SETTLED || revision.awaitsPreDeploy()) {
            return false;
        }
        SpecKey deployed = revision.services().get(dependency.shortName());
        return deployed != null
                && deployed.version().compareTo(dependency.service().version()) > 0;
    }

    private Optional<Dependency> findNearest(Service service, Predicate<Dependency> blocks) {
        BiPredicate<Service, Dependency> follows = (dependent, dependency) ->
                (isInProject(service) || ordersStack(dependency.condition())) && isOutsideCycle(dependent, dependency);
        return find(shortName(service)).flatMap(start -> graph.findNearest(start, follows, blocks));
    }

    private boolean isInProject(Service service) {
        return ProjectLifecycle.applies(draft.spec(service));
    }

    private boolean isOutsideCycle(Service dependent, Dependency dependency) {
        Service target = dependency.service();
        Set<ServiceId> fromTarget = reachable.computeIfAbsent(target.id(), _ -> graph.reachableFrom(target));
        return !fromTarget.contains(dependent.id());
    }

    private String shortName(Service service) {
        String prefix = release.stack().name() + "_";
        return service.name().startsWith(prefix) ? service.name().substring(prefix.length()) : service.name();
    }

    private Optional<Service> find(String shortName) {
        SpecKey key = release.revision().services().get(shortName);
        if (key == null) {
            return Optional.empty();
        }
        return draft.state().services().get(key.service()).filter(service -> !service.removing());
    }

    private static boolean isRolling(Service service) {
        return service.progress() instanceof Progress.Rolling;
    }
}
