package io.stackctl.node.store;

import com.alipay.sofa.jraft.Node;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.store.transport.PeerChannels;
import io.stackctl.node.store.transport.RaftLimits;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/*
 * A leader change in a large cluster makes every node reconnect, so an unnecessary election costs more than a late one.
 * This runs on its own thread because jraft takes its node's lock to change the timeout.
 */
/** Adapts the election timeout to the number of nodes and to {@link ElectionBackoff}, and keeps the managers of a large cluster connected. */
final class LargeClusterTuning implements Runnable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /**
     * The election timeout grows by its initial value at each of these sizes, because larger states mean longer pauses.
     * Followers notice a lost leader within about two timeouts, which must stay well within the 20 s for which the CLI
     * retries a request.
     */
    private static final List<Integer> NODE_THRESHOLDS = List.of(100, 200, 500, 750, 1_000, 1_500, 2_000);

    /**
     * The election timeout is at most the shortest task lease divided by this number, so that no lease expires during a
     * leader change.
     */
    private static final int LEASE_DIVISOR = 8;

    private final Node node;
    private final Quorum quorum;
    private final PeerChannels channels;
    private final Supplier<ClusterState> state;
    private final LongSupplier term;

    LargeClusterTuning(
            Node node, Quorum quorum, PeerChannels channels, Supplier<ClusterState> state, LongSupplier term) {
        this.term = term;
        this.node = node;
        this.quorum = quorum;
        this.channels = channels;
        this.state = state;
    }

    @Override
    public void run() {
        var current = RaftLimits.ELECTION_TIMEOUT;
        var backoff = new ElectionBackoff(term.getAsLong(), System.nanoTime());
        try {
            while (true) {
                int factor = backoff.observe(term.getAsLong(), System.nanoTime());
                var desired = electionTimeout(state.get(), factor);
                if (!desired.equals(current)) {
                    // jraft keeps a candidate's initial timeout, and only this random delay gives the votes more time.
                    Duration delay =
                            Collections.min(List.of(desired, RaftLimits.ELECTION_TIMEOUT.multipliedBy(factor)));
                    node.getRaftOptions().setMaxElectionDelayMs((int) delay.toMillis());
                    node.resetElectionTimeoutMs((int) desired.toMillis());
                    current = desired;
                }
                if (!desired.equals(RaftLimits.ELECTION_TIMEOUT)) {
                    connectToVoters();
                }
                TimeUnit.NANOSECONDS.sleep(INTERVAL.toNanos());
            }
        } catch (InterruptedException _) {
            // The store is closing.
        }
    }

    static Duration electionTimeout(ClusterState state, int backoffFactor) {
        long sizeFactor = 1
                + NODE_THRESHOLDS.stream()
                        .filter(nodes -> state.nodes().size() >= nodes)
                        .count();
        long factor = Math.max(sizeFactor, backoffFactor);
        if (factor == 1) {
            return RaftLimits.ELECTION_TIMEOUT;
        }
        return state.specs()
                .values()
                .flatMap(spec -> spec.timings().lease().stream())
                .map(lease -> lease.time().dividedBy(LEASE_DIVISOR))
                .reduce(RaftLimits.ELECTION_TIMEOUT.multipliedBy(factor), BinaryOperator.minBy(Duration::compareTo));
    }

    /**
     * Keeps the connections to the other voters open. Otherwise followers would connect to each other only when an
     * election starts, competing with the TLS handshakes of all reconnecting nodes.
     */
    private void connectToVoters() {
        var self = Peer.of(node.getNodeId().getPeerId());
        for (var voter : quorum.voters()) {
            if (!voter.equals(self)) {
                channels.channelTo(voter.node()).ifPresent(channel -> channel.getState(true));
                channels.urgentChannelTo(voter.node()).ifPresent(channel -> channel.getState(true));
            }
        }
    }
}
