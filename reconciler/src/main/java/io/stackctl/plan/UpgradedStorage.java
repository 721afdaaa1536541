package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.WrittenStorage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the data that a new image may have upgraded, and that the old image could then refuse or damage. */
public final class UpgradedStorage {
    private static final Slot ANY_SLOT = new Slot.Replica(1);

    private UpgradedStorage() {}

    /** The new service that has taken over the data of a pruned one with another image, and does not hand it back by default. */
    public static Optional<Service> successor(Release release, ServiceSpec pruned) {
        return release.rollbackTarget()
                .filter(_ -> release.revision().result() != StackRevision.Result.SETTLED)
                .flatMap(target -> release.services()
                        .filter(live -> target.specOf(live.id()).isEmpty()
                                && release.usesDefaultAction(release.cluster().spec(live)))
                        .filter(live ->
                                of(release.cluster(), live, pruned, target).isPresent())
                        .findFirst());
    }

    /** Describes storage of {@code earlier} on which the service may have started another image since the revision {@code target}. */
    static Optional<String> of(ClusterState state, Service live, ServiceSpec earlier, StackRevision target) {
        return storage(state.spec(live), earlier).filter(_ -> mayHaveStartedOtherImage(state, live, earlier, target));
    }

    /** Describes storage of {@code earlier} that {@code current} writes with another image. */
    static Optional<String> storage(ServiceSpec current, ServiceSpec earlier) {
        if (hasSameImage(current, earlier)) {
            return Optional.empty();
        }
        // A node may have found the data only after the earlier spec was stored.
        boolean sameVolumes = current.name().equals(earlier.name())
                && AnonymousVolumes.generationInNames(current) == AnonymousVolumes.generationInNames(earlier)
                && !AnonymousVolumes.isDisposable(current);
        Stream<String> anonymous = AnonymousVolumes.paths(current).stream()
                .filter(_ -> sameVolumes)
                .map(path -> "its anonymous volume at " + path);
        return Stream.concat(anonymous, namedStorage(current, earlier)).findFirst();
    }

    /** Describes storage of another service's spec {@code earlier} on which {@code writer} may have started a new image. */
    static Optional<String> sharedWith(ClusterState state, Service writer, ServiceSpec earlier, StackRevision target) {
        ServiceSpec current = state.spec(writer);
        ServiceSpec own = target.specOf(writer.id()).map(state::spec).orElse(earlier);
        return namedStorage(current, earlier)
                .findFirst()
                .filter(_ -> !hasSameImage(current, own) && mayHaveStartedOtherImage(state, writer, own, target));
    }

    private static Stream<String> namedStorage(ServiceSpec current, ServiceSpec earlier) {
        return AnonymousVolumes.mounts(current).stream()
                .filter(mount -> !(mount instanceof MountSpec.Volume volume && volume.disposable()))
                .flatMap(mount -> WrittenStorage.of(current, mount, ANY_SLOT).stream())
                .filter(storage -> storage.isWrittenBy(earlier, ANY_SLOT))
                .map(WrittenStorage::description);
    }

    /** The task history proves the opposite only if it reaches back to the earlier image, or the service is new. */
    private static boolean mayHaveStartedOtherImage(
            ClusterState state, Service live, ServiceSpec earlier, StackRevision target) {
        List<Task> tasks = state.tasks().of(live.id()).values().toList();
        boolean isNew = target.specOf(live.id()).isEmpty();
        if (tasks.isEmpty()) {
            return live.stopped() || (!isNew && state.spec(live).schedule().isEmpty());
        }
        boolean reachesBack = isNew || tasks.stream().anyMatch(task -> hasSameImage(state.spec(task.spec()), earlier));
        return !reachesBack
                || tasks.stream()
                        .filter(task -> !task.createdAt().isBefore(target.at())
                                && !hasSameImage(state.spec(task.spec()), earlier))
                        .anyMatch(UpgradedStorage::mayHaveStarted);
    }

    /** A task that is allowed to run counts, because its node may start it before it learns of a rollback. */
    static boolean mayHaveStarted(Task task) {
        Status status = task.status();
        if (task.node().isEmpty() || task.phase() == Phase.REJECTED) {
            return false;
        }
        if (task.alive()) {
            return task.desired() != Desired.READY;
        }
        return task.phase() != Phase.SHUTDOWN
                || status.runningSince().isPresent()
                || status.exitCode().isPresent();
    }

    static boolean hasSameImage(ServiceSpec first, ServiceSpec second) {
        return first.container().image().equals(second.container().image());
    }
}
