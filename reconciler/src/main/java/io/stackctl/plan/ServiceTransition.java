package io.stackctl.plan;

import io.stackctl.cluster.CanarySize;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.mount.Mounts;
import io.stackctl.port.TargetChange;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.Scaling;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Computes the state of a service after a spec change.
 *
 * @param stackDeploy true for a stack deploy, false for a change to a single service
 * @param canary the canary size of the deploy
 * @param rolloutStart the Raft log position at which the resulting rollouts begin
 * @param requestedStarts the full names of the services that start even if a user has stopped them
 */
record ServiceTransition(
        ClusterState state,
        boolean stackDeploy,
        Optional<CanarySize> canary,
        Instant now,
        CreationOrder rolloutStart,
        SortedSet<String> requestedStarts) {
    static ServiceTransition of(PlanDraft draft) {
        return new ServiceTransition(
                draft.state(),
                draft.isStackPlan(),
                draft.options().canary(),
                draft.context().now(),
                new CreationOrder(draft.state().revision().next(), 0),
                StoppedServices.requested(draft));
    }

    Progress newRollout(ServiceSpec spec) {
        return new Progress.Rolling(
                Progress.Direction.FORWARD, now, rolloutStart, Optional.empty(), TaskCounts.wanted(state, spec));
    }

    /** Whether this change starts a stopped service. A change to a single service never does. */
    boolean startsStoppedService(Service live) {
        return live.stopped() && stackDeploy && (!live.isStoppedByUser() || requestedStarts.contains(live.name()));
    }

    /** Starts the service with its current spec. The canary applies only if an update to that spec is unfinished. */
    Service started(Service live, ServiceSpec wanted) {
        boolean unfinished =
                live.progress() instanceof Progress.Paused paused && paused.direction() == Progress.Direction.FORWARD;
        return live.started(newRollout(wanted), now)
                .withCanary(canary(live, wanted, false).filter(_ -> unfinished));
    }

    /** How many ended tasks a deploy starts again. */
    int endedTasks(Service live, ServiceSpec wanted) {
        return stackDeploy
                ? EndedSlots.count(state, live, wanted, now) + EndedSlots.countFailed(state, live, wanted, now)
                : 0;
    }

    Service restarted(Service live, ServiceSpec wanted) {
        return live.with(newRollout(wanted));
    }

    /**
     * Whether deploying an unchanged spec resumes the service's rollout. A paused rollout resumes, but a canary that
     * awaits promotion resumes only if the deploy raises or removes its slot limit.
     */
    boolean resumes(Service live, ServiceSpec wanted) {
        boolean allowsMore = live.canary().isPresent()
                && canary(live, wanted, false)
                        .map(slots -> slots > live.canary().get())
                        .orElse(true);
        boolean awaitsPromotion = live.progress() instanceof Progress.Paused paused
                && paused.userRequested()
                && live.canary().isPresent();
        return allowsMore || (live.progress() instanceof Progress.Paused && !awaitsPromotion);
    }

    Service resumed(Service live, ServiceSpec wanted) {
        return live.with(newRollout(wanted)).withCanary(canary(live, wanted, false));
    }

    /**
     * Returns the service with the new spec version. A change that starts no task needs no rollout, unless one is
     * already in progress or a new target port has to be checked.
     */
    Service updated(Service live, ServiceSpec running, ServiceSpec wanted, SpecVersion next) {
        boolean replacesTasks = Replacement.needed(running, wanted)
                || (AnonymousVolumes.isDisposable(running)
                        && state.tasks()
                                .of(live.id())
                                .values()
                                .anyMatch(task -> task.shouldRun()
                                        && Mounts.hasUnobservedData(wanted, state.spec(task.spec()), task)));
        var started = new StartedTasks(state, live, running, wanted);
        // A rollout restarts only the tasks that ended before it began, so these need a new one.
        boolean restarts = startsStoppedService(live) || endedTasks(live, wanted) > 0 || started.revives();
        var progress = switch (live.progress()) {
            case Progress.Settled settled
            when !replacesTasks && !restarts && !started.any(now) && !mayCutOffTasks(live, running, wanted) -> settled;
            case Progress.Rolling rolling
            when !replacesTasks && !restarts -> rolling.goingOn(TaskCounts.wanted(state, wanted));
            case Progress.Paused paused
            when !replacesTasks && !stackDeploy && (paused.userRequested() || keepsOnlyOldTasks(live, wanted)) ->
                paused;
            case Progress _ -> newRollout(wanted);
        };
        // If the previous spec differs only in its replica count, make the current spec the rollback target, so that a
        // rollback does not undo the scaling.
        boolean scaledSince = live.previous()
                .flatMap(version -> state.specs().get(new SpecKey(live.id(), version)))
                .filter(previous -> Scaling.only(previous, running))
                .isPresent();
        // Added and revived tasks run what the others run, so there is nothing for a canary to hold back.
        boolean hasOldTasks = replacesTasks || started.moves() || !(live.progress() instanceof Progress.Settled);
        // A rollout that only restarts an accepted spec does not make an older one the rollback target again.
        boolean restartsAcceptedSpec = Rollbacks.direction(live).isPresent() && Rollbacks.hasAcceptedSpec(state, live);
        var updated = (scaledSince || restartsAcceptedSpec ? live.withPrevious(live.version()) : live)
                .moved(next, progress, now)
                .withPorts(ServicePlanner.ports(live, running, wanted))
                .withCanary(canary(live, wanted, replacesTasks).filter(_ -> hasOldTasks));
        return startsStoppedService(live) ? updated.started(progress, now) : updated;
    }

    private boolean mayCutOffTasks(Service live, ServiceSpec running, ServiceSpec wanted) {
        return SlotHealth.isLongRunning(wanted)
                && TargetChange.between(running, wanted).stream()
                        .anyMatch(change -> state.tasks().of(live.id()).values().anyMatch(change::mayCutOff));
    }

    /** Whether scaling down removes every slot in which the update failed. Resuming would then break a serving slot. */
    private boolean keepsOnlyOldTasks(Service live, ServiceSpec wanted) {
        Slots slots = Slots.of(live, wanted, SlotTasks.all(state.tasks().of(live.id())), state.nodes());
        return !slots.kept().isEmpty()
                && slots.surplus().stream().anyMatch(slotTasks -> SlotUpdates.hasSpec(state, wanted, slotTasks))
                && slots.kept().stream().noneMatch(slotTasks -> SlotUpdates.hasSpec(state, wanted, slotTasks));
    }

    /**
     * An in-place change to a single service keeps its canary. A deploy, or a change that replaces tasks, sets its own
     * canary size.
     */
    private Optional<Integer> canary(Service live, ServiceSpec wanted, boolean replacesTasks) {
        if (wanted.mode().job() || ProjectLifecycle.isOneShot(wanted)) {
            return Optional.empty(); // No canary: a job serves no clients, and others may wait for all its tasks.
        }
        return stackDeploy || replacesTasks
                ? canary.map(size -> size.slots(TaskCounts.wanted(state, wanted)))
                : live.canary();
    }
}
