package io.stackctl.cli.client.state;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.ViolationCodec;
import io.stackctl.wire.proto.DiagnoseReply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One manager's view of the other managers.
 *
 * @param node the manager's node ID
 * @param now the time on its clock
 * @param revision the revision of its copy of the cluster state
 * @param safeMode whether its daemon runs in safe mode
 * @param violations the settings of running services that the deploy role is currently not allowed to use
 */
public record Diagnosis(
        String node, Instant now, long revision, List<Peer> peers, boolean safeMode, List<Advice> violations) {

    public Diagnosis {
        peers = List.copyOf(peers);
        violations = List.copyOf(violations);
    }

    /**
     * The result of querying another manager.
     *
     * @param problem why it did not respond; empty if it did
     * @param denied whether it was reached but denied the call
     * @param requestedAt the time of the request; this and {@code respondedAt} use the querying manager's clock
     */
    public record Peer(
            String node,
            String problem,
            boolean denied,
            Instant requestedAt,
            Instant respondedAt,
            Optional<Diagnosis> reply) {}

    public static Diagnosis of(DiagnoseReply reply) throws DecodeException {
        var peers = new ArrayList<Peer>();
        for (var peer : reply.getOthersList()) {
            peers.add(new Peer(
                    peer.getNodeId(),
                    peer.getProblem(),
                    peer.getDenied(),
                    instant(peer.getRequestedAt()),
                    instant(peer.getRespondedAt()),
                    peer.hasReply() ? Optional.of(of(peer.getReply())) : Optional.empty()));
        }

        return new Diagnosis(
                reply.getNodeId(),
                instant(reply.getNow()),
                reply.getRevision(),
                peers,
                reply.getSafeMode(),
                ViolationCodec.read(reply));
    }

    private static Instant instant(long nanos) {
        return Instant.EPOCH.plusNanos(nanos);
    }
}
