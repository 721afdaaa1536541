package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.schedule.Place;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Performs rolling updates: moves a service's slots to its spec a few at a time, monitors the new tasks, and pauses or
 * rolls back when too many fail. All state between ticks is in the service's progress and on its tasks.
 */
final class Updater implements Stage {
    @Override
    public void run(Draft draft) {
        var order = new StartOrder(draft);
        for (var service : draft.services()) {
            if (service.removing()) {
                continue;
            }
            if (draft.spec(service).schedule().isPresent()) {
                // Past and current runs are left alone. The next run uses the new spec.
                RolloutOutcome.atOnce(draft, service).ifPresent(draft::put);
                continue;
            }
            switch (service.progress()) {
                case Progress.Rolling rolling -> roll(draft, order, service, rolling);
                case Progress.Settled _, Progress.RolledBack _ -> catchUp(draft, service);
                case Progress.Paused _ -> {}
            }
        }
    }

    private static void roll(Draft draft, StartOrder order, Service service, Progress.Rolling rolling) {
        boolean project = ProjectLifecycle.applies(draft.spec(service));
        if (project && ProjectRollout.restartEnded(draft, service)) {
            return;
        }
        var policy = RolloutMonitor.policy(draft, service, rolling);
        var slots = SlotRolloutStates.of(draft, service, rolling);
        if (tooManyFailed(draft, service, rolling, policy, slots) && policy.onFailure() != Rollout.OnFailure.CONTINUE) {
            draft.put(RolloutOutcome.failed(draft, service, rolling, policy, slots));
            return;
        }
        Replacement.dropUnneeded(draft, service);
        int room = policy.parallelism() == 0
                ? Integer.MAX_VALUE
                : policy.parallelism() - slots.count(SlotRolloutState.Stage.IN_WORK);
        int allowed = Canary.room(draft, service);
        if (project && allowed > 0 && replaceIdle(draft, service, policy, slots, allowed)) {
            return;
        }
        var unmet = awaited(draft, order, service, slots, allowed);
        if (unmet.isPresent()) {
            draft.keepAwake(service);
            if (order.project(service).orElseThrow().cannotSucceed(service, rolling, unmet.get())) {
                draft.put(RolloutOutcome.dependencyFailed(draft, service, rolling, policy, slots, unmet.get()));
            }
            return;
        }
        replace(
                draft,
                service,
                draft.spec(service).order(policy),
                slots.at(SlotRolloutState.Stage.OUTDATED),
                Math.min(room, allowed));
        boolean toCome = slots.count(SlotRolloutState.Stage.OUTDATED) > 0 && allowed > 0;
        if (!toCome && slots.count(SlotRolloutState.Stage.IN_WORK) == 0 && !draft.full()) {
            RolloutOutcome.whenDone(draft, service, rolling, slots)
                    .ifPresent(progress -> draft.put(ended(draft, service, rolling, policy, slots, progress)));
        }
    }

    /** In a project, the outdated slots in which nothing runs are replaced together. Returns whether there was one. */
    private static boolean replaceIdle(
            Draft draft, Service service, Rollout policy, SlotRolloutStates slots, int allowed) {
        var idle = slots.at(SlotRolloutState.Stage.OUTDATED).stream()
                .filter(place -> ProjectRollout.idle(draft, service, place))
                .toList();
        replace(draft, service, draft.spec(service).order(policy), idle, allowed);
        return !idle.isEmpty();
    }

    /** The dependency that keeps a project's rollout from replacing or starting a task. */
    private static Optional<StartOrder.Unmet> awaited(
            Draft draft, StartOrder order, Service service, SlotRolloutStates slots, int allowed) {
        if (order.project(service).isEmpty()) {
            return Optional.empty();
        }
        boolean starts = (allowed > 0 && slots.count(SlotRolloutState.Stage.OUTDATED) > 0)
                || slots.all().stream()
                        .map(SlotRolloutState::place)
                        .anyMatch(place -> place.staying().stream()
                                .anyMatch(task -> ProjectRollout.awaitsStart(draft, service, place, task)));
        return starts ? order.holding(service) : Optional.empty();
    }

    /** Tasks that a resumed or promoted rollout inherited do not count as its failures, but if they never come up, the release has failed. */
    private static List<Change> ended(
            Draft draft,
            Service service,
            Progress.Rolling rolling,
            Rollout policy,
            SlotRolloutStates slots,
            Progress end) {
        if (end instanceof Progress.Paused paused
                && !paused.asked()
                && rolling.direction() == Progress.Direction.FORWARD
                && policy.onFailure() == Rollout.OnFailure.ROLLBACK
                && slots.count(SlotRolloutState.Stage.FAILED_FOR_GOOD) > tolerated(service, rolling, policy)) {
            var release = RolloutMonitor.undoable(draft, service);
            if (release.isPresent()) {
                return ReleaseTransitions.failed(draft, release.get(), service, paused.why());
            }
        }
        return List.of(new Change.PutService(service.with(end)));
    }

    private static double tolerated(Service service, Progress.Rolling rolling, Rollout policy) {
        return policy.maxFailureRatio()
                * Math.max(1, Math.min(rolling.slots(), service.canary().orElse(Integer.MAX_VALUE)));
    }

    /** A service's first tasks are given time to come up, unless its stack can be rolled back. */
    private static boolean tooManyFailed(
            Draft draft, Service service, Progress.Rolling rolling, Rollout policy, SlotRolloutStates slots) {
        boolean first = rolling.direction() == Progress.Direction.FORWARD
                && service.previous().isEmpty()
                && (policy.onFailure() != Rollout.OnFailure.ROLLBACK
                        || RolloutMonitor.undoable(draft, service).isEmpty());
        return !first && slots.failed() > tolerated(service, rolling, policy);
    }

    /** Slots that are not serving come first, because replacing them causes no downtime. */
    private static void replace(Draft draft, Service service, Rollout.Order order, List<Place> outdated, int room) {
        var brokenFirst = new ArrayList<>(outdated);
        brokenFirst.sort(Comparator.comparing(Replacement::serves));
        for (int i = 0; i < Math.min(room, brokenFirst.size()); i++) {
            Replacement.of(draft, service, brokenFirst.get(i), order);
        }
    }

    /**
     * Whether the replacement has exhausted its restart policy. Another replacement would reset the count and skip the
     * delay.
     */
    private static boolean givenUp(Draft draft, Service service, Place place) {
        var newest = place.newest();
        return newest.phase().failure() && !newest.wanted() && !OutdatedTasks.is(draft, service, newest);
    }

    /** Updates the slots that a rollout had to skip, such as those on a node that was paused at the time. */
    private static void catchUp(Draft draft, Service service) {
        var outdated = new ArrayList<Place>();
        int inWork = 0;
        for (var place : draft.roster(service).places()) {
            var staying = place.staying();
            boolean old = staying.stream().anyMatch(task -> OutdatedTasks.is(draft, service, task));
            if (old && staying.stream().anyMatch(task -> !OutdatedTasks.is(draft, service, task))) {
                inWork++;
            } else if (old && SlotRolloutStates.replaceable(draft, place) && !givenUp(draft, service, place)) {
                outdated.add(place);
            }
        }
        if (!outdated.isEmpty() && !draft.spec(service).mode().job()) {
            var policy = draft.spec(service).update();
            int room = policy.parallelism() == 0 ? Integer.MAX_VALUE : policy.parallelism() - inWork;
            replace(draft, service, draft.spec(service).order(policy), outdated, room);
        }
    }
}
