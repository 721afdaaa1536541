package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Release;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Plans the second half of a deploy with pre-deploy commands: updates the services to the revision that was waiting for
 * those commands.
 */
public final class WaitingRevision {
    private final Release release;
    private final ClusterState state;
    private final PlanDraft draft;
    private final ServiceTransition transition;

    private WaitingRevision(Release release, boolean allServices, Instant now, CreationOrder rolloutStart) {
        this.release = release;
        this.state = release.cluster();
        // No IDs are needed: every service got its ID in the first half of the deploy. Placement is not checked again:
        // it was checked then, and no client is left to receive a refusal.
        Ids noIds = () -> {
            throw new IllegalStateException("a waiting revision must not create IDs");
        };
        var context = new PlanContext(now, noIds, "", "", Optional.empty());
        this.draft = PlanDraft.ofRevision(state, release.stack(), new DeployOptions(allServices, true), context);
        this.transition = new ServiceTransition(
                state,
                true,
                release.revision()
                        .rest()
                        .flatMap(StackRevision.PendingDeploy::canary)
                        .filter(_ -> allServices),
                now,
                rolloutStart,
                new TreeSet<>());
    }

    /** Updates every service, after the commands have succeeded. */
    public static Planned plan(Release release, Instant now, CreationOrder rolloutStart) {
        var waiting = new WaitingRevision(release, true, now, rolloutStart);
        release.revision().services().values().forEach(waiting::apply);
        List<String> left = release.revision()
                .rest()
                .map(StackRevision.PendingDeploy::leftSchedules)
                .orElse(List.of());
        release.owned()
                .filter(live -> left.contains(live.name()) && !live.stopped() && !live.removing())
                .forEach(live -> waiting.draft.changes.add(
                        LeftSchedules.stop(live, release.revision().number(), now)));
        waiting.draft.changes.add(new Change.PutStack(
                Revisions.replaceCurrent(release.stack(), release.revision().withRest(Optional.empty()))));
        return waiting.checkedPlan();
    }

    /** Starts the {@link PreDeployDependencies} that are ready to start. The plan is empty if there are none. */
    public static Planned dependencies(Release release, Instant now, CreationOrder rolloutStart) {
        var waiting = new WaitingRevision(release, false, now, rolloutStart);
        var dependencies = new PreDeployDependencies(release);
        for (var key : dependencies.readyToStart()) {
            if (PreDeployDependencies.isNew(release, key) || dependencies.isRepair(key)) {
                waiting.apply(key);
            } else {
                release.service(key.service()).ifPresent(waiting::startOrResume);
            }
        }
        return waiting.draft.changes.isEmpty() ? waiting.plan() : waiting.checkedPlan();
    }

    /** Whether the service was stopped after the deploy began. No deploy undoes such a {@code stop}. */
    static boolean stoppedSince(Service live, Instant deploy) {
        return live.stopped() && live.updatedAt().isAfter(deploy);
    }

    private Planned checkedPlan() {
        var refusals = RevisionChecks.run(draft, release.revision().number());
        return refusals.isEmpty() ? plan() : new Planned.Refused(refusals);
    }

    private Planned plan() {
        return new Planned.Accepted(RevisionChecks.plan(
                draft, release.revision().number(), release.revision().number(), List.of()));
    }

    private void apply(SpecKey key) {
        var spec = state.spec(key);
        var found = release.service(key.service());
        if (found.isEmpty()) {
            if (PreDeployDependencies.awaitsCreation(release, key)) {
                draft.put(PlannedService.created(draft.newService(key, spec, transition.newRollout(spec)), spec));
            }
            return;
        }
        var live = found.get();
        if (release.revision().origin().skips(live.name())) {
            draft.keep(live, PlanStep.Keep.Reason.UNCHANGED);
            return;
        }
        var running = state.spec(live);
        // A spec version newer than the revision's must come from scaling, the only change that is accepted while
        // pre-deploy commands run.
        boolean scaled = live.version().compareTo(key.version()) > 0;
        var wanted = scaled ? spec.withMode(running.mode()) : spec;
        if (!release.changes(live.id()) || live.spec().equals(key) || (scaled && wanted.equals(running))) {
            startOrResume(live);
            return;
        }
        var updated = transition.updated(live, running, wanted, scaled ? draft.nextVersion(live) : key.version());
        draft.put(PlannedService.changed(
                state,
                live,
                staysStopped(live) ? ServiceOperations.stopped(updated, transition.now()) : updated,
                wanted));
    }

    private void startOrResume(Service live) {
        var spec = state.spec(live);
        boolean ended = EndedSlots.count(state, live, spec, release.revision().at()) > 0;
        if (ended && !transition.resumes(live, spec)) {
            draft.put(PlannedService.changed(state, live, transition.restarted(live, spec), spec));
        } else if (staysStopped(live) || !(transition.startsStoppedService(live) || transition.resumes(live, spec))) {
            draft.keep(live, PlanStep.Keep.Reason.UNCHANGED);
        } else {
            draft.put(PlannedService.changed(
                    state,
                    live,
                    transition.startsStoppedService(live)
                            ? transition.started(live, spec)
                            : transition.resumed(live, spec),
                    spec));
        }
    }

    private boolean staysStopped(Service live) {
        return stoppedSince(live, release.revision().at());
    }
}
