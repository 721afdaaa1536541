package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StopCause;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.release.Release;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.Scaling;
import io.stackctl.rollout.FormerAddresses;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Undoes an unfinished release: the services that it changed return to the last settled revision. Changes that an
 * operator made in the meantime are kept: replica counts, removals, and changes to other services.
 */
public final class ReleaseUndo {
    private static final int MAX_LISTED_LOSSES = 10;

    private final RevisionPlanner planner;
    private final Release release;
    private final ClusterState state;
    private final RolloutCause rollbackCause;
    private final boolean requested;

    /** Whether unfinished manual updates of services that the release does not change continue. */
    private final boolean keepsUpdates;

    private final KeptServices kept;
    private final Optional<DefaultRollback> byDefault;

    private ReleaseUndo(
            RevisionPlanner planner,
            Release release,
            RolloutCause rollbackCause,
            boolean keepsUpdates,
            KeptServices kept,
            Optional<DefaultRollback> byDefault) {
        this.kept = kept;
        this.byDefault = byDefault;
        this.keepsUpdates = keepsUpdates;
        this.planner = planner;
        this.release = release;
        this.state = release.cluster();
        this.rollbackCause = rollbackCause;
        this.requested = rollbackCause.isRequested();
    }

    /** Plans the undo for {@code abort} or {@code rollback}. Unlike an automatic undo, it starts a wholly stopped stack. */
    static Planned requested(
            RevisionPlanner planner,
            Release release,
            RolloutCause rollbackCause,
            boolean keepsUpdates,
            KeptServices kept) {
        return new ReleaseUndo(planner, release, rollbackCause, keepsUpdates, kept, Optional.empty()).plan();
    }

    /**
     * Plans the automatic rollback of a failed release. The stack must have a settled revision to return to. As in a
     * detached deploy, tasks that cannot be placed stay pending.
     */
    public static Planned automatic(Release release, Instant now, Ids ids, CreationOrder born) {
        long failed = release.revision().number();
        long target = release.rollbackTarget().orElseThrow().number();
        Optional<ServiceFailure> failure = latestFailure(release);
        String message = "revision " + failed + " failed"
                + failure.map(found -> ": service " + found.service() + ": "
                                + TaskError.redactProbeOutput(found.cause().text()))
                        .orElse("")
                + "; rolled back to revision " + target;
        var origin = RollbackOrigins.automatic(
                release, failure.map(ServiceFailure::service), failure.map(ServiceFailure::cause));
        var context = new PlanContext(now, ids, release.revision().author(), message, Optional.empty(), origin);
        var draft = PlanDraft.ofRevision(release.cluster(), release.stack(), new DeployOptions(true, true), context);
        Optional<DefaultRollback> byDefault = DefaultRollback.of(release);
        KeptServices kept = byDefault
                .map(rollback -> KeptServices.byDefault(release, rollback))
                .orElseGet(() -> KeptServices.forData(release));
        RevisionPlanner planner = byDefault
                .map(rollback -> new RevisionPlanner(draft, born, secret -> rollback.restores(secret, kept)))
                .orElseGet(() -> new RevisionPlanner(draft, born));
        var cause = new RolloutCause.ReleaseFailed(target, failed);
        return new ReleaseUndo(planner, release, cause, /* keepsUpdates= */ true, kept, byDefault).plan();
    }

    /** The tasks whose end decides whether {@link #automatic} may return their services to the old image. */
    public static List<Task> undecidedWriters(Release release) {
        return KeptServices.undecidedWriters(release);
    }

    /**
     * Whether the service's rollout is paused or limited to a canary, so that it would not finish without user action.
     */
    static boolean isPausedOrInCanary(Service live) {
        return live.progress() instanceof Progress.Paused || live.canary().isPresent();
    }

    private Planned plan() {
        var target = release.rollbackTarget().orElseThrow();
        if (!kept.isEmpty()) {
            planner.note(kept.explanation());
        }
        target.services().values().forEach(this::restore);
        for (var live : planner.unplannedServices()) {
            if (kept.contains(live)) {
                planner.keepDefinition(live);
                continue;
            }
            // If the release failed after its pre-deploy job had run, keep that job for its logs.
            if (!live.preDeploy()
                    || requested
                    || planner.draft.services.containsKey(planner.draft.shortName(live.name()))) {
                remove(live);
            }
        }
        if (kept.preventsUndo() || (!kept.isEmpty() && planner.draft.changes.isEmpty())) {
            return new Planned.Refused(List.of(new Refusal.KeepsDefinitions(kept.explanation())));
        }
        byDefault.ifPresent(this::pauseHeldBackServices);
        var refusals = planner.check(target.number());
        return refusals.isEmpty()
                ? planner.planRestore(release.stack(), target, Optional.empty(), requested ? "" : dataLossNote())
                : new Planned.Refused(refusals);
    }

