package io.stackctl.node.backup.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.RestoreRefusal;
import io.stackctl.backup.SnapshotChoice;
import io.stackctl.backup.SnapshotDates;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.volume.manager.AbortCheck;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.wire.BackupCodec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.proto.BackupSelector;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The snapshots that match a selector and that the caller may see, oldest first.
 *
 * @param snapshots the matching snapshots, not yet filtered by the selector's target
 * @param visible all snapshots that the caller may see, in no order
 * @param failures why repositories could not be read
 */
record SnapshotSelection(
        ClusterState state,
        BackupSelector selector,
        List<BackupSnapshot> snapshots,
        List<BackupSnapshot> visible,
        List<String> failures) {
    static SnapshotSelection read(BackupSelector selector, BackupAccess access, AbortCheck guard)
            throws StatusException, InterruptedException {
        var names = OpenRepository.names(access.state(), selector.getRepository());
        var found = new ArrayList<BackupSnapshot>();
        var failures = new ArrayList<String>();
        for (var name : names) {
            try {
                found.addAll(OpenRepository.of(access.state(), name).snapshots(guard));
            } catch (StatusException failure) {
                guard.check();
                failures.add("cannot read repository " + name + ": " + Operation.reason(failure));
            }
        }
        if (failures.size() == names.size()) {
            throw Refusals.refused(String.join("; ", failures));
        }
        List<BackupSnapshot> visible = found.stream().filter(access::canSee).toList();
        return new SnapshotSelection(access.state(), selector, filter(selector, visible), visible, failures);
    }

    static List<BackupSnapshot> filter(BackupSelector selector, List<BackupSnapshot> snapshots) throws StatusException {
        try {
            var at = selector.hasAt() ? BackupCodec.time(selector.getAt()) : Instant.MAX;
            // Listings show whole seconds, so compare in whole seconds if the given time has no fraction. A time copied
            // from a listing then selects that backup.
            ChronoUnit precision =
                    at.equals(at.truncatedTo(ChronoUnit.SECONDS)) ? ChronoUnit.SECONDS : ChronoUnit.NANOS;
            return SnapshotDates.oldestFirst(
                    SnapshotDates.upTo(
                                    snapshots,
                                    time -> !time.truncatedTo(precision).isAfter(at))
                            .stream()
                            .filter(snapshot -> (selector.getId().isEmpty()
                                            || snapshot.backupId().equals(selector.getId())
                                            || (selector.getId().length()
                                                            >= snapshot.shortId()
                                                                    .length()
                                                    && snapshot.id().startsWith(selector.getId())))
                                    && snapshot.origin().startsWith(selector.getCluster())
                                    && List.of("", snapshot.hostname(), snapshot.nodeId())
                                            .contains(selector.getNode()))
                            .toList());
        } catch (DecodeException invalid) {
            throw Status.INVALID_ARGUMENT.withDescription(invalid.getMessage()).asException();
        }
    }

    List<BackupSnapshot> ofTarget() {
        return SnapshotChoice.ofTarget(state, snapshots, selector.getTarget());
    }

    /** Says so if the dates of the chosen snapshots cannot be trusted. */
    Optional<String> dateWarning(List<BackupSnapshot> chosen) {
        return SnapshotDates.warning(chosen, visible, Instant.now());
    }

    /** Keeps the backups of one cluster. Fails if a repository was not read, or if it is unclear which cluster is meant. */
    SnapshotSelection requireUnambiguous() throws StatusException {
        if (!failures.isEmpty()) {
            throw Refusals.refused(failures.getFirst()
                    + "; it may have a newer backup. To use another repository, name it with --repository");
        }
        var candidates = ofTarget();
        if (candidates.isEmpty()) {
            throw Replies.notFound("no matching backup"
                    + (selector.getTarget().isEmpty()
                            ? " was found"
                            : " of " + selector.getTarget() + "; see `stackctl backup ls`"));
        }
        boolean explicit = !selector.getId().isEmpty() || selector.getCluster().contains("/");
        try {
            var chosen = SnapshotChoice.forCluster(state, candidates, explicit);
            return new SnapshotSelection(
                    state,
                    selector,
                    snapshots.stream()
                            .filter(chosen)
                            .sorted(BackupSnapshot.OLDEST_FIRST)
                            .toList(),
                    visible,
                    failures);
        } catch (RestoreRefusal refusal) {
            throw Refusals.refused(String.valueOf(refusal.getMessage()));
        }
    }
}
