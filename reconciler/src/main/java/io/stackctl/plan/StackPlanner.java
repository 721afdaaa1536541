package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseOperation;
import io.stackctl.release.RunTemplates;
import io.stackctl.release.Transition;
import io.stackctl.spec.StackSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares a stack's compose files with the live objects. If they match, the plan is empty and creates no revision.
 * Otherwise the result is either one transaction with all changes and a new revision, or all reasons for refusing the
 * deploy.
 */
public final class StackPlanner {
    private StackPlanner() {}

    /**
     * {@code spec} must include the versions of all secrets and configs, and the images as resolved by the registry.
     */
    public static Planned plan(
            ClusterState state, StackSpec spec, DeployOptions options, Contents contents, PlanContext context) {
        return plan(new PlanDraft(state, spec, options, contents, context), false);
    }

    /**
     * Like {@link #plan}, but for a deploy that will be applied rather than previewed. If manual changes have already
     * made the services match the file, no service changes, but a revision still records the file; otherwise a later
     * rollback would skip it. The same holds after an automatic rollback, which would otherwise remain the stack's status.
     */
    public static Planned deploy(
            ClusterState state, StackSpec spec, DeployOptions options, Contents contents, PlanContext context) {
        return plan(new PlanDraft(state, spec, options, contents, context), true);
    }

    /** Why the stack cannot be deployed now; empty if it can. */
    public static Optional<Refusal> busy(ClusterState state, String stack) {
        return Owners.stack(state, stack)
                .flatMap(found -> Release.of(state, found))
                .filter(release -> release.on(ReleaseOperation.DEPLOY) == Transition.REFUSE)
                .map(release ->
                        new Refusal.PreDeployRuns(stack, release.revision().number()));
    }

    private static Planned plan(PlanDraft draft, boolean applies) {
        var busy = busy(draft.state(), draft.spec().name());
        if (busy.isPresent()) {
            return new Planned.Refused(List.of(busy.get()));
        }
        NetworkPlanner.plan(draft);
        var references = new References(draft, ContentPlanner.secrets(draft), ContentPlanner.configs(draft));
        var services = new ServicePlanner(draft, references);
        services.plan();
        ColocationPlanner.plan(draft, services);
        if (draft.stack().isEmpty()) {
            OtherStacks.refuseSecondInstances(draft);
        }
        ServiceChecks.run(draft);
        if (!draft.refusals.isEmpty()) {
            return new Planned.Refused(draft.refusals);
        }
        var plan = buildPlan(draft, draft.state().with(draft.changes), applies);
        return draft.refusals.isEmpty() ? checkReviewed(plan, draft) : new Planned.Refused(draft.refusals);
    }

    private static Planned checkReviewed(StackPlan plan, PlanDraft draft) {
        var reviewed = draft.options().reviewed();
        return reviewed.isEmpty() || reviewed.get().equals(plan.id())
                ? new Planned.Accepted(plan)
                : new Planned.Refused(List.of(new Refusal.StalePlan(plan.stack(), reviewed.get(), plan.id())));
    }

    private static StackPlan buildPlan(PlanDraft draft, ClusterState after, boolean applies) {
        draft.steps.sort(Comparator.comparing(PlanStep::subject));
        long from = draft.revision().map(StackRevision::number).orElse(0L);
        var placement = Previews.placement(draft, after);
        if (changesNothing(draft, applies)) {
            return new StackPlan(
                    draft.spec().name(),
                    PlanId.of(draft),
                    from,
                    from,
                    applies ? draft.steps : PendingRestarts.addTo(draft.steps, draft),
                    Drifts.of(draft),
                    new PlacementPreview(List.of(), List.of(), placement.volumes()),
                    warnings(draft, after),
                    finish(draft, withoutNewRevision(draft, applies), List.of(), applies),
                    List.of(),
                    List.of(),
                    List.of());
        }
        var preDeploys = new PreDeploys(draft);
        StackRevision revision = revision(draft, from + 1, preDeploys.deferredUpdate());
        Stack stack = stack(draft, revision);
        var changes = preDeploys.changes(stack);
        List<PlanStep> steps = Previews.steps(draft, after);
        List<Hazard> hazards = Stream.concat(Hazards.of(draft, after).stream(), preDeploys.hazards().stream())
                .toList();
        return new StackPlan(
                draft.spec().name(),
                PlanId.of(draft),
                from,
                from + 1,
                applies ? steps : PendingRestarts.addTo(steps, draft),
                Drifts.of(draft),
                placement,
                Stream.concat(warnings(draft, after).stream(), preDeploys.warnings.stream())
                        .toList(),
                finish(draft, changes, hazards, applies),
                DataLosses.of(draft),
                hazards,
                FailureAction.of(draft, new Release(after, stack, revision)));
    }

    /** Adds the changes that are no part of a preview, because they change no service. */
    private static List<Change> finish(PlanDraft draft, List<Change> changes, List<Hazard> hazards, boolean applies) {
        List<Change> all = withoutRollbackStatus(draft, changes, applies);
        return applies
                ? Stream.concat(
                                RepositoryTakeovers.recordedIn(Revisions.recordLimit(all, draft), draft).stream(),
                                DeployRecords.afterDeploy(draft, hazards).stream())
                        .toList()
                : all;
    }

    /** As in swarm mode, a service that already matches the file no longer reports its last rollback. */
    private static List<Change> withoutRollbackStatus(PlanDraft draft, List<Change> changes, boolean applies) {
        var all = new ArrayList<Change>();
        for (PlannedService planned : draft.planned) {
            if (applies && planned.after().progress() instanceof Progress.RolledBack && inFile(draft, planned)) {
                all.add(new Change.PutService(planned.before().orElseThrow().with(Progress.SETTLED)));
            }
        }
        all.addAll(changes);
        return all;
    }

