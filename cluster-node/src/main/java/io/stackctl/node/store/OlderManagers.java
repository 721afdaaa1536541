package io.stackctl.node.store;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.node.store.transport.ElectionRule;
import io.stackctl.wire.UpgradeContract;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this manager from leading a majority that cannot read what it writes. Until the cluster has the minimum format,
 * only the votes of managers that announce that format count. This manager still follows and votes. A sole voter needs no votes.
 */
final class OlderManagers implements ElectionRule {
    private static final Logger LOG = LoggerFactory.getLogger(OlderManagers.class);

    private final Supplier<ClusterState> state;

    private final AtomicReference<Optional<String>> ignoredPeer = new AtomicReference<>(Optional.empty());
    private volatile int logFormat;

    OlderManagers(Supplier<ClusterState> state) {
        this.state = state;
    }

    /** Records the format of the log's last entry. After a restart, the state lags behind the log until there is a leader. */
    void logOpened(int format) {
        logFormat = format;
    }

    @Override
    public boolean acceptsSupport(String peer, int readsFormat) {
        if (readsFormat >= Feature.MINIMUM_FORMAT || hasMinimumFormat()) {
            return true;
        }
        if (ignoredPeer.getAndSet(Optional.of(peer)).isEmpty()) {
            LOG.warn("{}", explain(peer));
        }
        return false;
    }

    /** Explains what to do, if this manager has had to ignore a vote and still would. */
    Optional<String> problem() {
        return ignoredPeer.get().filter(_ -> !hasMinimumFormat()).map(OlderManagers::explain);
    }

    private static String explain(String peer) {
        return "this manager cannot become the leader with the vote of " + peer
                + ", which runs an earlier version. If the cluster has no leader, install this version on that manager. "
                + UpgradeContract.CLUSTER_TOO_OLD;
    }

    private boolean hasMinimumFormat() {
        return Math.max(logFormat, state.get().settings().format()) >= Feature.MINIMUM_FORMAT;
    }
}
