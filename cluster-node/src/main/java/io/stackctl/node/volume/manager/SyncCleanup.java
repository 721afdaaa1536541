package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.session.AgentSession;
import io.stackctl.node.volume.manager.ReservationTable.Reservation;
import io.stackctl.standby.StandbyWork;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.wire.proto.SyncCommand;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the synced copies that the cluster no longer needs: former standbys, and what moves leave behind. */
final class SyncCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(SyncCleanup.class);

    private final Publisher publisher;
    private final ControlLoop loop;
    private final VolumeNodes nodes;
    private final SyncReservations reservations;
    private final Map<NodeId, Sweep> sweeps = new HashMap<>();
    private final Set<NodeId> requested = ConcurrentHashMap.newKeySet();

    /** A node is swept again when it reconnects, when its standbys change, and at {@code repeatAt}. */
    private record Sweep(AgentSession session, Set<String> retained, Deadline repeatAt) {}

    SyncCleanup(Publisher publisher, ControlLoop loop, VolumeNodes nodes, SyncReservations reservations) {
        this.publisher = publisher;
        this.loop = loop;
        this.nodes = nodes;
        this.reservations = reservations;
    }

    void request(NodeId node) {
        requested.add(node);
    }

    /** One thread at a time may call this. */
    void sweepDueNodes() throws InterruptedException {
        ClusterState state = publisher.state();
        if (state.volumes().isEmpty() && sweeps.isEmpty()) {
            return;
        }
        sweeps.keySet().removeIf(node -> !state.nodes().contains(node));
        boolean anyStandby =
                state.volumes().values().anyMatch(volume -> volume.standby().isPresent());
        for (NodeId node : state.nodes().keys().toList()) {
            Optional<AgentSession> session = nodes.currentSession(node);
            Set<String> retained = anyStandby ? StandbyWork.retainedOn(state, node) : Set.of();
            if (session.isPresent() && (requested.remove(node) || isDue(node, session.get(), retained))) {
                Duration interval =
                        retained.isEmpty() ? VolumeLimits.CLEANUP_INTERVAL : VolumeLimits.STANDBY_CHECK_INTERVAL;
                Duration delay = sweep(node, retained) ? interval : VolumeLimits.CLEANUP_RETRY_INTERVAL;
                sweeps.put(node, new Sweep(session.get(), retained, Deadline.after(delay)));
            }
        }
    }

    private boolean isDue(NodeId node, AgentSession session, Set<String> retained) {
        Sweep last = sweeps.get(node);
        return last == null
                || !last.session().equals(session)
                || !last.retained().equals(retained)
                || last.repeatAt().hasExpired();
    }

    /** Returns whether nothing remains to be deleted. */
    private boolean sweep(NodeId node, Set<String> retained) throws InterruptedException {
        var deadline = Deadline.after(VolumeLimits.LIST_TIMEOUT);
        AbortCheck inTime = () -> {
            if (deadline.hasExpired()) {
                throw Refusals.refused("the node did not respond in time");
            }
        };
        try {
            boolean complete = true;
            for (String name : nodes.run(node, SyncCommand.newBuilder().setList(true), inTime)) {
                complete &= retained.contains(name) || discard(node, name, inTime);
            }
            new StandbyPresence(publisher, loop, nodes).check(node, inTime);
            return complete;
        } catch (StatusException failure) {
            LOG.debug(
                    "cannot delete the unneeded volume copies of node {}: {}", node.value(), Refusals.reason(failure));
            return false;
        }
    }

    private boolean discard(NodeId node, String name, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        Optional<Reservation<SyncReservations.Claim>> reservation =
                isNeeded(node, name) ? Optional.empty() : reservations.tryReserveDiscard(name, node);
        if (reservation.isEmpty()) {
            return false;
        }
        try (var _ = reservation.get()) {
            // A deposed leader fails here, and a new one catches up.
            new ChangeVolumes(
                            "delete a synced copy of volume " + name,
                            (_, _) -> new VolumeOperations.Outcome.Accepted(List.of()))
                    .applyAndAwait(loop, publisher);
            if (isNeeded(node, name)) {
                return false;
            }
            var _ = nodes.run(node, SyncCommand.newBuilder().addVolumes(name).setDiscard(true), abortCheck);
            return true;
        }
    }

    /** A restored cluster may not know its newest standby, so a copy is also kept while it may be the only data. */
    private boolean isNeeded(NodeId node, String name) {
        ClusterState state = publisher.state();
        LocalVolume volume = state.volumes().get(name).orElseGet(() -> LocalVolume.named(name));
        boolean unreachable =
                !volume.nodes().isEmpty() && volume.nodes().stream().noneMatch(nodes::isConnected);
        return unreachable
                || !volume.restores().isEmpty()
                || StandbyWork.retainedOn(state, node).contains(name);
    }
}
