package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.wire.proto.MoveVolumeRequest;
import java.util.List;

/** The hazard of a move that cannot copy the data while the services run. */
final class MoveDowntime {
    private MoveDowntime() {}

    /** Like every hazard, it is not refused while a manager is older. {@code cause} says what prevents the live copy. */
    static void requireAccepted(ClusterState state, MoveVolumeRequest request, NodeId to, String cause)
            throws StatusException {
        var hazard = new Hazard(
                Hazard.Kind.DOWNTIME,
                request.getName(),
                "the services of volume " + request.getName() + " would be stopped for the whole copy: " + cause,
                List.of());
        List<Hazard> unaccepted = new Consent(request.getAcceptList(), "").unaccepted(List.of(hazard));
        if (unaccepted.isEmpty()) {
            return;
        }
        // The message is for a drain, which has no --accept.
        String options = (request.getFrom().isEmpty() ? "" : "--from " + request.getFrom() + " ")
                + HazardText.options(unaccepted);
        String message = hazard.harm() + ". If this is intended, stop them first, or run `stackctl volume move "
                + request.getName() + " " + VolumeRemedies.nodeArgument(state, to) + "` with " + options;
        throw Replies.refused(new RequestError(RequestError.Kind.HAZARD, message, List.of(), List.of(), unaccepted));
    }
}
