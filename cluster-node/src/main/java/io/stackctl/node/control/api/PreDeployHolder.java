package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Release;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.LockHolder;
import java.util.Comparator;
import java.util.Optional;

/** Presents a stack's unfinished pre-deploy commands as the holder of its lock, because they outlive the client that began them. */
public final class PreDeployHolder {
    private PreDeployHolder() {}

    /** Empty if a deploy of the stack may begin. */
    public static Optional<LockHolder> of(ClusterState state, String name) {
        return StackPhase.find(state, name, false)
                .flatMap(stack -> Release.of(state, stack))
                .flatMap(PreDeployHolder::of);
    }

    private static Optional<LockHolder> of(Release release) {
        ClusterState state = release.cluster();
        StackRevision revision = release.revision();
        var owner = Optional.of(release.stack().id());
        // The commands of a failed or aborted release may still be running or stopping.
        return state.services()
                .values()
                .filter(service -> service.preDeploy() && service.stack().equals(owner))
                .filter(job -> (revision.awaitsPreDeploy() && !job.removing()) || isRunning(state, job))
                .min(Comparator.comparing(Release::succeeded))
                .map(job -> new LockHolder(release.stack().name(), job.name(), "x-pre-deploy", job.createdAt()));
    }

    /** A task that cannot be reached or stopped does not count, because no command could end the wait for it. */
    private static boolean isRunning(ClusterState state, Service job) {
        return state.tasks()
                .of(job.id())
                .values()
                .filter(task -> task.alive() && task.phase().compareTo(Phase.STARTING) >= 0)
                .filter(task -> task.stopFailure().isEmpty())
                .flatMap(task -> task.node().flatMap(state.nodes()::get).stream())
                .anyMatch(node -> node.status().state() != Node.State.DOWN);
    }
}
