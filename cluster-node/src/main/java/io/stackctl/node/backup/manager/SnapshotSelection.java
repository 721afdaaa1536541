package io.stackctl.node.backup.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.backup.BackupSnapshot;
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
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The snapshots that match a selector and that the caller may see, oldest first.
 *
 * @param snapshots the matching snapshots, not yet filtered by the selector's target
 * @param failures why repositories could not be read
 */
record SnapshotSelection(BackupSelector selector, List<BackupSnapshot> snapshots, List<String> failures) {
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
        return new SnapshotSelection(
                selector,
                filter(selector, found).stream().filter(access::canSee).toList(),
                failures);
    }

    static List<BackupSnapshot> filter(BackupSelector selector, List<BackupSnapshot> snapshots) throws StatusException {
        try {
            var at = selector.hasAt() ? BackupCodec.time(selector.getAt()) : Instant.MAX;
            // Listings show whole seconds, so compare in whole seconds if the given time has no fraction. A time copied
            // from a listing then selects that backup.
            return snapshots.stream()
                    .filter(snapshot -> !snapshot.time()
                                    .truncatedTo(
                                            at.equals(at.truncatedTo(ChronoUnit.SECONDS))
                                                    ? ChronoUnit.SECONDS
                                                    : ChronoUnit.NANOS)
                                    .isAfter(at)
                            && (selector.getId().isEmpty()
                                    || snapshot.backupId().equals(selector.getId())
                                    || (selector.getId().length()
                                                    >= snapshot.shortId().length()
                                            && snapshot.id().startsWith(selector.getId())))
                            && snapshot.clusterId().startsWith(selector.getCluster())
                            && List.of("", snapshot.hostname(), snapshot.nodeId())
                                    .contains(selector.getNode()))
                    .sorted(BackupSnapshot.OLDEST_FIRST)
                    .toList();
        } catch (DecodeException invalid) {
            throw Status.INVALID_ARGUMENT.withDescription(invalid.getMessage()).asException();
        }
    }

    List<BackupSnapshot> ofTarget() {
        return snapshots.stream()
                .filter(snapshot -> selector.getTarget().isEmpty() || snapshot.matches(selector.getTarget()))
                .toList();
    }

    /**
     * Fails unless all repositories were read and the target's backups come from one cluster. Otherwise the newest
     * backup could be a new cluster's backup of an empty volume with the same name.
     */
    SnapshotSelection requireUnambiguous() throws StatusException {
        if (!failures.isEmpty()) {
            throw Refusals.refused(failures.getFirst()
                    + "; it may have a newer backup. To use another repository, name it with --repository");
        }
        var newest = new TreeMap<String, Instant>();
        ofTarget()
                .forEach(snapshot ->
                        newest.put(snapshot.clusterId(), snapshot.time().truncatedTo(ChronoUnit.SECONDS)));
        if (newest.isEmpty()) {
            throw Replies.notFound("no matching backup"
                    + (selector.getTarget().isEmpty()
                            ? " was found"
                            : " of " + selector.getTarget() + "; see `stackctl backup ls`"));
        }
        if (newest.size() > 1) {
            throw Refusals.refused("the backups are from several clusters; select one with --cluster: "
                    + newest.entrySet().stream()
                            .limit(10)
                            .map(entry -> entry.getKey() + " (until " + entry.getValue() + ")")
                            .collect(Collectors.joining(", ")));
        }
        return new SnapshotSelection(
                selector,
                snapshots.stream()
                        .filter(snapshot -> newest.containsKey(snapshot.clusterId()))
                        .toList(),
                failures);
    }
}
