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
                RolloutOutcome.completeImmediately(draft, service).ifPresent(draft::put);
                continue;
            }
            switch (service.progress()) {
                case Progress.Rolling rolling -> advanceRollout(draft, order, service, rolling);
                case Progress.Settled _, Progress.RolledBack _ -> updateSkippedSlots(draft, service);
                case Progress.Paused _ -> {}
            }
        }
    }

    private static void advanceRollout(Draft draft, StartOrder order, Service service, Progress.Rolling rolling) {
        boolean project = ProjectLifecycle.applies(draft.spec(service));
        if (project && ProjectRollout.restartEndedTasks(draft, service)) {
            return;
        }
        var policy = RolloutMonitor.policy(draft, service, rolling);
        var slots = SlotRolloutStates.of(draft, service, rolling);
        if (tooManyFailed(draft, service, rolling, policy, slots) && policy.onFailure() != Rollout.OnFailure.CONTINUE) {
            draft.put(RolloutOutcome.failed(draft, service, rolling, policy, slots));
            return;
        }
        Replacement.dropUnneeded(draft, service);
        int freeSlots = policy.parallelism() == 0
                ? Integer.MAX_VALUE
                : policy.parallelism() - slots.count(SlotRolloutState.Stage.IN_WORK);
        int canarySlots = Canary.remainingSlots(draft, service);
        if (project && canarySlots > 0 && replaceIdle(draft, service, policy, slots, canarySlots)) {
            return;
        }
        var unmet = blockingDependency(draft, order, service, slots, canarySlots);
        if (unmet.isPresent()) {
            draft.keepAwake(service);
            if (order.projectOrder(service).orElseThrow().cannotSucceed(service, rolling, unmet.get())) {
                draft.put(RolloutOutcome.dependencyFailed(draft, service, rolling, policy, slots, unmet.get()));
            }
            return;
        }
        replace(
                draft,
                service,
                draft.spec(service).order(policy),
                slots.inStage(SlotRolloutState.Stage.OUTDATED),
                Math.min(freeSlots, canarySlots));
        boolean moreToUpdate = slots.count(SlotRolloutState.Stage.OUTDATED) > 0 && canarySlots > 0;
        if (!moreToUpdate && slots.count(SlotRolloutState.Stage.IN_WORK) == 0 && !draft.reachedChangeLimit()) {
            RolloutOutcome.finalOutcome(draft, service, rolling, slots)
                    .ifPresent(progress -> draft.put(finish(draft, service, rolling, policy, slots, progress)));
        }
    }

    /**
     * In a project, the outdated slots in which nothing runs are replaced together. Returns whether there was such a
     * slot.
     */
    private static boolean replaceIdle(
            Draft draft, Service service, Rollout policy, SlotRolloutStates slots, int canarySlots) {
        var idle = slots.inStage(SlotRolloutState.Stage.OUTDATED).stream()
                .filter(place -> ProjectRollout.isIdle(draft, service, place))
                .toList();
        replace(draft, service, draft.spec(service).order(policy), idle, canarySlots);
        return !idle.isEmpty();
    }

    /** The dependency that keeps a project's rollout from replacing or starting a task. */
    private static Optional<StartOrder.UnmetDependency> blockingDependency(
            Draft draft, StartOrder order, Service service, SlotRolloutStates slots, int canarySlots) {
        if (order.projectOrder(service).isEmpty()) {
            return Optional.empty();
        }
        boolean needsToStartTask = (canarySlots > 0 && slots.count(SlotRolloutState.Stage.OUTDATED) > 0)
                || slots.all().stream()
                        .map(SlotRolloutState::place)
                        .anyMatch(place -> place.staying().stream()
                                .anyMatch(task -> ProjectRollout.awaitsStart(draft, service, place, task)));
        return needsToStartTask ? order.blockingDependency(service) : Optional.empty();
    }

    /**
     * Returns the changes that end the rollout. Tasks created before the rollout was resumed, or its canary promoted,
     * do not count as its failures; but if too many of them never come up, the release fails.
     */
    private static List<Change> finish(
            Draft draft,
            Service service,
            Progress.Rolling rolling,
            Rollout policy,
            SlotRolloutStates slots,
            Progress outcome) {
        if (outcome instanceof Progress.Paused paused
                && !paused.asked()
                && rolling.direction() == Progress.Direction.FORWARD
                && policy.onFailure() == Rollout.OnFailure.ROLLBACK
                && slots.count(SlotRolloutState.Stage.FAILED_FOR_GOOD) > maxFailures(service, rolling, policy)) {
            var release = RolloutMonitor.releaseToRollBack(draft, service);
            if (release.isPresent()) {
                return ReleaseTransitions.failRelease(draft, release.get(), service, paused.why());
            }
        }
        return List.of(new Change.PutService(service.with(outcome)));
    }

    private static double maxFailures(Service service, Progress.Rolling rolling, Rollout policy) {
        return policy.maxFailureRatio()
                * Math.max(1, Math.min(rolling.slots(), service.canary().orElse(Integer.MAX_VALUE)));
    }

    /**
     * Whether the failed slots exceed the maximum failure ratio. Never true for a service's first rollout, whose tasks
     * get time to come up, unless a failure would roll back its stack.
     */
    private static boolean tooManyFailed(
            Draft draft, Service service, Progress.Rolling rolling, Rollout policy, SlotRolloutStates slots) {
        boolean firstRollout = rolling.direction() == Progress.Direction.FORWARD
                && service.previous().isEmpty()
                && (policy.onFailure() != Rollout.OnFailure.ROLLBACK
                        || RolloutMonitor.releaseToRollBack(draft, service).isEmpty());
        return !firstRollout && slots.failedCount() > maxFailures(service, rolling, policy);
    }

    /** Slots that are not serving come first, because replacing them causes no downtime. */
    private static void replace(
            Draft draft, Service service, Rollout.Order order, List<Place> outdated, int freeSlots) {
        var brokenFirst = new ArrayList<>(outdated);
        brokenFirst.sort(Comparator.comparing(Replacement::hasServingTask));
        for (int i = 0; i < Math.min(freeSlots, brokenFirst.size()); i++) {
            Replacement.replace(draft, service, brokenFirst.get(i), order);
        }
    }

    /**
     * Whether the replacement has exhausted its restart policy. Another replacement would reset the count and skip the
     * delay.
     */
    private static boolean restartsExhausted(Draft draft, Service service, Place place) {
        var newest = place.newest();
        return newest.phase().failure() && !newest.wanted() && !OutdatedTasks.isOutdated(draft, service, newest);
    }

    /** Updates the slots that a rollout had to skip, such as those on a node that was paused at the time. */
    private static void updateSkippedSlots(Draft draft, Service service) {
        var outdated = new ArrayList<Place>();
        int inProgress = 0;
        for (var place : draft.slotIndex(service).places()) {
            var staying = place.staying();
            boolean hasOutdated = staying.stream().anyMatch(task -> OutdatedTasks.isOutdated(draft, service, task));
            if (hasOutdated && staying.stream().anyMatch(task -> !OutdatedTasks.isOutdated(draft, service, task))) {
                inProgress++;
            } else if (hasOutdated
                    && SlotRolloutStates.isReplaceable(draft, place)
                    && !restartsExhausted(draft, service, place)) {
                outdated.add(place);
            }
        }
        if (!outdated.isEmpty() && !draft.spec(service).mode().job()) {
            var policy = draft.spec(service).update();
            int freeSlots = policy.parallelism() == 0 ? Integer.MAX_VALUE : policy.parallelism() - inProgress;
            replace(draft, service, draft.spec(service).order(policy), outdated, freeSlots);
        }
    }
}
