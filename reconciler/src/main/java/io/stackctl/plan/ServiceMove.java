package io.stackctl.plan;

import io.stackctl.cluster.Birth;
import io.stackctl.cluster.CanarySize;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.release.Scaling;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.Optional;

/**
 * What becomes of a service under another spec.
 *
 * @param deploys as a part of a stack whose files are deployed; otherwise by itself
 * @param canary of that deploy
 * @param born of its rollouts
 */
record ServiceMove(ClusterState state, boolean deploys, Optional<CanarySize> canary, Instant now, Birth born) {
    static ServiceMove of(PlanDraft draft) {
        return new ServiceMove(
                draft.state(),
                draft.hasFiles(),
                draft.options().canary(),
                draft.context().now(),
                new Birth(draft.state().revision().next(), 0));
    }

    Progress rolling(ServiceSpec spec) {
        return new Progress.Rolling(
                Progress.Direction.FORWARD, now, born, TaskCounts.wanted(state, spec), Optional.empty());
    }

    /** Files say what runs: their deploy starts what was stopped. A service that is changed by itself stays as it is. */
    boolean starts(Service live) {
        return live.stopped() && deploys;
    }

    Service started(Service live, ServiceSpec wanted) {
        return live.started(rolling(wanted), now).withCanary(Optional.empty());
    }

    /** A rollout that stands still goes on, and one that is held back does so where the deploy allows it more. */
    boolean resumes(Service live, ServiceSpec wanted) {
        boolean allowsMore = live.canary().isPresent()
                && canary(live, wanted, false)
                        .map(slots -> slots > live.canary().get())
                        .orElse(true);
        boolean held = live.progress() instanceof Progress.Paused paused
                && paused.asked()
                && live.canary().isPresent();
        return allowsMore || (live.progress() instanceof Progress.Paused && !held);
    }

    Service resumed(Service live, ServiceSpec wanted) {
        return live.with(rolling(wanted)).withCanary(canary(live, wanted, false));
    }

    /** Where only the managers' part differs there is nothing to roll, unless a rollout is on its way already. */
    Service moved(Service live, ServiceSpec running, ServiceSpec wanted, SpecVersion next) {
        boolean replaces = Replacement.needed(running, wanted);
        var progress = switch (live.progress()) {
            case Progress.Settled settled when !replaces -> settled;
            case Progress.Rolling rolling when !replaces -> rolling.goingOn(TaskCounts.wanted(state, wanted));
            case Progress.Paused paused when !replaces && paused.asked() && !deploys -> paused;
            case Progress _ -> rolling(wanted);
        };
        // A previous spec that differs only in its replica count would undo the scaling in a rollback.
        boolean scaledSince = live.previous()
                .flatMap(version -> state.specs().get(new SpecKey(live.id(), version)))
                .filter(previous -> Scaling.only(previous, running))
                .isPresent();
        var moved = (scaledSince ? live.withPrevious(live.version()) : live)
                .moved(next, progress, now)
                .withPorts(ServicePlanner.ports(live, running, wanted))
                .withCanary(canary(live, wanted, replaces));
        return starts(live) ? started(moved, wanted) : moved;
    }

    /** What is changed by itself, in place, leaves a canary as it is; files and new tasks come with their own word on it. */
    private Optional<Integer> canary(Service live, ServiceSpec wanted, boolean replaces) {
        if (wanted.mode().job()) {
            return Optional.empty(); // A job serves no clients, and other services may wait for all of its tasks.
        }
        return deploys || replaces ? canary.map(size -> size.slots(TaskCounts.wanted(state, wanted))) : live.canary();
    }
}
