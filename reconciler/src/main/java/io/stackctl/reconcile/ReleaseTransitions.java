package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.FailedRelease;
import io.stackctl.plan.Planned;
import io.stackctl.plan.Pruning;
import io.stackctl.plan.Refusal;
import io.stackctl.release.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Performs the automatic transitions of a release, and prunes the objects that a settled release no longer includes.
 */
final class ReleaseTransitions {
    private ReleaseTransitions() {}

    /**
     * Advances each unfinished release, judging by its services as they were before this tick. A change made in this
     * tick triggers another call in a later tick.
     */
    static void run(TickDraft draft) {
        for (var stack : draft.before().stacks()) {
            // Skip a stack that changed in this tick: if its release has just failed, that result must not be
            // overwritten.
            if (draft.reconciles(stack.id())
                    && draft.state().stacks().get(stack.id()).equals(Optional.of(stack))) {
                Release.of(draft.before(), stack)
                        .filter(Release::undecided)
                        .ifPresent(release -> advance(draft, release));
            }
        }
        var leftovers = Pruning.removals(draft.withoutSkippedStacks(), draft.now());
        if (!leftovers.isEmpty()) {
            draft.put(leftovers);
        }
    }

    /**
     * Rolls back failed releases. That happens in the transaction that detected the failure, unless it is full or
     * {@link FailedWriters} must end first.
     */
    static void rollBackFailed(TickDraft draft) {
        for (var stack : draft.state().stacks()) {
            Optional<Release> release = Release.of(draft.state(), stack);
            if (release.isPresent()
                    && needsRollback(release.get())
                    && draft.reconciles(stack.id())
                    && !FailedWriters.stop(draft, release.get())) {
                rollBack(draft, release.get());
            }
        }
    }

    static boolean needsRollback(Release release) {
        return release.revision().result() == StackRevision.Result.FAILED
                && release.rollbackTarget().isPresent();
    }

    /** The changes that fail the release, because too many tasks of the service failed. */
    static List<Change> failRelease(TickDraft draft, Release release, Service service, RolloutCause cause) {
        return List.of(
                new Change.PutService(
                        service.with(new Progress.Paused(Progress.Direction.FORWARD, cause, draft.now()))),
                replaceCurrent(release, release.revision().with(StackRevision.Result.FAILED)));
    }

    /**
     * A position in the task creation order that follows all tasks of this tick. Rollouts that begin in the tick's last
     * stage start there, so that none of those tasks counts as theirs.
     */
    static CreationOrder afterThisTick(TickDraft draft) {
        return new CreationOrder(draft.revision(), Integer.MAX_VALUE);
    }

    private static void rollBack(TickDraft draft, Release release) {
        switch (FailedRelease.rollBack(release, draft.now(), draft.ids(), afterThisTick(draft))) {
            case Planned.Accepted(var plan) -> draft.put(plan.changes());
            case Planned.Refused(var reasons) -> draft.put(pauseAfterRefusedRollback(release, reasons));
        }
    }

    private static List<Change> pauseAfterRefusedRollback(Release release, List<Refusal> reasons) {
        var changes = new ArrayList<Change>();
        for (Service service : release.services().toList()) {
            if (service.progress() instanceof Progress.Paused paused && !paused.userRequested()) {
                RolloutCause cause = RolloutOutcome.rollbackRefused(paused.cause(), reasons);
                changes.add(new Change.PutService(
                        service.with(new Progress.Paused(paused.direction(), cause, paused.at()))));
            }
        }
        changes.add(replaceCurrent(release, release.revision().with(StackRevision.Result.PAUSED)));
        return changes;
    }

