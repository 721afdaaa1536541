package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.Release;
import io.stackctl.release.Scaling;
import io.stackctl.rollout.ScaleUps;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Plans changes to individual services. For a service of a stack, such a change is drift that the next deploy reverts.
 * It creates no stack revision unless it becomes part of an unfinished release of the stack.
 */
public final class ServicePlans {
    /** The result of a request. */
    public sealed interface Outcome {
        /** {@code service} is the service as planned. There are no changes if it is already in that state. */
        record Accepted(Service service, List<PlanStep> steps, List<Change> changes) implements Outcome {
            public Accepted {
                steps = List.copyOf(steps);
                changes = List.copyOf(changes);
            }
        }

        /** {@code reasons} is never empty. */
        record Refused(List<Refusal> reasons) implements Outcome {
            public Refused {
                reasons = List.copyOf(reasons);
            }
        }
    }

    private ServicePlans() {}

    /** Plans a standalone service. */
    public static Outcome create(ClusterState state, ServiceSpec spec, boolean allowPending, PlanContext context) {
        var existing = Owners.service(state, spec.name());
        if (existing.isPresent()) {
            return refused(new Refusal.AlreadyExists(
                    new Subject(ObjectKind.SERVICE, spec.name()),
                    Owners.name(state, existing.get().stack())));
        }
        var draft = draft(state, spec, Optional.empty(), allowPending, context);
        var references = references(draft);
        new ServicePlanner(draft, references).create(IngressNetwork.attachIfNeeded(draft, references.resolved(spec)));
        // Docker's clients deploy a stack one service at a time.
        OtherStacks.refuseSecondInstances(draft);
        return runChecks(draft);
    }

    /** {@code basedOn} is the version whose spec was edited. */
    public static Outcome update(
            ClusterState state,
            Service live,
            SpecVersion basedOn,
            ServiceSpec spec,
            boolean allowPending,
            PlanContext context) {
        if (!live.version().equals(basedOn)) {
            return refused(new Refusal.OutOfSequence(live.name()));
        }
        var draft = draft(state, spec, live.stack(), allowPending, context);
        var references = references(draft);
        var running = state.spec(live);
        var edited = IngressNetwork.attachIfNeeded(draft, references.resolved(spec));
        // Only a compose file asks for the cluster's defaults, so this rollout keeps swarm's. A restart still runs the
        // file's tasks.
        boolean sameTasks = edited.withForceUpdate(running.forceUpdate()).keepsTasksOf(running);
        var wanted = sameTasks ? edited : edited.withSwarmDefaults();
        var edit = ManualEdit.update(state, live, wanted, "update");
        edit.refusal().ifPresent(draft.refusals::add);
        new ServicePlanner(draft, references).compare(live, running, Images.withKnownPlatforms(wanted, running));
        if (draft.changes.stream().noneMatch(Change.PutSpec.class::isInstance)
                && !wanted.submitted().differences().equals(running.submitted().differences())) {
            // The client submitted an equivalent spec in a different form. Store that form for inspect, without
            // creating a spec version or rerunning a job.
            draft.changes.add(new Change.PutSpec(live.spec(), running.withSubmitted(wanted.submitted())));
        }
        return withRelease(runChecks(draft), edit, context);
    }

    /**
     * All warnings about an accepted change.
     *
     * @param requested the spec that was asked for; for a rollback, the previous one
     * @param partOfDeploy whether the change is one call of a {@link StepwiseDeploy}, which forms its own release
     */
    public static List<String> warnings(
            ClusterState before, ServiceSpec requested, Outcome.Accepted accepted, boolean partOfDeploy) {
        ClusterState after = before.with(accepted.changes());
        var draft = draftOf(before, after, requested, accepted);
        var warnings = new ArrayList<>(
                partOfDeploy
                        ? OverriddenChanges.warnings(draft)
                        : warning(before, accepted).stream().toList());
        if (partOfDeploy && accepted.service().stopped()) {
            warnings.add(StoppedServices.warning(accepted.service()));
        }
        dataLoss(before, accepted).forEach(loss -> warnings.add(loss.report()));
        if (draft.planned.getFirst().rollsBack()) {
            warnings.addAll(VirtualIpWarnings.notRestored(draft));
        }
        warnings.addAll(ChangeWarnings.of(draft, after, List.of(requested)));
        return warnings;
    }