    /** Whether the deploy needs no new revision. */
    private static boolean changesNothing(PlanDraft draft, boolean applies) {
        if (draft.stack().isEmpty()
                || !keepsEveryObject(draft)
                || !LeftSchedules.of(draft).isEmpty()) {
            return false;
        }
        if (draft.revision().isEmpty()) {
            return true;
        }
        StackRevision current = draft.revision().orElseThrow();
        if (current.result() == StackRevision.Result.FAILED || prunesPlannedService(current, draft)) {
            return false;
        }
        if (!applies) {
            return true;
        }
        return recordsFile(current, draft) && !revertsFailedDeploy(current, draft);
    }

    private static boolean keepsEveryObject(PlanDraft draft) {
        return draft.steps.stream().allMatch(step -> step instanceof PlanStep.Keep || step.onlyRestarts());
    }

    private static boolean prunesPlannedService(StackRevision current, PlanDraft draft) {
        return draft.services.values().stream()
                .anyMatch(key -> Release.key(current, key.service()).isEmpty());
    }

    private static boolean recordsFile(StackRevision current, PlanDraft draft) {
        return draft.planned.stream().filter(planned -> inFile(draft, planned)).allMatch(planned -> {
            SpecKey recorded = Release.key(current, planned.after().id()).orElseThrow();
            return Images.equalIgnoringPlatforms(draft.state().spec(recorded), planned.spec());
        });
    }

    /** Whether the file asks for what a finished automatic rollback has restored. Only a later revision resolves that failure. */
    private static boolean revertsFailedDeploy(StackRevision current, PlanDraft draft) {
        boolean preparesRun = draft.spec().services().stream().anyMatch(RunTemplates::isTemplate);
        if (preparesRun || current.result() != StackRevision.Result.SETTLED) {
            return false;
        }
        Stack stack = RunTemplates.beforeRuns(draft.state(), draft.stack().orElseThrow());
        StackRevision last = stack.current().orElseThrow();
        if (!(last.origin() instanceof RevisionOrigin.AutomaticRollback)) {
            return false;
        }
        // A partial deploy must cover the services of the failed one.
        List<String> skippedByFailed = stack.revisions().stream()
                .filter(revision -> revision.number() == last.number() - 1)
                .flatMap(failed -> failed.origin().skippedServices().stream())
                .toList();
        return skippedByFailed.containsAll(draft.skipped().origin().skippedServices());
    }

    /**
     * Returns the changes of a deploy that at most restarts exited tasks and records its inputs. It creates no revision,
     * so that repeated deploys do not push the last real change out of the history.
     */
    private static List<Change> withoutNewRevision(PlanDraft draft, boolean applies) {
        boolean restarts = draft.steps.stream().anyMatch(PlanStep::onlyRestarts);
        var changes = new ArrayList<Change>();
        if (restarts) {
            draft.changes.stream().filter(Change.PutService.class::isInstance).forEach(changes::add);
        }
        draft.revision().ifPresent(current -> {
            StackRevision updated = restarts ? current.withDeadline(deadline(draft)) : current;
            if (applies && !draft.options().inputs().supplied().isEmpty()) {
                updated = updated.withInputs(InputRecords.afterDeploy(draft));
            }
            if (!updated.equals(current)) {
                changes.add(new Change.PutStack(
                        Revisions.replaceCurrent(draft.stack().orElseThrow(), updated)));
            }
        });
        return changes;
    }

    private static Optional<Instant> deadline(PlanDraft draft) {
        return draft.options().timeout().map(draft.context().now()::plus);
    }

    private static boolean inFile(PlanDraft draft, PlannedService planned) {
        return draft.spec().services().stream()
                .anyMatch(spec -> spec.name().equals(planned.spec().name()));
    }

    /** Only a deploy declares networks. All other warnings are common to every path. */
    private static List<String> warnings(PlanDraft draft, ClusterState after) {
        var warnings = new ArrayList<>(NetworkPlanner.warnings(draft));
        warnings.addAll(NetworkPlanner.recurringWarnings(draft));
        warnings.addAll(OverriddenChanges.warnings(draft));
        warnings.addAll(LeftSchedules.warnings(draft));
        warnings.addAll(ChangeWarnings.of(draft, after, draft.spec().services()));
        return warnings;
    }

    /** Returns the stack with the new revision, which supersedes any revision still rolling out. */
    private static Stack stack(PlanDraft draft, StackRevision revision) {
        var revisions = Revisions.append(
                draft.stack()
                        .map(stack -> Revisions.beforeNext(draft.state(), stack))
                        .orElse(List.of()),
                revision,
                Revisions.limit(draft));
        return draft.stack()
                .map(stack -> stack.withRevisions(revisions))
                .orElseGet(() -> new Stack(draft.stackId(), draft.spec().name(), revisions, false));
    }

    private static StackRevision revision(
            PlanDraft draft, long number, Optional<StackRevision.PendingDeploy> deferred) {
        var context = draft.context();
        return new StackRevision(
                number,
                context.now(),
                context.author(),
                context.message(),
                context.gitRevision(),
                Optional.empty(),
                RevisionServices.of(draft.services),
                draft.networks,
                draft.secrets,
                draft.configs,
                StackRevision.Result.ROLLING,
                draft.options().onFailure(),
                deferred,
                "",
                deadline(draft),
                deferred.isPresent()
                        ? draft.skipped().originOfWaitingRevision()
                        : draft.skipped().origin(),
                InputRecords.afterDeploy(draft),
                StoppedServices.startedByRelease(draft));
    }
}
