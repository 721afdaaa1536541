package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StopCause;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.RollbackAction.Confirm;
import io.stackctl.plan.RollbackAction.Keep;
import io.stackctl.plan.RollbackAction.KeepRepair;
import io.stackctl.plan.RollbackAction.Recreate;
import io.stackctl.plan.RollbackAction.Remove;
import io.stackctl.plan.RollbackAction.Restore;
import io.stackctl.plan.RollbackAction.RestoreStopped;
import io.stackctl.plan.RollbackAction.Unreached;
import io.stackctl.plan.RollbackPolicy.Scope;
import io.stackctl.release.Release;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.WrittenStorage;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The one planner of rollbacks: it turns {@link RollbackActions} into changes, and checks them as a deploy's are checked. */
final class RollbackPlanner {
    private final PlanDraft draft;
    private final ClusterState state;
    private final Instant now;
    private final CreationOrder rolloutStart;
    private final RestoringRevision revision;

    /** {@code rolloutStart} is the log position at which the rollouts begin; tasks created earlier do not count toward them. */
    RollbackPlanner(PlanDraft draft, CreationOrder rolloutStart) {
        this.draft = draft;
        this.state = draft.state();
        this.now = draft.context().now();
        this.rolloutStart = rolloutStart;
        this.revision = new RestoringRevision(draft);
    }

    /** Plans the new revision that returns the stack to {@code target}, even if no service changes. */
    Planned plan(Release release, StackRevision target, RollbackPolicy policy) {
        var actions = new RollbackActions(draft, release, target, policy);
        KeptServices kept = actions.kept();
        if (!kept.isEmpty()) {
            revision.note(kept.explanation().message());
        }
        actions.all().forEach(action -> apply(action, policy.cause()));
        if (kept.preventsUndo() || (!kept.isEmpty() && draft.changes.isEmpty())) {
            return new Planned.Refused(List.of(kept.explanation()));
        }
        pauseHeldBack(actions.all());
        if (policy.scope() == Scope.STACK) {
            draft.refusals.addAll(RecreatedNetworks.since(draft, target));
        }
        // A cancellation must always end the release, and starts nothing that could fail a check.
        List<Refusal> refusals =
                policy.scope() == Scope.PREPARATION ? List.of() : RevisionChecks.run(draft, target.number());
        return refusals.isEmpty()
                ? new Planned.Accepted(revision.add(release.stack(), target, policy))
                : new Planned.Refused(refusals);
    }

    void note(String text) {
        revision.note(text);
    }

    /** {@code cause} is for the actions that have none of their own. */
    void apply(RollbackAction action, RolloutCause cause) {
        switch (action) {
            case Restore restore -> {
                restore(restore);
                inheritLogins(restore.key(), restore.live());
                restore.recorded().ifPresent(key -> record(restore.live(), key, restore.spec()));
            }
            case RestoreStopped restore -> {
                restoreStopped(restore);
                inheritLogins(restore.key(), restore.live());
                restore.recorded().ifPresent(key -> record(restore.live(), key, restore.spec()));
            }
            case Confirm(var live, boolean mayStart, var recorded) -> {
                confirm(live, cause, mayStart);
                recorded.ifPresent(key -> {
                    inheritLogins(key, live);
                    record(live, key, state.spec(live));
                });
            }
            case Unreached(var name, var key) -> draft.services.put(name, key);
            case Keep keep -> {
                draft.keep(keep.live(), PlanStep.Keep.Reason.UNCHANGED);
                revision.keeps(keep.live());
            }
            case KeepRepair(var live) -> {
                draft.services.put(draft.shortName(live.name()), live.spec());
                revision.keeps(live);
                revision.note("service %s keeps its update from revision %d, because it was failing before"
                        .formatted(live.name(), draft.revision().orElseThrow().number()));
            }
            case Recreate(var key, var spec) -> recreate(key, spec, cause);
            case Remove remove -> remove(remove);
        }
    }

    /** Returns the service on the restored spec: the stored version if that is the same, and otherwise a new one. */
    PlannedService restored(Service live, SpecKey key, ServiceSpec wanted, Function<ServiceSpec, Progress> progress) {
        ServiceSpec spec = revision.withCurrentDrivers(wanted);
        boolean stored = key.service().equals(live.id()) && state.spec(key).equals(spec);
        Service back = live.back(stored ? key.version() : draft.nextVersion(live), progress.apply(spec), now)
                .withPorts(ServicePlanner.ports(live, state.spec(live), spec));
        return PlannedService.changed(state, live, back, spec);
    }

    private void restore(Restore action) {
        Service live = action.live();
        PlannedService back = restored(live, action.key(), action.spec(), spec -> rollout(spec, action.cause()));
        ServiceSpec spec = back.spec();
        if (starts(live, action.cause(), action.mayStart())) {
            start(live, back.after().started(back.after().progress(), now), spec);
        } else {
            draft.put(back);
            draft.steps.add(ServiceStartStep.changeStep(
                    state, back.after(), state.spec(live), spec, EndedSlots.count(state, live, spec, now)));
        }
    }