    /** The hazards of a service's creation or update. */
    public static List<Hazard> hazards(
            ClusterState before, ServiceSpec requested, Outcome.Accepted accepted, boolean partOfDeploy) {
        ClusterState after = before.with(accepted.changes());
        PlanDraft draft = draftOf(before, after, requested, accepted);
        var hazards = new ArrayList<>(Hazards.of(draft, after));
        if (partOfDeploy
                && accepted.service().stopped()
                && draft.planned.getFirst().changesVersion()) {
            StoppedServices.stepwiseHazard(before, accepted.service(), requested)
                    .ifPresent(hazards::add);
        }
        if (!partOfDeploy) {
            CanaryHazards.ofUpdate(before, accepted.service(), after.spec(accepted.service()))
                    .ifPresent(hazards::add);
        }
        return hazards;
    }

    /** The hazards of a service's rollback. */
    public static List<Hazard> rollbackHazards(ClusterState before, Service live, Outcome.Accepted accepted) {
        return RestoredSecrets.ofService(
                before, live, before.with(accepted.changes()).spec(accepted.service()));
    }

    private static PlanDraft draftOf(
            ClusterState before, ClusterState after, ServiceSpec requested, Outcome.Accepted accepted) {
        Service service = accepted.service();
        Optional<Service> live = before.services().get(service.id());
        var draft = draft(before, requested, service.stack(), true, automaticContext(before.at()));
        draft.planned.add(new PlannedService(live, live.map(before::spec), service, after.spec(service)));
        draft.changes.addAll(accepted.changes());
        return draft;
    }

    /** The warning for a change that becomes part of an unfinished release; empty for any other change. */
    public static Optional<String> warning(ClusterState before, Outcome.Accepted accepted) {
        return Release.of(before, accepted.service())
                .filter(release -> release.rollbackTarget().isPresent())
                .filter(release -> accepted.changes().stream()
                        .anyMatch(change -> change instanceof Change.PutStack(var stack)
                                && stack.revisions().getLast().number()
                                        > release.revision().number()))
                .map(release ->
                        "revision %d of stack \"%s\" has not finished; this change joins it as revision %d, and is rolled back with it if it fails or is aborted"
                                .formatted(
                                        release.revision().number(),
                                        release.stack().name(),
                                        release.revision().number() + 1));
    }

    /** The stored data that the service can no longer reach after an update or a rollback. */
    public static List<DataLoss> dataLoss(ClusterState before, Outcome.Accepted accepted) {
        var service = accepted.service();
        return before.services()
                .get(service.id())
                .map(live -> DataLosses.of(
                        before, live, before.with(accepted.changes()).spec(service)))
                .orElse(List.of());
    }

    private static Outcome withRelease(Outcome outcome, ManualEdit edit, PlanContext context) {
        return switch (outcome) {
            case Outcome.Refused refused -> refused;
            case Outcome.Accepted(var service, var steps, var changes) ->
                new Outcome.Accepted(service, steps, edit.changes(changes, service, context));
        };
    }

    /** Starts a stopped service and updates it to the given spec. */
    public static Outcome updateAndStart(
            ClusterState state,
            Service stopped,
            SpecVersion basedOn,
            ServiceSpec spec,
            boolean allowPending,
            PlanContext context) {
        var start =
                ServiceOperations.changes(state, List.of(stopped), ServiceOperations.Operation.START, context.now());
        var started = state.with(start);
        var live = started.services().get(stopped.id()).orElseThrow();
        return switch (update(started, live, basedOn, spec, allowPending, context)) {
            case Outcome.Refused refused -> refused;
            case Outcome.Accepted(var service, var steps, var changes) -> {
                var all = new ArrayList<>(start);
                all.addAll(changes);
                Service planned = service;
                boolean startsNewSpec = stopped.stopped() && !service.version().equals(stopped.version());
                if (startsNewSpec && service.progress() instanceof Progress.Settled) {
                    var rolloutStart = new CreationOrder(state.revision().next(), 0);
                    planned = service.with(new ServiceTransition(
                                    state, false, Optional.empty(), context.now(), rolloutStart, new TreeSet<>())
                            .newRollout(spec));
                    all.add(new Change.PutService(planned));
                }
                yield new Outcome.Accepted(planned, steps, all);
            }
        };
    }

    /** Rolls the service back to its previous spec. No further rollback is possible from there. */
    public static Outcome rollback(ClusterState state, Service live, boolean keepSecrets, PlanContext context) {
        var before = live.previous().filter(version -> state.specs().contains(new SpecKey(live.id(), version)));
        if (before.isEmpty()) {
            return refused(new Refusal.NoPreviousSpec(live.name()));
        }
        var key = new SpecKey(live.id(), before.get());
        var edit = ManualEdit.update(state, live, state.spec(key), "rollback");
        if (edit.refusal().isPresent()) {
            return refused(edit.refusal().get());
        }
        var recreated = RecreatedNetworks.since(draft(state, state.spec(key), live.stack(), true, context), key);
        if (!recreated.isEmpty()) {
            return new Outcome.Refused(recreated);
        }
        return withRelease(planRollback(state, live, key, keepSecrets, context), edit, context);
    }