    /** A kept service that waits for its dependencies would otherwise start its new version beside their old ones. */
    private void pauseHeldBackServices(DefaultRollback rollback) {
        var paused = new Progress.Paused(
                Progress.Direction.FORWARD,
                new RolloutCause.OtherServiceFailed(),
                planner.draft.context().now());
        release.services()
                .filter(live ->
                        kept.contains(live) && live.progress() instanceof Progress.Rolling && !rollback.hasBegun(live))
                .filter(live -> !KeptServices.dependencies(release, live).isEmpty())
                .forEach(live -> planner.draft.changes.add(new Change.PutService(live.with(paused))));
    }

    /**
     * No client sees the plan of an automatic rollback, so the history message lists the volumes that keep data written
     * by the failed release.
     */
    private String dataLossNote() {
        var losses = DataLosses.of(planner.draft);
        int omitted = losses.size() - MAX_LISTED_LOSSES;
        return losses.stream()
                        .limit(MAX_LISTED_LOSSES)
                        .map(loss ->
                                loss.subject() + ": data that the release wrote remains in volume " + loss.volume())
                        .collect(Collectors.joining("; "))
                + (omitted > 0 ? "; and " + omitted + " more" : "");
    }

    private void restore(SpecKey key) {
        var counterpart = planner.currentServiceFor(key);
        if (counterpart.isEmpty()) {
            boolean modeChanged = release.services()
                    .anyMatch(live -> live.name().equals(state.spec(key).name()));
            boolean wouldRunAgain = byDefault.isPresent()
                    && state.spec(key).mode().job()
                    && state.spec(key).schedule().isEmpty();
            if (!wouldRunAgain && (modeChanged || release.displaced(key) || lostAddressToRelease(key))) {
                planner.recreate(key, rollbackCause);
            }
            return;
        }
        var live = counterpart.get();
        if (kept.contains(live)) {
            planner.keepDefinition(live);
            return;
        }
        // An automatic undo must not bring back a spec that an operator rejected with a rollback of the service.
        SpecKey restored =
                requested ? key : Rollbacks.rolledBackFrom(state, live, key).orElse(key);
        var wanted = targetSpec(live, restored);
        ServiceSpec withSecrets = planner.withSecrets(wanted);
        if (withSecrets.equals(state.spec(live)) && !isHeldByRelease(live, key) && !awaitsRun(live)) {
            planner.keep(live, rollbackCause, requested);
        } else {
            rollBack(live, restored, wanted);
        }
        if (!withSecrets.equals(wanted)) {
            return; // The revision records the spec with the current secrets, or a later rollback would lose them.
        }
        // The new revision records the spec of the restored revision, not the running spec, so that manual changes
        // still show as drift.
        var name = planner.draft.shortName(live.name());
        if (key.service().equals(live.id())) {
            planner.draft.services.put(name, key);
            return;
        }
        planner.copyRegistryCredentials(key.service(), live.id());
        if (!wanted.equals(state.spec(key))) {
            var copy = new SpecKey(live.id(), planner.draft.nextVersion(live));
            planner.draft.changes.add(new Change.PutSpec(copy, state.spec(key)));
            planner.draft.services.put(name, copy);
        }
    }

    private void rollBack(Service live, SpecKey key, ServiceSpec wanted) {
        RolloutCause cause = ownFailure(live).orElse(rollbackCause);
        Optional<StopCause> stopCause = byDefault.flatMap(rollback -> rollback.stopCause(live));
        if (stopCause.isPresent()) {
            planner.restoreStopped(live, key, wanted, cause, stopCause.get());
        } else {
            planner.rollBack(live, key, wanted, cause, requested);
        }
    }

    /** Whether an unchanged migration that the release repeats would only run after the default rollback. */
    private boolean awaitsRun(Service live) {
        return live.progress() instanceof Progress.Rolling
                && byDefault
                        .filter(rollback -> rollback.runsOnce(live) && !rollback.hasBegun(live))
                        .isPresent();
    }

