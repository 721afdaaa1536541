package io.stackctl.node.control.leader;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.limits.DisasterRecoveryLimits;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.Quorum;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Determines which managers currently take part in the quorum, from their recent responses to the Raft leader. Node
 * status is not enough: a daemon can be stopped for a minute, for an upgrade, before its node is marked down.
 */
public final class ReachableManagers {
    /** Longer than the interval at which clients such as Traefik poll by default. */
    private static final Duration SILENCE_MEMORY = Duration.ofSeconds(30);

    private final Supplier<List<Peer>> responsiveVoters;
    private final Duration silenceMemory;
    private volatile Silence lastSilence = new Silence(List.of(), Deadline.expired());

    private record Silence(List<NodeId> managers, Deadline forgetAt) {
        boolean includes(NodeId manager) {
            return managers.contains(manager) && !forgetAt.hasExpired();
        }
    }

    /**
     * Creates the check.
     *
     * @param quorum empty until the store is open, and for a store that is not replicated
     */
    public ReachableManagers(Supplier<Optional<Quorum>> quorum) {
        this(() -> quorum.get().map(Quorum::responsiveVoters).orElse(List.of()), SILENCE_MEMORY);
    }

    ReachableManagers(Supplier<List<Peer>> responsiveVoters, Duration silenceMemory) {
        this.responsiveVoters = responsiveVoters;
        this.silenceMemory = silenceMemory;
    }

    /**
     * Returns the reachable managers. Polls briefly until {@code enough} is satisfied, because a single response may be
     * late. On a follower, returns the nodes that the cluster state marks as ready.
     */
    public SortedSet<NodeId> poll(ClusterState state, Predicate<SortedSet<NodeId>> enough) throws InterruptedException {
        var deadline = Deadline.after(DisasterRecoveryLimits.MANAGER_TIMEOUT);
        while (true) {
            var responded = responsiveVoters.get();
            if (responded.isEmpty()) {
                return readyNodes(state);
            }
            var reachable = currentVoters(responded, state);
            if (enough.test(reachable) || deadline.hasExpired()) {
                return reachable;
            }
            TimeUnit.NANOSECONDS.sleep(PollIntervals.LEADER_WAIT.toNanos());
        }
    }

    /**
     * Excludes managers that respond as an earlier incarnation, that is, under a previous membership in the Raft group.
     * A manager that was demoted and promoted again counts only once it votes with its new log; until then, losing
     * another manager could break the quorum.
     */
    static SortedSet<NodeId> currentVoters(List<Peer> responsive, ClusterState state) {
        return new TreeSet<>(responsive.stream()
                .filter(peer -> state.nodes()
                        .get(peer.node())
                        .map(node -> node.incarnation() <= peer.incarnation())
                        .orElse(true))
                .map(Peer::node)
                .toList());
    }

    /**
     * Returns the managers in the cluster state that are not responding. It does not wait again for those that the
     * previous call found silent, because Traefik inspects a node for each task before it publishes any route.
     */
    public List<NodeId> unreachable(ClusterState state) throws InterruptedException {
        var managers = state.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER)
                .map(Node::id)
                .toList();
        Silence known = lastSilence;
        List<NodeId> awaited =
                managers.stream().filter(manager -> !known.includes(manager)).toList();
        var reachable = poll(state, found -> found.containsAll(awaited));
        List<NodeId> silent = managers.stream()
                .filter(manager -> !reachable.contains(manager))
                .toList();
        lastSilence = new Silence(silent, Deadline.after(silenceMemory));
        return silent;
    }

    private static SortedSet<NodeId> readyNodes(ClusterState state) {
        return new TreeSet<>(state.nodes()
                .values()
                .filter(node -> node.status().state() == Node.State.READY)
                .map(Node::id)
                .toList());
    }
}
