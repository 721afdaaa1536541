package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.reconcile.DependencyGraph.Dependency;
import io.stackctl.release.Release;
import io.stackctl.rollout.PortReadiness;
import io.stackctl.rollout.PortWarnings;
import io.stackctl.rollout.ReplacedTasks;
import io.stackctl.rollout.ReplacementBudget;
import io.stackctl.rollout.ReplacementBudget.Updatable;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.SlotAvailability;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Advances one service's rollout by one tick. All decisions use the slot states from the start of the step. */
final class RolloutStep {
    private final TickDraft draft;
    private final StartOrder order;
    private final Service service;
    private final Progress.Rolling rolling;
    private final Rollout policy;
    private final SlotRolloutStates slots;
    private final ReplacementBudget budget;
    private final TargetCheck targets;

    private RolloutStep(TickDraft draft, StartOrder order, Service service, Progress.Rolling rolling) {
        this.draft = draft;
        this.order = order;
        this.service = service;
        this.rolling = rolling;
        this.policy = RolloutMonitor.policy(draft, service, rolling);
        this.slots = SlotRolloutStates.of(draft, service, rolling);
        this.budget = slots.budget(draft, service, rolling);
        this.targets = TargetCheck.of(draft, service, rolling);
    }

    static void run(TickDraft draft, StartOrder order, Service service, Progress.Rolling rolling) {
        if (ProjectLifecycle.applies(draft.spec(service))) {
            boolean restarted = ProjectRollout.restartEndedTasks(draft, service);
            if (restarted) {
                return;
            }
        }
        SlotRetries.run(draft, service, rolling);
        if (!draft.reachedChangeLimit()) {
            new RolloutStep(draft, order, service, rolling).advance();
        }
    }

    private void advance() {
        Optional<RolloutCause> lostCommand = LostSlots.overdueCommand(draft, service);
        if (lostCommand.isPresent()) {
            fail(lostCommand.get());
            return;
        }
        if (slots.failedCount() + slots.count(SlotRolloutState.Stage.FAILED_FOR_GOOD) > 0
                && RolloutMonitor.onlyRetries(draft, service, rolling)) {
            if (slots.all().stream().noneMatch(this::isInMonitorPeriod)) {
                finish(Progress.SETTLED);
            }
            return;
        }
        if (budget.exceedsFailureRatio(slots.failedCount()) && !toleratesFailures()) {
            fail(slots.firstFailedTask());
            return;
        }
        if (targets.failure().isPresent() && !toleratesFailures()) {
            fail(targets.failure().get());
            return;
        }
        Replacement.dropUnneeded(draft, service);

        int canaryLimit = Canary.remainingSlots(draft, service); // Unlimited without a canary.
        List<SlotTasks> toUpdate = canaryLimit > 0 ? candidates() : List.of();
        Updatable updatable = ReplacementGate.updatable(draft, service, budget);
        if (updatable.withdraws() && withdrawReplacements()) {
            return;
        }
        List<SlotTasks> idle = idleProjectSlots(toUpdate);
        if (!idle.isEmpty()) {
            // Nothing runs in these slots, so the parallelism does not apply.
            replaceBrokenFirst(draft, service, policy, idle, canaryLimit);
            return;
        }

        Optional<Dependency> dependency = blockingDependency(toUpdate);
        if (dependency.isPresent()) {
            waitOrFail(dependency.get());
            return;
        }

        if (!toUpdate.isEmpty()) {
            replaceWithin(updatable, toUpdate, canaryLimit);
            return;
        }
        // The delay only separates replacements, and none is left.
        SlotRolloutStates undelayed =
                policy.delay().isZero() ? slots : SlotRolloutStates.of(draft, service, rolling, Duration.ZERO);
        if (undelayed.count(SlotRolloutState.Stage.IN_WORK) == 0 && !draft.reachedChangeLimit()) {
            RolloutOutcome.finalOutcome(draft, service, rolling, undelayed).ifPresent(this::finish);
        }
    }

    /** A slot that has no node would use up a canary without showing anything. */
    private List<SlotTasks> candidates() {
        List<SlotTasks> outdated = slots.inStage(SlotRolloutState.Stage.OUTDATED);
        if (service.canary().isEmpty()) {
            return outdated;
        }
        List<SlotTasks> placed = outdated.stream()
                .filter(slotTasks -> !SlotAvailability.lacksNode(slotTasks.newest()))
                .toList();
        return placed.isEmpty() ? outdated : placed;
    }

