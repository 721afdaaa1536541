package io.stackctl.node.store;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Transaction;
import io.stackctl.node.store.transport.ElectionRule;
import io.stackctl.wire.UpgradeContract;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this manager from leading a majority that cannot read what it writes. Until the cluster has the minimum format,
 * only the votes of managers that are known to read that format count: they announce it, or their stored description
 * has it, which is all that 1.5.0 offers. This manager still follows and votes. A sole voter needs no votes.
 */
final class OlderManagers implements ElectionRule {
    private static final Logger LOG = LoggerFactory.getLogger(OlderManagers.class);

    /** The format in a node's description, and the revision on which the entry with that description is based. */
    private record Described(Revision basedOn, int format) {}

    private final Supplier<ClusterState> state;
    private final Map<NodeId, Described> inLog = new ConcurrentHashMap<>();
    private final AtomicReference<Optional<String>> ignoredPeer = new AtomicReference<>(Optional.empty());
    private volatile int logFormat;

    OlderManagers(Supplier<ClusterState> state) {
        this.state = state;
    }

    /**
     * Records what the log says. After a restart, the state lags behind the log until there is a leader.
     *
     * @param format the format of the last entry
     * @param newestFirst the log's transactions; read only if the format is below the minimum, and only back to the state
     */
    void logOpened(int format, Stream<Transaction> newestFirst) {
        logFormat = format;
        if (!hasMinimumFormat()) {
            newestFirst.takeWhile(entry -> isAheadOfState(entry.basedOn())).forEachOrdered(this::recordDescriptions);
        }
    }

    private void recordDescriptions(Transaction entry) {
        for (Change change : entry.changes().reversed()) {
            if (change instanceof Change.PutNode(var node)) {
                inLog.putIfAbsent(
                        node.id(),
                        new Described(entry.basedOn(), node.description().maxLogFormat()));
            }
        }
    }

    @Override
    public boolean acceptsSupport(String peer, int readsFormat) {
        if (readsFormat >= Feature.MINIMUM_FORMAT || needsNoAnnouncement(peer)) {
            return true;
        }
        if (ignoredPeer.getAndSet(Optional.of(peer)).isEmpty()) {
            LOG.warn("{}", explain(peer));
        }
        return false;
    }

    /** Explains what to do, if this manager has had to ignore a vote and still would. */
    Optional<String> problem() {
        return ignoredPeer.get().filter(peer -> !needsNoAnnouncement(peer)).map(OlderManagers::explain);
    }

    private static String explain(String peer) {
        return "this manager cannot become the leader with the vote of " + peer
                + ", which runs an earlier version. If the cluster has no leader, install this version on that manager. "
                + UpgradeContract.CLUSTER_TOO_OLD;
    }

    private boolean needsNoAnnouncement(String peer) {
        return hasMinimumFormat()
                || Peer.parse(peer).map(voter -> describedFormat(voter.node())).orElse(0) >= Feature.MINIMUM_FORMAT;
    }

    private int describedFormat(NodeId id) {
        Described logged = inLog.get(id);
        return logged != null && isAheadOfState(logged.basedOn())
                ? logged.format()
                : state.get()
                        .nodes()
                        .get(id)
                        .map(node -> node.description().maxLogFormat())
                        .orElse(0);
    }

    private boolean isAheadOfState(Revision basedOn) {
        return basedOn.compareTo(state.get().revision()) >= 0;
    }

    private boolean hasMinimumFormat() {
        return Math.max(logFormat, state.get().settings().format()) >= Feature.MINIMUM_FORMAT;
    }
}
