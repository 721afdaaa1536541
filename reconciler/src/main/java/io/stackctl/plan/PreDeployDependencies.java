package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.release.Release;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec.Dependencies;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The services that must start before a pre-deploy command, because the command's service depends on them and they are
 * stopped, new (in no settled revision) or among the {@link DependencyRepairs}. Every other service keeps running
 * unchanged until the commands have succeeded.
 */
public final class PreDeployDependencies {
    private final Release release;
    private final ClusterState state;
    private final SortedSet<String> repairs;

    /** {@code release} must have a revision that is waiting for pre-deploy commands. */
    public PreDeployDependencies(Release release) {
        this(release, DependencyRepairs.recorded(release));
    }

    /** {@code repairs} has the full names of the services to repair. */
    PreDeployDependencies(Release release, SortedSet<String> repairs) {
        this.release = release;
        this.state = release.cluster();
        this.repairs = repairs;
    }

    static boolean isNew(Release release, SpecKey key) {
        return release.rollbackTarget()
                .flatMap(before -> Release.key(before, key.service()))
                .isEmpty();
    }

    /**
     * Whether the service does not exist yet and this revision creates it. A service that is missing for any other
     * reason was removed, and must not be recreated.
     */
    static boolean awaitsCreation(Release release, SpecKey key) {
        return key.version().equals(SpecVersion.FIRST)
                && isNew(release, key)
                && !release.cluster().services().contains(key.service());
    }

    /**
     * The dependencies that the service's command waits for. The command runs only once, so a dependency must be
     * serving, not merely started.
     */
    Optional<Dependencies> awaitedBy(SpecKey service) {
        var awaited = new TreeMap<String, Condition>();
        dependencies(service)
                .forEach((name, condition) -> key(name)
                        .filter(key -> (isNew(release, key) || needsStart(key))
                                && !isBlockedByPort(key)
                                && !transitiveDependencies(key).contains(service))
                        .ifPresent(_ ->
                                awaited.put(name, condition == Condition.STARTED ? Condition.HEALTHY : condition)));
        List<SpecKey> failing = needingRepair(service);
        release.revision().services().forEach((name, key) -> {
            if (failing.contains(key) && isRepair(key)) {
                awaited.put(name, Condition.HEALTHY);
            }
        });
        return awaited.isEmpty() ? Optional.empty() : Optional.of(new Dependencies(awaited));
    }

    /** The direct and indirect dependencies of the service that are failing, and that the release changes. */
    List<SpecKey> needingRepair(SpecKey service) {
        return transitiveDependencies(service).stream()
                .filter(key -> DependencyRepairs.isNeeded(release, key)
                        && !transitiveDependencies(key).contains(service))
                .toList();
    }

    boolean isRepair(SpecKey key) {
        return repairs.contains(state.spec(key).name());
    }

    /** The dependencies of the service that cannot start early, because a service of the previous release still has their port. */
    Stream<SpecKey> portBlockedDependencies(SpecKey service) {
        return transitiveDependencies(service).stream().filter(key -> needsStart(key) && isBlockedByPort(key));
    }

    /**
     * Whether the named service has yet to be started or repaired, in which case a pre-deploy command must not rely on its current
     * state.
     */
    public boolean notStarted(String shortName) {
        return key(shortName)
                .filter(key -> (needsStart(key) && !isBlockedByPort(key)) || (isRepair(key) && isRollingOut(key)))
                .isPresent();
    }

    /**
     * Returns the dependencies that can start now: their own pre-deploy commands have succeeded, and the services that
     * they depend on have been started.
     */
    List<SpecKey> readyToStart() {
        var unfinished = release.jobs()
                .filter(job -> !Release.succeeded(job))
                .flatMap(job -> RunOnce.source(state.spec(job)).stream())
                .toList();
        return needed().stream()
                .filter(key ->
                        needsStart(key) && !unfinished.contains(state.spec(key).name()))
                .filter(key -> directDependencies(key)
                        .noneMatch(other -> needsStart(other)
                                && !isBlockedByPort(other)
                                && !transitiveDependencies(other).contains(key)))
                .filter(key -> !waitsForEarlierRollout(key))
                .toList();
    }

