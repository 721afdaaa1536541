package io.stackctl.node.backup.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.backup.VolumeCopy;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.wire.proto.RestorePlanMessage;
import io.stackctl.wire.proto.RestoredCopyMessage;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The plan of a restore as its client holds it, between a preview and the restore, and across leader changes. */
record RestoreTicket(RestorePlanMessage plan) {
    static RestoreTicket of(ClusterState state, List<PlannedRestore> restores) {
        return new RestoreTicket(RestorePlanMessage.newBuilder()
                .setId(UUID.randomUUID().toString())
                .setRevision(state.revision().value())
                .addAllCopies(restores.stream().map(RestoreTicket::entry).toList())
                .build());
    }

    static RestoreTicket read(RestorePlanMessage plan) throws StatusException {
        if (!plan.getId().matches("[0-9a-f-]{36}")
                || plan.getCopiesCount() == 0
                || plan.getCopiesList().stream()
                        .anyMatch(copy -> copy.getNodeId().isBlank())) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("invalid restore plan")
                    .asException();
        }
        return new RestoreTicket(plan);
    }

    static RestoredCopyMessage entry(PlannedRestore planned) {
        return RestoredCopyMessage.newBuilder()
                .setVolume(planned.volume())
                .setNodeId(planned.restore().to().map(NodeId::value).orElse(""))
                .setSnapshot(planned.restore().snapshot())
                .build();
    }

    List<VolumeCopy> copies() {
        return plan.getCopiesList().stream()
                .map(copy -> new VolumeCopy(copy.getVolume(), new NodeId(copy.getNodeId())))
                .toList();
    }

    boolean matches(List<PlannedRestore> restores) {
        return restores.stream()
                .map(RestoreTicket::entry)
                .collect(Collectors.toSet())
                .equals(Set.copyOf(plan.getCopiesList()));
    }

    /** Drops the snapshots that were taken since the plan was made, and would replace one of its own. */
    List<BackupSnapshot> withoutNewer(List<BackupSnapshot> snapshots) {
        Set<String> ids = plan.getCopiesList().stream()
                .map(RestoredCopyMessage::getSnapshot)
                .collect(Collectors.toSet());
        var planned = snapshots.stream()
                .filter(snapshot -> ids.contains(snapshot.id()))
                .toList();
        return snapshots.stream()
                .filter(snapshot ->
                        ids.contains(snapshot.id()) || planned.stream().noneMatch(own -> replaces(snapshot, own)))
                .toList();
    }

    private static boolean replaces(BackupSnapshot snapshot, BackupSnapshot other) {
        return BackupSnapshot.OLDEST_FIRST.compare(snapshot, other) > 0
                && !Collections.disjoint(snapshot.subjects(), other.subjects());
    }

    List<PlannedRestore> unfinished(ClusterState state) {
        return PlannedRestore.all(state).stream()
                .filter(planned -> plan.getCopiesList().contains(entry(planned)))
                .toList();
    }

    RequestId beginRequest() {
        return new RequestId(plan.getId() + "-begin");
    }

    RequestId commitRequest() {
        return new RequestId(plan.getId() + "-commit");
    }

    /** The state forgets a request after some minutes, and the client may have missed the last report, so both count. */
    boolean mayHaveBegun(ClusterState state) {
        return plan.getStopping() || state.requests().contains(beginRequest());
    }

    boolean isCommitted(ClusterState state) {
        return plan.getRestored() || state.requests().contains(commitRequest());
    }

    RestoreTicket lacking(List<String> volumes) {
        return new RestoreTicket(plan.toBuilder().addAllWithoutBackup(volumes).build());
    }

    void requireComplete() throws StatusException {
        if (plan.getWithoutBackupCount() > 0) {
            int more = plan.getWithoutBackupCount() - 1;
            throw Refusals.refused(
                    "the restore is incomplete: there is no matching backup of volume " + plan.getWithoutBackup(0)
                            + (more > 0 ? " and " + more + " more" : "") + "; the other volumes are restored");
        }
    }

    RestoreTicket stopping() {
        return new RestoreTicket(plan.toBuilder().setStopping(true).build());
    }

    RestoreTicket restored() {
        return new RestoreTicket(
                plan.toBuilder().setStopping(true).setRestored(true).build());
    }

    void report(Operation operation) throws StatusException, InterruptedException {
        operation.client().orElseThrow().reportPlan(plan);
    }
}