    private void restoreStopped(RestoreStopped action) {
        Service live = action.live();
        var ended = new Progress.RolledBack(action.cause(), now);
        PlannedService back = restored(live, action.key(), action.spec(), _ -> ended);
        draft.put(PlannedService.changed(
                state, live, back.after().stopped(ended, now).withStopCause(action.reason()), back.spec()));
        revision.note(
                action.reason() instanceof StopCause.ByUser
                        ? "service " + live.name() + " is stopped, as it was before the release"
                        : "service " + live.name()
                                + " is stopped until the next deploy, so that its old version does not run again");
    }

    private void confirm(Service live, RolloutCause cause, boolean mayStart) {
        ServiceSpec spec = state.spec(live);
        if (starts(live, cause, mayStart)) {
            start(live, live.started(rollout(spec, cause), now), spec);
        } else if (hasHandedOverStorage(live)) {
            start(live, live.with(rollout(spec, cause)), spec);
        } else {
            draft.keep(live, PlanStep.Keep.Reason.UNCHANGED);
        }
    }

    private void start(Service live, Service planned, ServiceSpec spec) {
        draft.put(PlannedService.changed(state, live, planned, spec));
        draft.steps.add(ServiceStartStep.step(state, planned, state.spec(live), spec));
    }

    /** Whether the rollback starts a stopped service. With {@code mayStart}, it does so where a deploy would. */
    private boolean starts(Service live, RolloutCause cause, boolean mayStart) {
        if (live.stopCause() instanceof StopCause.LeftFile) {
            return LeftSchedules.returnsWith(live, cause);
        }
        return mayStart
                && live.stopped()
                && (!live.isStoppedByUser() || StoppedServices.isWhollyStopped(state, draft.stackId()));
    }

    /**
     * Whether the service was being pruned and its tasks were stopped so that another service could write to its
     * storage. Restoring such a service needs a rollout, which monitors its tasks as they start again.
     */
    private boolean hasHandedOverStorage(Service live) {
        return draft.revision()
                        .filter(current -> Release.key(current, live.id()).isEmpty())
                        .isPresent()
                && !state.spec(live).mode().job()
                && !WrittenStorage.of(state.spec(live), new Slot.Replica(1)).isEmpty()
                && state.tasks()
                        .of(live.id())
                        .values()
                        .anyMatch(task ->
                                task.alive() && task.after().isPresent() && task.serving() instanceof Serving.Pending);
    }

    /** A revision names only specs of its own services, so that of a removed service is copied for its successor. */
    private void record(Service live, SpecKey key, ServiceSpec running) {
        String name = draft.shortName(live.name());
        if (key.service().equals(live.id())) {
            draft.services.put(name, key);
        } else if (!running.equals(state.spec(key))) {
            var copy = new SpecKey(live.id(), draft.nextVersion(live));
            draft.changes.add(new Change.PutSpec(copy, state.spec(key)));
            draft.services.put(name, copy);
        }
    }

    private void recreate(SpecKey key, ServiceSpec wanted, RolloutCause cause) {
        ServiceSpec spec = revision.withCurrentDrivers(wanted);
        Service service = draft.newService(draft.newKey(), spec, rollout(spec, cause));
        draft.put(PlannedService.created(service, spec));
        inheritLogins(key, service);
        draft.steps.add(
                new PlanStep.Create(new Subject(ObjectKind.SERVICE, spec.name()), TaskCounts.wanted(state, spec)));
    }

    /**
     * Copies a removed service's registry credentials to its successor. They need no re-encryption, because they are
     * bound to the name, which is the same. The successor's own credentials are newer, and take precedence.
     */
    private void inheritLogins(SpecKey from, Service successor) {
        state.logins()
                .get(from.service())
                .filter(_ -> !from.service().equals(successor.id()))
                .ifPresent(inherited -> {
                    var registries = new TreeMap<>(inherited.registries());
                    state.logins().get(successor.id()).ifPresent(existing -> registries.putAll(existing.registries()));
                    draft.changes.add(new Change.PutLogins(new ServiceLogins(successor.id(), registries)));
                });
    }

    private void remove(Remove action) {
        Service live = action.live();
        if (action.immediately()) {
            draft.changes.add(new Change.PutService(live.markedForRemoval(now)));
        }
        if (!live.preDeploy()) {
            draft.steps.add(new PlanStep.Remove(
                    Subject.of(live), (int) TaskCounts.live(state, live).count(), PlanStep.Remove.Reason.PRUNED));
        }
        action.failure()
                .ifPresent(reason -> draft.changes.add(
                        new Change.PutService(live.markedForRemoval(now).with(new Progress.RolledBack(reason, now)))));
    }

    /** These pauses alone would undo nothing, so they follow the check for that. */
    private void pauseHeldBack(List<RollbackAction> actions) {
        var paused = new Progress.Paused(Progress.Direction.FORWARD, new RolloutCause.OtherServiceFailed(), now);
        actions.stream()
                .flatMap(action ->
                        action instanceof Keep keep && keep.pauses() ? Stream.of(keep.live()) : Stream.empty())
                .sorted(Comparator.comparing(Service::name))
                .forEach(live -> draft.changes.add(new Change.PutService(live.with(paused))));
    }

    private Progress rollout(ServiceSpec spec, RolloutCause cause) {
        return new Progress.Rolling(
                Progress.Direction.BACK, now, rolloutStart, Optional.of(cause), TaskCounts.wanted(state, spec));
    }
}
