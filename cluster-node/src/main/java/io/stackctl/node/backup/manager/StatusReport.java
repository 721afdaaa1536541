package io.stackctl.node.backup.manager;

import io.stackctl.backup.BackupCoverage;
import io.stackctl.backup.BackupJob;
import io.stackctl.backup.BackupSchedule;
import io.stackctl.backup.BackupSources;
import io.stackctl.backup.CoverageGap;
import io.stackctl.backup.RepositoryDamage;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.trust.Principal;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.BackupCodec;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.DescribeBackupsReply;
import java.time.Instant;
import java.util.HashSet;
import java.util.TreeMap;

/** The rows of {@code backup status} that a caller may see. */
final class StatusReport {
    private StatusReport() {}

    static void addTo(DescribeBackupsReply.Builder reply, ClusterState state, Principal caller) {
        var sources = new BackupSources(state);
        // The scheduler stores the status of a new volume only at its next poll.
        ClusterState scheduled =
                state.with(BackupSchedule.updates(state, BackupJob.all(state, sources), Instant.now()));
        var hostnames = new TreeMap<String, String>();
        state.nodes().keys().forEach(node -> hostnames.put(node.value(), VolumeReasons.name(state, node)));
        var copies = new HashSet<String>();
        for (BackupStatus status : caller.visibleState(scheduled).backupStatuses()) {
            copies.add(status.subject().copy());
            if (status.subject().kind() == BackupStatus.Kind.CHECK) {
                reply.addChecks(BackupCodec.toMessage(status));
            } else {
                reply.addStatuses(BackupCodec.toMessage(RepositoryDamage.appliedTo(state, status)));
            }
        }
        hostnames.keySet().retainAll(copies);
        var coverage = reply.getCoverageBuilder().addAllHostnames(Pairs.toMessages(hostnames));
        for (CoverageGap gap : BackupCoverage.gaps(state, sources)) {
            if (caller.grant().covers(gap.stack())) {
                coverage.addGapsBuilder()
                        .setName(gap.name())
                        .setStack(gap.stack())
                        .addAllServices(gap.services())
                        .addAllNodes(gap.nodes().stream()
                                .map(node -> VolumeReasons.name(state, node))
                                .sorted()
                                .toList())
                        .setReason(gap.reason().code())
                        .setExplanation(gap.reason().explanation());
            }
        }
    }
}
