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
 * stopped or new (in no settled revision). Every other service keeps running unchanged until the commands have
 * succeeded.
 */
public final class PreDeployDependencies {
    private final Release release;
    private final ClusterState state;

    /** {@code release} must have a revision that is waiting for pre-deploy commands. */
    public PreDeployDependencies(Release release) {
        this.release = release;
        this.state = release.cluster();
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
        return awaited.isEmpty() ? Optional.empty() : Optional.of(new Dependencies(awaited));
    }

    /** The dependencies of the service that cannot start early, because a service of the previous release still has their port. */
    Stream<SpecKey> portBlockedDependencies(SpecKey service) {
        return transitiveDependencies(service).stream().filter(key -> needsStart(key) && isBlockedByPort(key));
    }

    /**
     * Whether the named service has yet to be started, in which case a pre-deploy command must not rely on its current
     * state.
     */
    public boolean notStarted(String shortName) {
        return key(shortName)
                .filter(key -> needsStart(key) && !isBlockedByPort(key))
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
                .toList();
    }

    /** Returns a dependency that was started for this release and whose rollout failed. */
    public Optional<Service> failed() {
        return needed().stream()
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
        if ((isNew(release, key) || needsStart(key)) && !isBlockedByPort(key) && needed.add(key)) {
            directDependencies(key).forEach(other -> collect(other, needed));
        }
    }

    private boolean needsStart(SpecKey key) {
        var releaseStart = release.revision().at();
        return release.service(key.service())
                .map(live -> live.stopped()
                        ? !WaitingRevision.stoppedSince(live, releaseStart)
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
