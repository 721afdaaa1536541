package io.stackctl.cli.client.state;

import io.stackctl.wire.proto.EncryptedPathMessage;
import io.stackctl.wire.proto.ProbeNodesReply;
import java.util.List;

/**
 * The results of testing the network paths between nodes.
 *
 * @param members the nodes by ID, each with the reason why it could not take part; the reason is empty if it did
 * @param port the UDP port on which every node receives container traffic
 * @param wireguardPort the UDP port for the traffic of encrypted networks
 */
public record NetworkPaths(List<Member> members, List<NetworkPath> paths, int port, int wireguardPort) {
    /** A node that was asked to take part. */
    public record Member(String node, String problem) {}

    /**
     * The network path from one node to another, by node ID.
     *
     * @param daemonProblem why the target's daemon was unreachable; empty if it was reached or need not be reachable
     * @param tunnelTested whether the path for container traffic was tested
     * @param packetsArrive whether packets arrive at the target
     * @param responded whether responses to small packets come back
     * @param mtu the interface's MTU; {@code largestPacket} is the largest packet that got a response
     * @param streamProblem how a TCP connection failed; empty if data passed in both directions
     * @param encryptedUnreachable whether the nodes share encrypted networks and the target does not respond to encrypted traffic
     */
    public record NetworkPath(
            String from,
            String to,
            String daemonProblem,
            boolean tunnelTested,
            boolean packetsArrive,
            boolean responded,
            int mtu,
            int largestPacket,
            String streamProblem,
            boolean encryptedUnreachable) {}

    public static NetworkPaths of(ProbeNodesReply reply) {
        return new NetworkPaths(
                reply.getNodesList().stream()
                        .map(node -> new Member(node.getNodeId(), node.getProblem()))
                        .toList(),
                reply.getPathsList().stream()
                        .map(path -> new NetworkPath(
                                path.getFrom(),
                                path.getTo(),
                                path.getDaemonProblem(),
                                path.getTunnel(),
                                path.getArrives(),
                                path.getDatagrams(),
                                path.getMtu(),
                                path.getPasses(),
                                path.getStreamProblem(),
                                path.getEncrypted() == EncryptedPathMessage.ENCRYPTED_PATH_SILENT))
                        .toList(),
                reply.getPort(),
                reply.getWireguardPort());
    }
}