    /**
     * Only a service's first start waits for its dependencies by itself, and a crashing task of the old version could end
     * that wait. So whatever precedes or follows a repair waits for the whole rollout.
     */
    private boolean waitsForEarlierRollout(SpecKey key) {
        if (repairs.isEmpty()) {
            return false;
        }
        SortedSet<SpecKey> needed = needed();
        return transitiveDependencies(key).stream()
                .filter(other -> needed.contains(other) && (isRepair(key) || isRepair(other)))
                .anyMatch(other -> (needsStart(other) || isRollingOut(other))
                        && !transitiveDependencies(other).contains(key));
    }

    private boolean isRollingOut(SpecKey key) {
        return release.service(key.service())
                .filter(live -> !live.stopped()
                        && (live.progress() instanceof Progress.Rolling || live.progress() instanceof Progress.Paused))
                .isPresent();
    }

    /** Returns a dependency that was started for this release and whose rollout failed. */
    public Optional<Service> failed() {
        return needed().stream()
                // The rollout that broke a service can still fail while its repair waits.
                .filter(key -> !(isRepair(key) && needsStart(key)))
                .flatMap(key -> release.service(key.service()).stream())
                .filter(live -> Release.failure(live)
                        .filter(paused ->
                                !paused.at().isBefore(release.revision().at()))
                        .isPresent())
                .findFirst();
    }

    private SortedSet<SpecKey> needed() {
        var needed = new TreeSet<SpecKey>();
        release.jobs()
                .filter(job -> !Release.succeeded(job))
                .forEach(job -> directDependencies(job.spec()).forEach(key -> collect(key, needed)));
        return needed;
    }

    private void collect(SpecKey key, SortedSet<SpecKey> needed) {
        boolean goesFirst = isNew(release, key) || isRepair(key) || needsStart(key);
        if (goesFirst && !isBlockedByPort(key) && needed.add(key)) {
            directDependencies(key).forEach(other -> collect(other, needed));
        }
    }

    private boolean needsStart(SpecKey key) {
        if (isRepair(key)) {
            return release.service(key.service())
                    .filter(live -> !live.stopped() && !DependencyRepairs.isApplied(state, live, key))
                    .isPresent();
        }
        var releaseStart = release.revision().at();
        return release.service(key.service())
                .map(live -> live.stopped()
                        ? !WaitingRevision.stoppedSince(live, releaseStart) && !live.isStoppedByUser()
                        : hasExitedTasks(live)
                                || (isNew(release, key)
                                        && (live.version().compareTo(key.version()) < 0
                                                || Release.failure(live)
                                                        .filter(paused ->
                                                                paused.at().isBefore(releaseStart))
                                                        .isPresent())))
                .orElseGet(() -> awaitsCreation(release, key));
    }

    /**
     * Whether a project's long-running service has exited tasks, for example after a reboot. One-shot services, which
     * run to completion, are excluded, because restarting them would run their previous version again.
     */
    private boolean hasExitedTasks(Service live) {
        var spec = state.spec(live);
        return (live.progress() instanceof Progress.Settled || live.progress() instanceof Progress.RolledBack)
                && !spec.mode().job()
                && !ProjectLifecycle.isOneShot(spec)
                && EndedSlots.count(state, live, spec, release.revision().at()) > 0;
    }

    private boolean isBlockedByPort(SpecKey key) {
        var ports = state.spec(key).ports();
        return isNew(release, key)
                && !ports.isEmpty()
                && release.owned()
                        .filter(other -> !other.id().equals(key.service()))
                        .flatMap(other -> other.ports().stream())
                        .anyMatch(taken -> ports.stream().anyMatch(taken::overlaps));
    }

    private SortedSet<SpecKey> transitiveDependencies(SpecKey from) {
        var reached = new TreeSet<SpecKey>();
        var queue = new ArrayDeque<>(List.of(from));
        while (!queue.isEmpty()) {
            directDependencies(queue.remove()).filter(reached::add).forEach(queue::add);
        }
        return reached;
    }

    private Stream<SpecKey> directDependencies(SpecKey key) {
        return dependencies(key).keySet().stream().flatMap(name -> key(name).stream());
    }

    private SortedMap<String, Condition> dependencies(SpecKey key) {
        return state.spec(key).dependencies().map(Dependencies::on).orElse(Immutable.emptyMap());
    }

    private Optional<SpecKey> key(String shortName) {
        return Optional.ofNullable(release.revision().services().get(shortName))
                .filter(key ->
                        !release.revision().origin().skips(state.spec(key).name()));
    }
}
