package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.plan.HostDataHazards;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.wire.proto.MoveVolumeRequest;
import java.util.List;

/** Refuses the hazards of a move that the request has not accepted. */
final class MoveHazards {
    private MoveHazards() {}

    /** {@code cause} says what prevents the copy while the services run. */
    static void requireDowntimeAccepted(ClusterState state, MoveVolumeRequest request, NodeId to, String cause)
            throws StatusException {
        var hazard = new Hazard(
                Hazard.Kind.DOWNTIME,
                request.getName(),
                "the services of volume " + request.getName() + " would be stopped for the whole copy: " + cause,
                List.of());
        require(state, request, to, List.of(hazard), "stop them first, or run");
    }

    static void requireHostDataAccepted(
            ClusterState state, MoveVolumeRequest request, List<String> volumes, NodeId from, NodeId to)
            throws StatusException {
        require(state, request, to, HostDataHazards.ofMove(state, volumes, from), "run");
    }

    private static void require(
            ClusterState state, MoveVolumeRequest request, NodeId to, List<Hazard> hazards, String advice)
            throws StatusException {
        List<Hazard> unaccepted = new Consent(request.getAcceptList(), "").unaccepted(hazards);
        if (unaccepted.isEmpty()) {
            return;
        }
        // The message is for a drain, which has no --accept.
        String options = (request.getFrom().isEmpty() ? "" : "--from " + request.getFrom() + " ")
                + HazardText.options(unaccepted);
        String message = unaccepted.getFirst().harm() + ". If this is intended, " + advice + " `stackctl volume move "
                + request.getName() + " " + VolumeRemedies.nodeArgument(state, to) + "` with " + options;
        throw Replies.refused(new RequestError(RequestError.Kind.HAZARD, message, List.of(), List.of(), unaccepted));
    }
}