    /** Why a failed update cannot roll back to the service's previous spec; empty if it can. */
    public static List<Refusal> againstRollback(ClusterState state, Service live, Instant now) {
        var context = automaticContext(now);
        var previous = new SpecKey(live.id(), live.previous().orElseThrow());
        var running = state.spec(live);
        boolean scaled =
                !running.mode().equals(state.spec(previous).mode()) && Scaling.only(running, state.spec(previous));
        if (previous.equals(live.spec()) || (scaled && !ScaleUps.canUndo(state, live))) {
            // The previous spec is the same except perhaps for its replica count. Rolling back would only recreate the
            // failing tasks and undo the scaling.
            return List.of(new Refusal.NoPreviousSpec(live.name()));
        }
        return planRollback(state, live, previous, /* keepSecrets= */ false, context)
                        instanceof Outcome.Refused(var reasons)
                ? reasons
                : List.of();
    }

    /** The changes that roll a failed update back. {@link #againstRollback} must be empty. */
    public static List<Change> automaticRollback(ClusterState state, Service live, Progress rollback, Instant now) {
        var previous = new SpecKey(live.id(), live.previous().orElseThrow());
        var stored = state.spec(previous);
        var draft = draft(state, stored, live.stack(), true, automaticContext(now));
        draft.put(planner(draft).restored(live, previous, stored, _ -> rollback));
        return List.copyOf(draft.changes);
    }

    private static RollbackPlanner planner(PlanDraft draft) {
        return new RollbackPlanner(
                draft, new CreationOrder(draft.state().revision().next(), 0));
    }

    private static PlanContext automaticContext(Instant now) {
        return new PlanContext(now, () -> "unused", "", "", Optional.empty());
    }

    /** As in Docker, tasks of a single service that cannot be placed stay pending. */
    private static Outcome planRollback(
            ClusterState state, Service live, SpecKey key, boolean keepSecrets, PlanContext context) {
        var spec = state.spec(key);
        var draft = draft(state, spec, live.stack(), true, context);
        ServiceSpec wanted = new CurrentSecrets(draft, (_, _) -> !keepSecrets).applyTo(spec);
        var cause = new RolloutCause.RollbackRequested(Optional.empty());
        planner(draft).apply(new RollbackAction.Restore(live, key, wanted, cause, false, Optional.empty()), cause);
        References.missing(state, wanted)
                .forEach(subject -> draft.refusals.add(new Refusal.Unknown(subject, Optional.empty())));
        return runChecks(draft);
    }

    /**
     * Like {@link #remove(Service, PlanContext)}, but includes the effect on an unfinished release of the service's
     * stack.
     */
    public static List<Change> remove(ClusterState state, Service live, PlanContext context) {
        var removal = remove(live, context);
        return ManualEdit.removal(state, live).changes(removal.changes(), removal.service(), context);
    }

    /** The service is deleted with its last task, but its name is free immediately. */
    public static Outcome.Accepted remove(Service live, PlanContext context) {
        var removing = live.markedForRemoval(context.now());
        return new Outcome.Accepted(removing, List.of(), List.of(new Change.PutService(removing)));
    }

    /** The refusal for an unknown name or ID. */
    public static Refusal unknown(ClusterState state, String nameOrId) {
        var known = Owners.services(state).map(Service::name);
        return new Refusal.Unknown(new Subject(ObjectKind.SERVICE, nameOrId), Nearest.to(nameOrId, known));
    }

    private static PlanDraft draft(
            ClusterState state, ServiceSpec spec, Optional<StackId> owner, boolean allowPending, PlanContext context) {
        return PlanDraft.ofService(state, spec, owner, new DeployOptions(false, allowPending), context);
    }

    private static References references(PlanDraft draft) {
        return new References(draft, Immutable.emptyMap(), Immutable.emptyMap());
    }

    private static Outcome runChecks(PlanDraft draft) {
        ServiceChecks.run(draft);
        return draft.refusals.isEmpty()
                ? new Outcome.Accepted(draft.planned.getFirst().after(), draft.steps, draft.changes)
                : new Outcome.Refused(draft.refusals);
    }

    private static Outcome refused(Refusal reason) {
        return new Outcome.Refused(List.of(reason));
    }
}
