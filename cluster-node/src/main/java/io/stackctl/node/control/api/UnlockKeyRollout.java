package io.stackctl.node.control.api;

import io.grpc.StatusRuntimeException;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.Quorum;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DiagnoseRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the reachable managers apply a changed unlock key to their disks before a client learns of the change. */
public final class UnlockKeyRollout {
    private static final Logger LOG = LoggerFactory.getLogger(UnlockKeyRollout.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Peers peers;
    private volatile Disk disk = () -> {};

    /** This manager's disk. */
    public interface Disk {
        void applyCurrentKey() throws InterruptedException;
    }

    public UnlockKeyRollout(Peers peers) {
        this.peers = peers;
    }

    public void attach(Disk own) {
        disk = own;
    }

    void applyLocally() throws InterruptedException {
        disk.applyCurrentKey();
    }

    void applyEverywhere() throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Peer voter : peers.quorum().get().map(Quorum::voters).orElse(List.of())) {
                if (!voter.equals(peers.self())) {
                    threads.execute(() -> applyOn(voter.node()));
                }
            }
            applyLocally();
        }
    }

    private void applyOn(NodeId manager) {
        try {
            peers.channels()
                    .channelTo(manager)
                    .ifPresent(channel -> ControlGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                            .diagnose(DiagnoseRequest.newBuilder()
                                    .setApplyUnlockKey(true)
                                    .build()));
        } catch (StatusRuntimeException failure) {
            LOG.warn("manager {} may still need the previous unlock key: {}", manager, failure.getMessage());
        }
    }
}
