package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.release.Release;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.storage.WrittenStorage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The failing dependencies that a release updates before its pre-deploy commands, which could not succeed otherwise.
 * The plan chooses them and records them in the spec of each command's job, so the release does what the plan announced,
 * even if a crashing task happens to be up later.
 */
final class DependencyRepairs {
    private DependencyRepairs() {}

    /** The full names of the services that the waiting release repairs. */
    static SortedSet<String> recorded(Release release) {
        return release.jobs()
                .flatMap(job -> release.cluster().spec(job).repairs().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the service is failing, and the release replaces its tasks. A new service goes first in any case. */
    static boolean isNeeded(Release release, SpecKey key) {
        ClusterState state = release.cluster();
        Service live = release.service(key.service()).orElse(null);
        if (live == null || PreDeployDependencies.isNew(release, key) || isApplied(state, live, key)) {
            return false;
        }
        Instant now = release.revision().at();
        return !isAwaitedToComplete(release, key)
                && FailingTasks.ifNoneWorks(state, live, now).stream()
                        .anyMatch(task -> SlotUpdates.isOutdated(state, state.spec(key), task));
    }

    /** Whether the service has the release's spec. It may have been scaled since. */
    static boolean isApplied(ClusterState state, Service live, SpecKey key) {
        ServiceSpec running = state.spec(live);
        return state.spec(key).withMode(running.mode()).equals(running);
    }

    /** A migration service is not repaired, because its new version would run before its turn. */
    private static boolean isAwaitedToComplete(Release release, SpecKey key) {
        var services = release.revision().services();
        return services.values().stream()
                .flatMap(other -> release.cluster().spec(other).dependencies().stream())
                .flatMap(dependencies -> dependencies.on().entrySet().stream())
                .anyMatch(entry -> entry.getValue() == Condition.COMPLETED && key.equals(services.get(entry.getKey())));
    }

    /** A service that must stay as it is until the commands succeed, but whose port, storage or files the repair would change. */
    static Optional<Service> obstacle(Release release, SpecKey key) {
        ClusterState state = release.cluster();
        ServiceSpec wanted = state.spec(key);
        ServiceSpec running = state.spec(release.service(key.service()).orElseThrow());
        return release.owned()
                .filter(other -> !other.preDeploy() && !other.id().equals(key.service()))
                .filter(other -> takesPortOf(wanted, other)
                        || takesStorageOf(running, wanted, state.spec(other))
                        || (replacesFilesOf(running, wanted, state.spec(other)) && isInUse(release, other)))
                .findFirst();
    }

    private static boolean takesPortOf(ServiceSpec wanted, Service other) {
        return other.ports().stream().anyMatch(taken -> wanted.ports().stream().anyMatch(taken::overlaps));
    }

    private static boolean takesStorageOf(ServiceSpec running, ServiceSpec wanted, ServiceSpec other) {
        var slot = new Slot.Replica(1);
        return WrittenStorage.of(wanted, slot).stream()
                .anyMatch(storage -> !storage.isWrittenBy(running, slot) && storage.isWrittenBy(other, slot));
    }

    /**
     * A task writes its revision's project files to their volume when it starts, where every service that mounts it sees
     * them. A running task keeps its version of a file that is mounted alone.
     */
    static boolean replacesFilesOf(ServiceSpec running, ServiceSpec wanted, ServiceSpec other) {
        return ArchiveConfigs.projectVolumes(wanted.container()).stream()
                .filter(mount -> !mount.spreads())
                .map(MountSpec.Volume::name)
                .filter(volume -> !mountsOf(other, volume).isEmpty())
                .anyMatch(volume -> !filesFor(running, volume).containsAll(filesFor(wanted, volume)));
    }

    private static List<ContentVersion> filesFor(ServiceSpec spec, Optional<String> volume) {
        List<String> targets =
                mountsOf(spec, volume).stream().map(MountSpec::target).toList();
        return spec.container().configs().stream()
                .filter(config -> ArchiveConfigs.isSynced(config) && targets.contains(config.target()))
                .flatMap(config -> config.version().stream())
                .toList();
    }

    private static List<MountSpec.Volume> mountsOf(ServiceSpec spec, Optional<String> volume) {
        return ArchiveConfigs.projectVolumes(spec.container()).stream()
                .filter(mount -> mount.name().equals(volume))
                .toList();
    }

    /** New files cannot disturb a service that is not running, or that is failing itself. */
    private static boolean isInUse(Release release, Service service) {
        ClusterState state = release.cluster();
        return !service.stopped()
                && SlotHealth.isLongRunning(state.spec(service))
                && FailingTasks.ifNoneWorks(state, service, release.revision().at())
                        .isEmpty();
    }
}
