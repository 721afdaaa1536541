package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.volume.manager.AbortCheck;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.node.volume.manager.VolumeNodes;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.proto.VolumeCommand;
import io.stackctl.wire.retry.Deadline;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;

/** Opens a repository from every node. A failure is only a warning, because the node may never have data to back up. */
record RepositoryReachability(VolumeNodes nodes, Restic.PreparedRepository repository, Operation operation) {
    void check() throws StatusException, InterruptedException {
        var failures = new ConcurrentSkipListMap<NodeId, String>();
        var deadline = Deadline.after(BackupLimits.NODE_CHECK_TIMEOUT);
        try (var threads = Executors.newFixedThreadPool(
                BackupLimits.MAX_NODE_CHECKS, Thread.ofVirtual().factory())) {
            for (NodeId node : operation.state().nodes().keys().toList()) {
                threads.execute(() -> failure(node, deadline).ifPresent(text -> failures.put(node, text)));
            }
        }
        operation.check();
        for (String failure : failures.values()) {
            operation.warn("the repository check failed, so backups on this node may fail too: " + failure);
        }
    }

    private Optional<String> failure(NodeId node, Deadline deadline) {
        String subject = "node " + VolumeReasons.name(operation.state(), node);
        AbortCheck inTime = () -> {
            operation.check();
            if (deadline.hasExpired()) {
                throw Refusals.refused(subject + " did not respond in time");
            }
        };
        try (var call =
                nodes.open(node, VolumeCommand.newBuilder().setCheckRepository(repository.forNodes()), inTime)) {
            return operation.awaitResult(call).getRepositoryId().equals(repository.id())
                    ? Optional.empty()
                    : Optional.of(subject + " has another repository at that location");
        } catch (StatusException failure) {
            return Optional.of(Operation.reason(failure));
        } catch (InterruptedException _) {
            return Optional.of(subject + " did not respond in time");
        }
    }
}
