package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.release.Scaling;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.util.List;

/** Decides whether a rollback may undo a manual increase of the replica count. */
public final class ScaleUps {
    private ScaleUps() {}

    /**
     * Whether the service's rollout only adds replicas, and the earlier ones still serve. A count that was set during a
     * release stays, whatever becomes of the release.
     */
    public static boolean canUndo(ClusterState state, Service service) {
        ServiceSpec spec = state.spec(service);
        ServiceSpec previous = service.previous()
                .flatMap(version -> state.specs().get(new SpecKey(service.id(), version)))
                .orElse(spec);
        if (!(service.progress() instanceof Progress.Rolling rolling)
                || !(previous.mode() instanceof Mode.Replicated(int from))
                || !(spec.mode() instanceof Mode.Replicated(int to))) {
            return false;
        }
        if (to <= from || !Scaling.only(previous, spec) || belongsToRelease(state, service)) {
            return false;
        }
        List<Task> earlier = state.tasks()
                .of(service.id())
                .values()
                .filter(task -> task.creationOrder().compareTo(rolling.startPosition()) < 0)
                .toList();
        boolean beganWithScaling =
                earlier.stream().noneMatch(task -> task.version().equals(service.version()));
        long serving =
                earlier.stream().filter(task -> task.isHealthyInRotation()).count();
        return beganWithScaling && serving >= from;
    }

    private static boolean belongsToRelease(ClusterState state, Service service) {
        return Release.of(state, service)
                .filter(release ->
                        release.undecided() || release.revision().specs().contains(service.spec()))
                .isPresent();
    }
}