    /** A service is also pruned early if another one takes its fixed address or its virtual IP as {@code ipv4_address}. */
    private boolean lostAddressToRelease(SpecKey key) {
        return release.services()
                .flatMap(live -> state.spec(live).networks().stream())
                .filter(wanted -> wanted.address().isPresent())
                .anyMatch(wanted -> hadAddress(key, wanted));
    }

    private boolean hadAddress(SpecKey key, NetworkAttachment wanted) {
        boolean asFixedAddress = state.spec(key).networks().stream()
                .anyMatch(own ->
                        own.network().equals(wanted.network()) && own.address().equals(wanted.address()));
        return asFixedAddress
                || Owners.networks(state)
                        .filter(network -> network.name().equals(wanted.network()))
                        .flatMap(network -> FormerAddresses.addressOf(state, key.service(), network).stream())
                        .anyMatch(former -> wanted.address().equals(Optional.of(former.address())));
    }

    /** Whether the service has a pause or canary that the undo must end, even if it has the right spec already. */
    private boolean isHeldByRelease(Service live, SpecKey restored) {
        return isPausedOrInCanary(live)
                && (release.changes(live.id())
                        || release.controlsRolloutOf(live)
                        || live.spec().equals(restored));
    }

    private ServiceSpec targetSpec(Service live, SpecKey key) {
        var running = state.spec(live);
        var before = state.spec(key);
        if (!release.changes(live.id())) {
            return Rollbacks.beforeUnfinishedUpdate(release, live)
                    .filter(_ -> !keepsUpdates)
                    .map(state::spec)
                    .orElse(running);
        }
        var released = release.key(live.id());
        boolean scaled = released.map(releasedKey ->
                        !releasedKey.equals(live.spec()) && Scaling.only(state.spec(releasedKey), running))
                .orElseGet(() -> live.updatedAt().isAfter(droppedAt(live)));
        return scaled ? before.withMode(running.mode()) : before;
    }

    /**
     * Returns the time of the revision that first omitted the service. That need not be the current revision, because
     * manual updates may have added revisions since.
     */
    private Instant droppedAt(Service live) {
        return release.stack().revisions().reversed().stream()
                .takeWhile(revision -> Release.key(revision, live.id()).isEmpty())
                .map(StackRevision::at)
                .reduce(release.revision().at(), (_, earlier) -> earlier);
    }

    /** A failed service keeps its failure reason while it is being removed, for clients that are waiting on it. */
    private void remove(Service live) {
        planner.remove(live, true);
        var now = planner.draft.context().now();
        ownFailure(live)
                .ifPresent(reason -> planner.draft.changes.add(
                        new Change.PutService(live.markedForRemoval(now).with(new Progress.RolledBack(reason, now)))));
    }

    private Optional<RolloutCause> ownFailure(Service live) {
        return requested ? Optional.empty() : Release.failure(live).map(Progress.Paused::cause);
    }

    private record ServiceFailure(String service, RolloutCause cause, boolean paused, Instant at) {}

    /**
     * Returns the failure of the service that failed last. That service is paused, or is already rolling back if
     * an earlier stackctl version stored the state.
     */
    private static Optional<ServiceFailure> latestFailure(Release release) {
        var failures = new ArrayList<ServiceFailure>();
        for (var entry : release.revision().services().entrySet()) {
            Optional<Service> service = release.service(entry.getValue().service());
            if (service.isPresent()) {
                failure(entry.getKey(), service.get().progress()).ifPresent(failures::add);
            }
        }
        return failures.stream()
                .max(Comparator.comparing(ServiceFailure::paused).thenComparing(ServiceFailure::at));
    }

    private static Optional<ServiceFailure> failure(String service, Progress progress) {
        return switch (progress) {
            case Progress.Paused paused
            when !paused.userRequested() -> Optional.of(new ServiceFailure(service, paused.cause(), true, paused.at()));
            case Progress.Rolling rolling ->
                rolling.cause().map(cause -> new ServiceFailure(service, cause, false, rolling.startedAt()));
            case Progress.RolledBack(var cause, var at) -> Optional.of(new ServiceFailure(service, cause, false, at));
            case Progress.Paused _, Progress.Settled _ -> Optional.empty();
        };
    }
}