    /** Stops the new tasks that are about to take over from serving tasks, and returns whether there were any. */
    private boolean withdrawReplacements() {
        boolean withdrawn = false;
        var broken = new BrokenSlots(draft, service);
        for (SlotRolloutState slot : slots.all()) {
            // The old task of a slot that was broken may work again, for example because its node has returned.
            if (slot.stage() != SlotRolloutState.Stage.IN_WORK
                    || slot.availability().state() == SlotAvailability.State.FAILING
                    || (slot.wasAlreadyBroken() && broken.isBroken(slot.slotTasks()))) {
                continue;
            }
            List<Task> tasks = slot.slotTasks().occupants();
            boolean replacesOldTask = tasks.size() > 1 && OutdatedTasks.isOutdated(draft, service, tasks.getFirst());
            if (replacesOldTask && Replacement.isServing(draft, tasks.getFirst())) {
                // A task that must not run twice stays in the history, which keeps the rollout from repeating it.
                boolean repeatable =
                        RestartRules.canReschedule(draft.spec(service).restart(), tasks.getLast());
                draft.put(TaskShutdown.begin(draft, tasks.getLast(), repeatable ? Desired.REMOVE : Desired.SHUTDOWN));
                withdrawn = true;
            }
        }
        return withdrawn;
    }

    /** Fails the rollout once the budget allows no further slot, and the spec can no longer recover. */
    private void replaceWithin(Updatable updatable, List<SlotTasks> toUpdate, int canaryLimit) {
        if (updatable.servingSlots() == 0
                && toUpdate.stream().allMatch(slotTasks -> Replacement.hasServingTask(draft, slotTasks))) {
            finalFailure(updatable).ifPresent(this::fail);
            return;
        }
        int limit = new ReplacementGate(draft, service, slots, updatable).updatable(toUpdate);
        replaceBrokenFirst(draft, service, policy, toUpdate, Math.min(limit, canaryLimit));
    }

    /** Empty while the spec may still recover. */
    private Optional<Task> finalFailure(Updatable updatable) {
        Predicate<SlotRolloutState> gaveUp = slot -> slot.stage() == SlotRolloutState.Stage.FAILED_FOR_GOOD;
        if (budget.exceedsFailureRatio(slots.suspects().stream().filter(gaveUp).count())) {
            return Optional.of(slots.firstFailedTask());
        }
        return updatable
                .failure()
                .filter(_ ->
                        slots.all().stream().filter(SlotRolloutState::isUpdated).allMatch(gaveUp));
    }

    private boolean isInMonitorPeriod(SlotRolloutState slot) {
        Task task = slot.slotTasks().newest();
        return task.alive()
                && task.attempts().early() == 0
                && RolloutMonitor.createdByRollout(draft, service, rolling, task)
                && task.status()
                        .runningSince()
                        .filter(since -> !SlotRolloutStates.hasPassed(draft, service, since.plus(policy.monitor())))
                        .isPresent();
    }

    private void fail(Task failed) {
        draft.put(RolloutOutcome.failed(
                draft,
                service,
                rolling,
                policy,
                slots,
                action -> new RolloutCause.TaskFailed(action, failed.id().value())));
    }

    private void fail(RolloutCause cause) {
        draft.put(RolloutOutcome.failed(draft, service, rolling, policy, slots, _ -> cause));
    }

    /** Slots that were already broken do not count, because a rollback would not repair them. */
    private long failedForGood() {
        return slots.all().stream()
                .filter(slot -> slot.stage() == SlotRolloutState.Stage.FAILED_FOR_GOOD
                        && !slot.wasAlreadyBroken()
                        && !endedUnderPreviousSpec(slot.slotTasks()))
                .count();
    }

    private boolean endedUnderPreviousSpec(SlotTasks slotTasks) {
        return slotTasks.endedBy(rolling.startedAt())
                && service.previous()
                        .filter(previous -> slotTasks.newest().version().compareTo(previous) <= 0)
                        .isPresent();
    }

    private boolean toleratesFailures() {
        if (policy.onFailure() == Rollout.OnFailure.CONTINUE) {
            return true;
        }
        // A new service's tasks get time to come up, unless someone has asked that a failure rolls back its stack.
        boolean firstRollout = rolling.direction() == Progress.Direction.FORWARD
                && service.previous().isEmpty();
        return firstRollout
                && releaseUndoneByFailure()
                        .filter(release -> !release.usesDefaultAction(draft.spec(service)))
                        .isEmpty();
    }

    /** The release that is rolled back if this rollout fails. */
    private Optional<Release> releaseUndoneByFailure() {
        if (rolling.isRollingBack() || policy.onFailure() != Rollout.OnFailure.ROLLBACK) {
            return Optional.empty();
        }
        return RolloutMonitor.releaseToRollBack(draft, service);
    }

    private List<SlotTasks> idleProjectSlots(List<SlotTasks> toUpdate) {
        if (!ProjectLifecycle.applies(draft.spec(service))) {
            return List.of();
        }
        return toUpdate.stream()
                .filter(slotTasks -> ProjectRollout.isIdle(draft, service, slotTasks))
                .toList();
    }

    /** The dependency that keeps the rollout from replacing or starting a task. */
    private Optional<Dependency> blockingDependency(List<SlotTasks> toUpdate) {
        if (order.rolloutOrder(service).isEmpty()) {
            return Optional.empty();
        }
        boolean needsToStartTask =
                !toUpdate.isEmpty() || slots.all().stream().anyMatch(slot -> awaitsStart(slot.slotTasks()));
        return needsToStartTask ? order.blockingDependency(service) : Optional.empty();
    }