    private static void advance(TickDraft draft, Release release) {
        var revision = release.revision();
        if (revision.awaitsPreDeploy()) {
            // If a service of the release changed in this tick, wait: the change triggers another call in a later tick.
            // The result is then the same with and without the tick cache.
            if (release.owned()
                    .allMatch(service ->
                            draft.state().services().get(service.id()).equals(Optional.of(service)))) {
                PreDeployProgress.run(draft, new Release(draft.state(), release.stack(), revision));
            }
            return;
        }
        StackRevision.Result result = result(release);
        if (result == revision.result()) {
            return;
        }
        List<Change> reopened = LateCrashes.reopenRollouts(draft, release);
        if (!reopened.isEmpty()) {
            draft.put(reopened);
            return;
        }
        var changes = new ArrayList<Change>();
        if (result == StackRevision.Result.PAUSED && partlyRolledBack(release)) {
            changes.addAll(pauseCanaries(draft, release));
        }
        StackRevision recorded = result == StackRevision.Result.SETTLED ? withRunningSpecs(release) : revision;
        changes.add(replaceCurrent(release, recorded.with(result)));
        draft.put(changes);
    }

    /** The services whose rollouts decide the release's result. */
    static List<Service> awaitedServices(Release release) {
        return release.services()
                .filter(service -> !isPausedOutside(release, service))
                .toList();
    }

    private static StackRevision.Result result(Release release) {
        var services = awaitedServices(release);
        if (services.stream().anyMatch(service -> service.progress() instanceof Progress.Rolling)) {
            return StackRevision.Result.ROLLING;
        }
        if (services.stream().anyMatch(service -> service.progress() instanceof Progress.Paused)) {
            return StackRevision.Result.PAUSED;
        }
        return partlyRolledBack(release) ? StackRevision.Result.FAILED : StackRevision.Result.SETTLED;
    }

    /**
     * Whether a failed service of the release has rolled back to its previous spec on its own. That happens only if the
     * stack has no settled revision; otherwise the whole stack is rolled back.
     */
    private static boolean partlyRolledBack(Release release) {
        return release.rollbackTarget().isEmpty()
                && release.services().anyMatch(service -> !release.controlsRolloutOf(service));
    }

    /**
     * After one service has rolled back on its own, marks the canaries of the release's other services as paused by a
     * failure.
     */
    private static List<Change> pauseCanaries(TickDraft draft, Release release) {
        return release.services()
                .filter(service -> service.canary().isPresent() && !service.stopped())
                .flatMap(service -> draft.state().services().get(service.id()).stream())
                .<Change>map(service -> new Change.PutService(service.with(new Progress.Paused(
                        Progress.Direction.FORWARD, new RolloutCause.OtherServiceFailed(), draft.now()))))
                .toList();
    }

    /**
     * Returns the revision with the specs that its services actually run. Later releases roll back to a settled
     * revision, so it must not reference a spec whose tasks never came up. That can happen when a service rolled itself
     * back, and in state stored by an earlier version, where a manual update created no revision.
     */
    private static StackRevision withRunningSpecs(Release release) {
        var services = new TreeMap<>(release.revision().services());
        services.replaceAll((_, key) -> release.service(key.service())
                .filter(live ->
                        !live.spec().equals(key) && release.changes(live.id()) && !release.controlsRolloutOf(live))
                .map(Service::spec)
                .orElse(key));
        services.replaceAll((_, key) -> settledKey(release, key));
        return release.revision().withServices(services);
    }

    /** A service that is paused outside the release is recorded as it last settled; its unfinished update becomes drift. */
    private static SpecKey settledKey(Release release, SpecKey key) {
        Optional<Service> live = release.service(key.service());
        if (live.isEmpty() || !isPausedOutside(release, live.get())) {
            return key;
        }
        return release.rollbackTarget()
                .flatMap(settled -> Release.key(settled, key.service()))
                .orElse(key);
    }

    /** Whether a partial deploy skipped the service, and need not wait for it. A canary still needs a promotion or an abort. */
    private static boolean isPausedOutside(Release release, Service service) {
        return release.revision().origin().skips(service.name())
                && service.progress() instanceof Progress.Paused
                && service.canary().isEmpty();
    }

    private static Change replaceCurrent(Release release, StackRevision current) {
        var revisions = new ArrayList<>(release.stack().revisions());
        revisions.set(revisions.size() - 1, current);
        return new Change.PutStack(release.stack().withRevisions(revisions));
    }
}
