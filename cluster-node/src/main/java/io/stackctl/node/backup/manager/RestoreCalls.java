package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.BackupSource;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.backup.RestoreOperations;
import io.stackctl.backup.RestorePlanner;
import io.stackctl.backup.RestoreRefusal;
import io.stackctl.backup.RestoreText;
import io.stackctl.backup.VolumeCopy;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.NodesNamed;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.backup.manager.Reservations.LockSet;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.trust.Principal;
import io.stackctl.node.volume.manager.ChangeVolumes;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.node.volume.manager.VolumeNodes;
import io.stackctl.volume.VolumeOperations.Outcome;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import io.stackctl.wire.proto.CancelRestoreRequest;
import io.stackctl.wire.proto.RestoreBackupRequest;
import io.stackctl.wire.retry.Deadline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Serves {@code backup restore} for one caller. */
record RestoreCalls(
        Operation operation,
        Principal caller,
        Reservations reservations,
        VolumeNodes nodes,
        CompletedRestores completed) {
    private BackupAccess access() {
        return new BackupAccess(caller, operation.state());
    }

    void restore(RestoreBackupRequest request) throws StatusException, InterruptedException {
        RestoreTicket ticket = hasBegun(request) ? follow(RestoreTicket.read(request.getPlan())) : begin(request);
        if (request.getDryRun()) {
            return;
        }
        ticket.restored().report(operation);
        for (String line : completed.report(operation.state(), ticket)) {
            operation.reportCommitted(line);
        }
        if (!request.getDetach()) {
            new RestoredServices(operation, ticket.copies()).await();
        }
        ticket.requireComplete();
    }

    private boolean hasBegun(RestoreBackupRequest request) throws StatusException, InterruptedException {
        if (!request.hasPlan()) {
            return false;
        }
        // Makes this leader's state include everything that the previous leader committed.
        operation.store("continue a restore", _ -> List.of());
        return RestoreTicket.read(request.getPlan()).mayHaveBegun(operation.state());
    }

    private RestoreTicket begin(RestoreBackupRequest request) throws StatusException, InterruptedException {
        RestorePlanner.Options options = options(request);
        Optional<RestoreTicket> shown =
                request.hasPlan() ? Optional.of(RestoreTicket.read(request.getPlan())) : Optional.empty();
        SnapshotSelection selection =
                SnapshotSelection.read(request.getBackup(), access(), operation).requireUnambiguous();
        List<BackupSnapshot> snapshots = selection.snapshots();
        ClusterState state = operation.state();
        RestorePlanner.Plan plan = plan(
                state, shown.map(earlier -> earlier.withoutNewer(snapshots)).orElse(snapshots), options);
        RestoreTicket ticket =
                shown.orElseGet(() -> RestoreTicket.of(state, plan.restores()).lacking(plan.withoutBackup()));
        if (!ticket.matches(plan.restores())) {
            throw Refusals.refused(
                    "nothing was restored, because the backups or the volumes have changed since they were shown; run the command again");
        }
        var restore = new RestoreRunner(nodes, reservations, completed, operation, plan.restores());
        restore.check(state, snapshots);
        List<String> warnings = new ArrayList<>(plan.warnings());
        selection
                .dateWarning(plan.restores().stream()
                        .flatMap(planned -> planned.snapshotIn(snapshots).stream())
                        .toList())
                .ifPresent(warnings::add);
        for (String warning : warnings) {
            operation.warn(warning);
        }
        for (PlannedRestore planned : plan.restores()) {
            operation.reportStep((request.getDryRun() ? "Would restore " : "Restoring ") + planned.volume() + " on "
                    + VolumeReasons.name(state, planned.node()) + " from "
                    + RestoreText.source(state, RestoreRunner.snapshot(planned, snapshots), Instant.now()));
        }
        ticket.report(operation);
        if (!request.getDryRun()) {
            try (var _ = reservations.reserve(LockSet.of(plan.restores()), operation)) {
                restore.start(state, snapshots, ticket, request.getSkipSpaceCheck());
            }
        }
        return ticket;
    }

    private RestorePlanner.Plan plan(ClusterState state, List<BackupSnapshot> snapshots, RestorePlanner.Options options)
            throws StatusException {
        try {
            RestorePlanner.Plan plan = RestorePlanner.plan(state, snapshots, options);
            for (PlannedRestore planned : plan.restores()) {
                access().requireVolumeAccess(planned.volume());
                access().requireSnapshotAccess(RestoreRunner.snapshot(planned, snapshots));
            }
            return plan;
        } catch (RestoreRefusal refusal) {
            throw Refusals.refused(String.valueOf(refusal.getMessage()));
        }
    }

    /** Waits while the scheduler completes a restore that an earlier call began. */
    private RestoreTicket follow(RestoreTicket ticket) throws StatusException, InterruptedException {
        for (VolumeCopy copy : ticket.copies()) {
            access().requireVolumeAccess(copy.name());
        }
        ticket.stopping().report(operation);
        var retriesEnd = Deadline.after(BackupLimits.RESTORE_RETRY_TIMEOUT);
        var deadline = Deadline.after(BackupLimits.RESTORE_TIMEOUT);
        for (var left = ticket.unfinished(operation.state());
                !left.isEmpty();
                left = ticket.unfinished(operation.state())) {
            if (retriesEnd.hasExpired()) {
                requireProgress(left);
            }
            operation.sleepBeforeNextPoll(deadline, "the restore is still running; see `stackctl backup status`");
        }
        // A runner holds this lock until it has recorded its result.
        try (var _ =
                reservations.reserve(LockSet.forSwapOf(ticket.copies().stream().map(VolumeCopy::name)), operation)) {
            if (!ticket.isCommitted(operation.state()) && !completed.includes(ticket)) {
                throw Refusals.refused(
                        "the restore was canceled, or its result was lost with the previous leader; run the command again");
            }
        }
        return ticket;
    }

    /** Fails if a restore has failed, and no other attempt is running. */
    private void requireProgress(List<PlannedRestore> unfinished) throws StatusException {
        for (PlannedRestore planned : unfinished) {
            if (!planned.restore().error().isEmpty() && reservations.isFree(LockSet.of(List.of(planned)))) {
                throw Refusals.refused(VolumeReasons.restoreInProgress(planned.volume(), planned.restore())
                        .text());
            }
        }
    }

    private RestorePlanner.Options options(RestoreBackupRequest request) throws StatusException {
        var selector = request.getBackup();
        return new RestorePlanner.Options(
                Refusals.requireValidName(selector.getTarget()),
                request.getAsStack().isEmpty()
                        ? Optional.empty()
                        : Optional.of(Refusals.requireValidName(request.getAsStack())),
                node(request.getNode()),
                !selector.getId().isEmpty() || !selector.getNode().isEmpty());
    }

    private Optional<NodeId> node(String name) throws StatusException {
        if (name.isEmpty()) {
            return Optional.empty();
        }
        var matches = NodesNamed.of(operation.state().nodes().values().toList(), name);
        return Optional.of(matches.only()
                .orElseThrow(() -> Replies.notFound(matches.ambiguity().orElse("no such node: " + name)))
                .id());
    }

    void cancel(CancelRestoreRequest request) throws StatusException, InterruptedException {
        var target = Refusals.requireValidName(request.getTarget());
        var users = VolumeUsers.of(operation.state());
        var restores = PlannedRestore.all(operation.state()).stream()
                .filter(planned -> planned.volume().equals(target)
                        || users.of(planned.volume()).stream()
                                .anyMatch(user -> List.of(user.spec().name(), BackupSource.stack(user.spec()))
                                        .contains(target)))
                .toList();
        for (var planned : restores) {
            access().requireVolumeAccess(planned.volume());
        }
        var change = new ChangeVolumes(
                new RequestId(request.getRequestId()),
                "cancel the restore of " + target,
                (state, _) -> restores.stream().anyMatch(planned -> planned.isIn(state))
                        ? new Outcome.Accepted(RestoreOperations.cancel(state, restores))
                        : new Outcome.Refused(target + " has no unfinished restore; see `stackctl backup status`"));
        try (var _ = reservations
                .tryReserve(LockSet.forSwap(restores))
                .orElseThrow(() ->
                        Refusals.refused("the data is being swapped in, so the restore cannot be canceled now"))) {
            var _ = change.apply(operation.term().loop());
        }
    }
}
