package io.stackctl.node.store;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import io.stackctl.cluster.ClusterState;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the state machine to the Raft node. */
final class RaftNodeAdapter implements ClusterStateMachine.Raft {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNodeAdapter.class);

    private final RaftDirectory directory;
    private final Node node;
    private final Peer self;
    private final Consumer<Closure> snapshot;
    private final IssuerSnapshots issuerSnapshots;

    /** {@code snapshot} takes a snapshot if the store is open. */
    RaftNodeAdapter(RaftDirectory directory, Node node, Peer self, Consumer<Closure> snapshot) {
        this.directory = directory;
        this.node = node;
        this.self = self;
        this.snapshot = snapshot;
        this.issuerSnapshots = new IssuerSnapshots(self.node(), snapshot);
    }

    /** Requests a snapshot. Once it is taken, the log is truncated up to the previous snapshot. */
    @Override
    public void takeSnapshot() {
        snapshot.accept(status -> {
            if (!status.isOk()) {
                LOG.info("snapshot was not taken: {}", status.getErrorMsg());
            }
        });
    }

    @Override
    public void snapshotLoaded(ClusterState state) {
        issuerSnapshots.loaded(state);
    }

    @Override
    public void snapshotWritten(ClusterState state) {
        issuerSnapshots.written(state);
    }

    @Override
    public void applied(ClusterState state) {
        issuerSnapshots.applied(state);
    }

    /**
     * Marks the directory as opened once this manager is a voter, so that every later start fails if its Raft data is
     * missing.
     */
    @Override
    public void votersChanged(List<Peer> voters) throws StoreException {
        if (voters.contains(self)) {
            directory.markOpened();
        }
    }

    /**
     * During shutdown, jraft still requests snapshots that were already due, but no longer reports its applied index.
     */
    @Override
    public OptionalLong lastApplied() {
        try {
            return OptionalLong.of(node.getLastAppliedLogIndex());
        } catch (IllegalStateException closing) {
            return OptionalLong.empty();
        }
    }

    @Override
    public void leaderStopped() {
        new NodeInternals(node).endUnlimitedLease();
    }
}
