package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The wait for a node that is down only because its daemon is absent. While the host responds to the leader's probes, the
 * leader keeps the end of the wait in the node's {@code backBy}, so that the next leader waits too.
 */
public final class AbsentDaemons {
    /** A node can be marked down before it has been probed. A live host responds within this time. */
    public static final Duration FIRST_PROBE_TIME = Duration.ofSeconds(1);

    private AbsentDaemons() {}

    /** Whether a failover could give up writes that are on the node. */
    public static boolean hasWritesAtStake(ClusterState state, NodeId node) {
        return state.volumes().values().anyMatch(volume -> volume.standby().isPresent() && volume.isOn(node));
    }

    /** Whether the daemon has said that it would stop, and its node has not been marked down yet. */
    public static boolean hasAnnouncedStop(Node node) {
        return node.status().state() != Node.State.DOWN
                && node.status().backBy().isPresent();
    }

    /** The end of the wait; empty if the group's host does not respond, or if a failover would lose nothing. */
    public static Optional<Instant> awaitedUntil(ClusterState state, StandbyGroup group) {
        return group.source()
                .flatMap(state.nodes()::get)
                .filter(node -> node.status().state() == Node.State.DOWN)
                .flatMap(node -> node.status().backBy())
                .filter(_ -> !FinalCopies.hasEveryWrite(group.volumes()));
    }

    /** Whether the group waits longer than its policy says, for a reboot or for a daemon. */
    public static boolean delaysFailover(ClusterState state, StandbyGroup group) {
        return group.awaitsReboot() || awaitedUntil(state, group).isPresent();
    }
}
