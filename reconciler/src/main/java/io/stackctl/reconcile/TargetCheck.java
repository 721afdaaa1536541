package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.port.TargetChange;
import io.stackctl.rollout.NetworkSidecars;
import io.stackctl.rollout.PortReadiness;
import io.stackctl.rollout.TargetWait;
import java.util.List;
import java.util.Optional;

/**
 * Whether the tasks that a rollout keeps listen on the new targets of its published ports.
 *
 * @param waiting whether a task has yet to report that it does
 * @param warning a target of the namespace's owner that a sidecar's rollout has left closed
 */
record TargetCheck(boolean waiting, Optional<RolloutCause> failure, Optional<TargetChange> warning) {
    static TargetCheck of(TickDraft draft, Service service, Progress.Rolling rolling) {
        ClusterState state = draft.state();
        TargetWait.Member own = member(state, service);
        if (!own.mayWait()) {
            return new TargetCheck(false, Optional.empty(), Optional.empty());
        }
        List<TargetWait> waits = TargetWait.of(
                own,
                rolling,
                task -> Replacement.isServing(draft, task) && !OutdatedTasks.isOutdated(draft, service, task),
                NetworkSidecars.partners(state, service).stream()
                        .map(partner -> member(state, partner))
                        .toList(),
                PortReadiness.isRestoring(state, service));
        boolean waiting = false;
        Optional<TargetChange> warning = Optional.empty();
        for (TargetWait wait : waits) {
            if (!SlotRolloutStates.hasPassed(draft, service, wait.end())) {
                waiting = true;
            } else if (wait.outcome() == TargetWait.Outcome.FAIL) {
                return new TargetCheck(false, Optional.of(cause(wait.change())), Optional.empty());
            } else if (wait.outcome() == TargetWait.Outcome.WARN) {
                warning = Optional.of(wait.change());
            }
        }
        return new TargetCheck(waiting, Optional.empty(), warning);
    }

    private static TargetWait.Member member(ClusterState state, Service service) {
        return new TargetWait.Member(
                service,
                state.spec(service),
                service.previous().flatMap(version -> state.specs().get(new SpecKey(service.id(), version))),
                state.tasks().of(service.id()).values().toList());
    }

    /** No decision depends on this cause, so it is stored as text, which every manager and client can read. */
    private static RolloutCause cause(TargetChange change) {
        return new RolloutCause.Unrecognized(
                "a task is listening on port " + change.from() + ", but not on the new target port " + change.to(),
                false);
    }
}
