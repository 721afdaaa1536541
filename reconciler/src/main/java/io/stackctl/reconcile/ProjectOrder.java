package io.stackctl.reconcile;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackRevision;
import io.stackctl.reconcile.DependencyGraph.Dependency;
import io.stackctl.release.Release;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The {@code depends_on} policy of a project: as in Compose, every rollout waits for the direct and indirect dependencies.
 * Dependencies in a cycle are ignored. An instance is valid for one project during one stage.
 */
final class ProjectOrder {
    private final TickDraft draft;
    private final Release release;
    private final DependencyGraph graph;
    private final Map<ServiceId, Set<ServiceId>> reachable = new TreeMap<>();

    ProjectOrder(TickDraft draft, Release release) {
        this.draft = draft;
        this.release = release;
        this.graph = new DependencyGraph(draft, this::find);
    }

    /** The nearest dependency that the service's rollout waits for. */
    Optional<Dependency> blockingDependency(Service service) {
        if (!isRollingBack(service)) {
            return findNearest(service, this::blocksUpdate);
        }
        if (service.progress() instanceof Progress.Rolling rolling && !isOverdue(service, rolling)) {
            return findNearest(service, this::blocksRollback);
        }
        return Optional.empty();
    }

    private boolean blocksUpdate(Dependency dependency) {
        if (release.undecided()
                && release.revision().origin().skips(dependency.service().name())) {
            return false;
        }
        return hasRolledBackAlone(dependency) || !DependencyConditions.isMetInProject(draft, dependency);
    }

    /**
     * A failed dependency never holds back a rollback: the previous version of a migration may well reject the newer
     * schema, and the application must still roll back.
     */
    private boolean blocksRollback(Dependency dependency) {
        return isRolling(dependency.service()) && !DependencyConditions.isMetInProject(draft, dependency);
    }

    /** Schedules a tick for when a rollback stops waiting for its dependencies. */
    void wakeAtRollbackDeadline(Service service) {
        if (isRollingBack(service)
                && service.progress() instanceof Progress.Rolling rolling
                && !isOverdue(service, rolling)) {
            draft.wakeAt(service, deadline(service, rolling));
        }
    }

    /** When the rollout gives up on the dependency, which may be now or in the past. Empty if it has no limit yet. */
    Optional<Instant> giveUpTime(Service service, Progress.Rolling rolling, Dependency dependency) {
        Service other = dependency.service();
        // The dependency's own rollout decides how long it may take. If that failed in this tick, wait for one more, so
        // that a rollback of the release reports that failure as its cause.
        if (isRollingBack(service) || isRolling(other) || wasRollingBeforeThisTick(other)) {
            return Optional.empty();
        }
        boolean cannotBeMet = Release.failure(other).isPresent()
                || hasRolledBackAlone(dependency)
                || DependencyConditions.hasEndedInAllSlots(draft, other);
        return Optional.of(cannotBeMet ? draft.now() : deadline(service, rolling));
    }

    private boolean wasRollingBeforeThisTick(Service service) {
        Optional<Service> before = draft.before().services().get(service.id());
        return before.isPresent() && isRolling(before.get());
    }

    private boolean isOverdue(Service service, Progress.Rolling rolling) {
        return !draft.now().isBefore(deadline(service, rolling));
    }

    private Instant deadline(Service service, Progress.Rolling rolling) {
        Instant progressDeadline =
                rolling.startedAt().plus(draft.spec(service).pace().progressDeadline());
        return ProjectRollout.deadline(draft, service, rolling).orElse(progressDeadline);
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
        return find(shortName(service)).flatMap(start -> graph.findNearest(start, this::isOutsideCycle, blocks));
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

    private static boolean isRollingBack(Service service) {
        return switch (service.progress()) {
            case Progress.Rolling rolling -> rolling.direction() == Progress.Direction.BACK;
            case Progress.Paused paused -> paused.direction() == Progress.Direction.BACK;
            case Progress.Settled _, Progress.RolledBack _ -> false;
        };
    }
}
