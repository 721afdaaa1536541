package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.standby.StandbyText;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.proto.MoveVolumeRequest;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out what is left to do of a move that lost its leader. */
record InterruptedMove(Publisher publisher, VolumeNodes nodes, ClientProgress client, MoveVolumeRequest request) {
    private static final Duration TIMEOUT = Limits.VOLUME_TRANSFER_LEASE.multipliedBy(2);

    /** Allows for the time that the request has waited in the cluster, and for the clock of another leader. */
    private static final Duration START_MARGIN = TIMEOUT.multipliedBy(2);

    /** Returns false if the volume must still be copied. */
    boolean finish() throws StatusException, InterruptedException {
        var deadline = Deadline.after(TIMEOUT);
        while (!request.getWaitOnly() && !canContinue(lookup())) {
            client.sleepOrTimeOut(
                    deadline,
                    "volume " + request.getName()
                            + " is still busy, or a node of the move is not ready; run the command again");
        }
        VolumeLookup lookup = lookup();
        requireNoLostWrites(lookup.state());
        NodeId target = newLocation(lookup).orElse(null);
        if (target == null && request.getWaitOnly()) {
            throw Refusals.refused(
                    "the move is not repeated, because volume " + request.getName()
                            + " may have been moved again since the connection was lost; see where it is with `stackctl volume ls`");
        }
        if (target == null) {
            return false;
        }
        client.reportCommitted(
                "Volume " + request.getName() + " is on node " + VolumeReasons.name(lookup.state(), target));
        if (!request.getDetach()) {
            var affected = new AffectedServices(publisher, client, target);
            affected.find(lookup.state(), LiveMove.group(lookup.state(), request.getName(), target), target);
            affected.awaitRunning();
        }
        return true;
    }

    /** The standby may have taken over instead of the move. A script must not go on to remove the old copy then. */
    private void requireNoLostWrites(ClusterState state) throws StatusException, InterruptedException {
        StandbyState.Failover failover = state.volumes()
                .get(request.getName())
                .flatMap(LocalVolume::standby)
                .flatMap(StandbyState::lastFailover)
                .filter(last -> !last.lossless() && last.at().isAfter(earliestStart(request, state.at())))
                .orElse(null);
        if (failover == null) {
            return;
        }
        // Otherwise the client adds that the services restart with a complete copy.
        client.reportCommitted("The standby of volume " + request.getName() + " has taken over");
        List<String> volumes = LiveMove.group(state, request.getName(), new NodeId(failover.to()));
        throw Refusals.refused(
                "the move was interrupted, and " + StandbyText.failover(state, request.getName(), failover) + "; "
                        + StandbyText.readOldCopy(state, volumes, new NodeId(failover.from())));
    }

    static Instant earliestStart(MoveVolumeRequest request, Instant now) {
        return now.minusMillis(request.getElapsedMillis()).minus(START_MARGIN);
    }

    private VolumeLookup lookup() {
        return new VolumeLookup(publisher.state(), nodes, request.getName());
    }

    private Optional<NodeId> newLocation(VolumeLookup lookup) throws StatusException {
        Set<NodeId> current = lookup.currentNodes();
        boolean mayStillBeOnSource = request.getFrom().isEmpty()
                ? current.size() > 1
                : current.contains(lookup.resolveNode(request.getFrom()));
        if (mayStillBeOnSource) {
            return Optional.empty();
        }
        if (!request.getTo().isEmpty()) {
            return Optional.of(lookup.resolveNode(request.getTo())).filter(current::contains);
        }
        return current.stream()
                .findFirst()
                .filter(_ -> current.size() == 1 && !request.getFrom().isEmpty());
    }

    private boolean canContinue(VolumeLookup lookup) throws StatusException {
        if (newLocation(lookup).isPresent()) {
            return true;
        }
        ClusterState state = lookup.state();
        return state.volumes()
                        .get(request.getName())
                        .filter(LocalVolume::hasTransferOrRestore)
                        .isEmpty()
                && isReady(state, lookup.require(request.getFrom(), "--from"))
                && (request.getTo().isEmpty() || isReady(state, lookup.resolveNode(request.getTo())));
    }

    private boolean isReady(ClusterState state, NodeId id) {
        return nodes.isConnected(id)
                && state.nodes()
                        .get(id)
                        .filter(node -> node.status().state() == Node.State.READY)
                        .isPresent();
    }
}