    private boolean awaitsStart(SlotTasks slotTasks) {
        return slotTasks.occupants().stream()
                .anyMatch(task -> ProjectRollout.awaitsStart(draft, service, slotTasks, task));
    }

    private void waitOrFail(Dependency dependency) {
        draft.keepAwake(service);
        Optional<Instant> giveUp = order.rolloutOrder(service).orElseThrow().giveUpTime(service, rolling, dependency);
        if (giveUp.isEmpty()) {
            return;
        }
        if (draft.now().isBefore(giveUp.get())) {
            draft.wakeAt(service, giveUp.get());
        } else {
            // A rollback would interrupt a migration that may only be slow.
            Rollout action =
                    DependencyConditions.migrationLimit(draft, dependency).isPresent()
                            ? policy.with(Rollout.OnFailure.PAUSE)
                            : policy;
            draft.put(RolloutOutcome.dependencyFailed(draft, service, rolling, action, slots, dependency));
        }
    }

    /**
     * Ends the rollout. Tasks created before it was resumed, or its canary promoted, do not count as its failures; but if
     * too many of them never come up, the release fails.
     */
    private void finish(Progress outcome) {
        if (targets.waiting()) {
            return;
        }
        if (targets.failure().isPresent()) {
            fail(targets.failure().get());
            return;
        }
        Optional<RolloutCause> cutOff = cutOffClients();
        if (cutOff.isPresent() && !toleratesFailures()) {
            fail(cutOff.get());
            return;
        }
        boolean tooManyNeverStarted = budget.exceedsFailureRatio(failedForGood());
        if (tooManyNeverStarted && outcome instanceof Progress.Paused paused && !paused.userRequested()) {
            Optional<Release> release = releaseUndoneByFailure();
            if (release.isPresent()) {
                draft.put(ReleaseTransitions.failRelease(draft, release.get(), service, paused.cause()));
                return;
            }
        }
        if (!(outcome instanceof Progress.Paused) && awaitsReplacedTask()) {
            return;
        }
        PortWarnings.withWarnings(
                        draft.state(),
                        service,
                        rolling,
                        slots.all().stream().map(SlotRolloutState::slotTasks).toList(),
                        targets.warning())
                .forEach(draft::put);
        draft.put(List.of(new Change.PutService(service.with(outcome))));
    }

    /** A node that is lost or out of sync cannot be told to stop its task. */
    private boolean awaitsReplacedTask() {
        var replaced = new ReplacedTasks(draft.spec(service), rolling);
        return slots.all().stream()
                .map(SlotRolloutState::slotTasks)
                .flatMap(slotTasks -> ReplacedTasks.stoppingIn(slotTasks).stream()
                        .filter(old -> OutdatedTasks.isOutdated(draft, service, old)
                                && !draft.isLost(old.node())
                                && !draft.outOfSync(old.node().orElseThrow()))
                        .flatMap(old -> replaced.awaitedUntil(slotTasks, old, draft.spec(old)).stream()))
                .anyMatch(limit -> !SlotRolloutStates.hasPassed(draft, service, limit));
    }

    /** A new task gets traffic before it listens if no other serves, so its ports are judged only now. */
    private Optional<RolloutCause> cutOffClients() {
        return slots.all().stream()
                .map(slot -> slot.slotTasks().newest())
                .filter(task -> Replacement.isServing(draft, task)
                        && RolloutMonitor.createdByRollout(draft, service, rolling, task))
                .flatMap(task -> PortReadiness.cutOff(draft.state(), service, task).stream())
                .findFirst()
                .map(reason -> new RolloutCause.Unrecognized("a new task is " + reason, false));
    }

    /** Replaces up to {@code limit} slots. Those that are not serving come first, because that causes no downtime. */
    static void replaceBrokenFirst(
            TickDraft draft, Service service, Rollout policy, List<SlotTasks> outdated, int limit) {
        if (limit <= 0) {
            return;
        }

        var broken = new BrokenSlots(draft, service);
        var brokenFirst = new ArrayList<>(outdated);
        // A crash-looping task may be serving at this moment.
        brokenFirst.sort(Comparator.comparing((SlotTasks slotTasks) -> Replacement.hasServingTask(draft, slotTasks))
                .thenComparing(slotTasks ->
                        !SlotHealth.isOnProbation(draft.spec(service), slotTasks, slotTasks.newest(), draft.now()))
                // A drain waits for these slots, but they may find no node, which would use up a canary.
                .thenComparing(slotTasks -> Replacement.isOnDrainedNode(draft, slotTasks)
                        == service.canary().isPresent()));
        for (SlotTasks slotTasks : brokenFirst.subList(0, Math.min(limit, brokenFirst.size()))) {
            Replacement.replace(draft, service, slotTasks, policy, broken.attemptsOfReplacement(slotTasks));
        }
    }
}
