package io.stackctl.node.store;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/*
 * jraft reports success even when it took no snapshot, because it counts entries only after their whole batch has been
 * applied. It also takes one snapshot at a time, which may have started before the relevant entry. So this class checks
 * what was written, and retries until a snapshot has the current CA state.
 */
/** Takes a snapshot as soon as the CA state from which this manager issues its certificate changes. */
final class IssuerSnapshots {
    private final NodeId self;
    private final Consumer<Closure> snapshot;
    private Optional<IssuerState> desired = Optional.empty();
    /**
     * The CA state in the last snapshot written. It becomes {@link #committed} only after jraft confirms the snapshot.
     */
    private Optional<IssuerState> written = Optional.empty();

    private Optional<IssuerState> committed = Optional.empty();
    private boolean requesting;

    /** {@code snapshot} takes a snapshot if the store is open. */
    IssuerSnapshots(NodeId self, Consumer<Closure> snapshot) {
        this.self = self;
        this.snapshot = snapshot;
    }

    /** Records the CA state of a snapshot that was just loaded. */
    synchronized void loaded(ClusterState state) {
        written = IssuerState.of(state, self);
        committed = written;
    }

    /** Called after a snapshot of this state is written, before jraft commits it. */
    synchronized void written(ClusterState state) {
        written = IssuerState.of(state, self);
    }

    synchronized void applied(ClusterState state) {
        desired = IssuerState.of(state, self);
        if (!requesting && needsSnapshot()) {
            requesting = true;
            requestSoon();
        }
    }

    private boolean needsSnapshot() {
        return desired.isPresent() && !desired.equals(committed);
    }

    private void requestSoon() {
        Thread.ofVirtual().name("next-snapshot").start(() -> {
            try {
                TimeUnit.NANOSECONDS.sleep(StoreLimits.RAFT_RETRY_INTERVAL.toNanos());
                snapshot.accept(this::onSnapshotDone);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private synchronized void onSnapshotDone(Status status) {
        if (status.isOk()) {
            committed = written;
        }
        requesting = needsSnapshot();
        if (requesting) {
            requestSoon();
        }
    }

    /**
     * The CA state from which a manager issues its own certificate. It must be in a snapshot: the log is applied only once
     * there is a leader, and managers whose certificates all expired while they were down cannot communicate until they
     * have new ones.
     *
     * @param root the root certificate under which certificates are issued
     * @param signsLocally whether the cluster signs certificates itself
     */
    private record IssuerState(String root, boolean signsLocally) {
        /** Returns empty if the node is not a manager in this state, because there is then nothing to save. */
        static Optional<IssuerState> of(ClusterState state, NodeId self) {
            return state.nodes()
                    .get(self)
                    .filter(node -> node.role() == Node.Role.MANAGER)
                    .flatMap(_ -> state.trust())
                    .map(trust -> new IssuerState(
                            trust.issuingRoot(), issuingKey(trust).isPresent()));
        }

        private static Optional<?> issuingKey(Trust trust) {
            return trust.rotation().isPresent() ? trust.rotation().get().rootKey() : trust.rootKey();
        }
    }
}
