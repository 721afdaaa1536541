package io.stackctl.node.store;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/*
 * jraft reports success even when it took no snapshot, because it counts entries only after their whole batch has been
 * applied. It also takes one snapshot at a time, which may have started before the relevant entry. So this class checks
 * what was written, and retries until that is current.
 */
/** Takes a snapshot as soon as the CA state from which this manager issues its certificate changes. */
final class IssuerSnapshots {
    private final NodeId self;
    private final Consumer<Closure> snapshot;
    private Optional<IssuerState> wanted = Optional.empty();
    /** The contents of the last snapshot written. They count only after jraft confirms the snapshot. */
    private Optional<IssuerState> written = Optional.empty();

    private Optional<IssuerState> kept = Optional.empty();
    private boolean asking;

    /** {@code snapshot} takes a snapshot if the store is open. */
    IssuerSnapshots(NodeId self, Consumer<Closure> snapshot) {
        this.self = self;
        this.snapshot = snapshot;
    }

    /** Records the contents of the newest snapshot. */
    synchronized void loaded(ClusterState state) {
        written = IssuerState.of(state, self);
        kept = written;
    }

    /** Called after a snapshot of this state is written, before jraft commits it. */
    synchronized void written(ClusterState state) {
        written = IssuerState.of(state, self);
    }

    synchronized void applied(ClusterState state) {
        wanted = IssuerState.of(state, self);
        if (!asking && isMissing()) {
            asking = true;
            askSoon();
        }
    }

    private boolean isMissing() {
        return wanted.isPresent() && !wanted.equals(kept);
    }

    private void askSoon() {
        Thread.ofVirtual().name("next-snapshot").start(() -> {
            try {
                TimeUnit.NANOSECONDS.sleep(StoreLimits.RAFT_CHANGE_PAUSE.toNanos());
                snapshot.accept(this::answered);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private synchronized void answered(Status status) {
        if (status.isOk()) {
            kept = written;
        }
        asking = isMissing();
        if (asking) {
            askSoon();
        }
    }
}
