package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Vxlan;
import io.stackctl.fixtures.Await;
import io.stackctl.node.docker.network.Bridge;
import io.stackctl.view.DesiredNodeState;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Sets up the data path of one of two nodes with an encrypted network, as the daemon does. {@link EncryptedTunnelTest}
 * runs it twice in an emulated machine, each in its own network namespace. The nodes exchange public keys through files
 * instead of managers. The bridge, which the engine normally creates, has a container's address.
 *
 * <p>Arguments: this node's number, the other node's number, and the containers' MTU.
 */
final class EncryptedNode {
    private static final NetworkId NETWORK = new NetworkId("encrypted");
    private static final Path KEYS = Path.of("/run");
    private static final Path WG = Path.of("/usr/bin/wg");
    /** An emulated CPU is slow. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private EncryptedNode() {}

    public static void main(String[] arguments) throws IOException {
        int own = Integer.parseInt(arguments[0]);
        int other = Integer.parseInt(arguments[1]);
        int mtu = Integer.parseInt(arguments[2]);
        var tunnels = new Tunnels(new NodeId("node-" + own), "");
        var file = KEYS.resolve("key-" + own);
        // A restarted daemon applies its saved state before it describes itself.
        boolean first = !Files.exists(file);
        if (first) {
            var key = tunnels.describe().orElseThrow().wireguardKey();
            if (key.isEmpty()) {
                throw new IllegalStateException("this kernel has no WireGuard");
            }
            Files.writeString(KEYS.resolve("new-" + own), key);
            Files.move(KEYS.resolve("new-" + own), file, StandardCopyOption.ATOMIC_MOVE);
        }
        Await.until("the other node's key", LIMIT, () -> Files.exists(KEYS.resolve("key-" + other)));
        var key = Files.readString(file);
        var nodes = new TwoNodes(own, other);
        var keys = Map.of(
                TwoNodes.transit(own), key, TwoNodes.transit(other), Files.readString(KEYS.resolve("key-" + other)));

        var bridge = Bridge.name(NETWORK);
        if (!Files.exists(Path.of("/sys/class/net", bridge))) {
            HostProgram.find("ip")
                    .orElseThrow()
                    .runBatch(List.of(
                            "link add %s address %s mtu %d type bridge"
                                    .formatted(bridge, HardwareAddress.of(TwoNodes.container(own)), mtu),
                            "address add " + TwoNodes.container(own) + "/24 dev " + bridge,
                            "link set " + bridge + " up"));
        }
        var nodeState = nodes.nodeState(keys, List.of(nodes.network(NETWORK, Vxlan.FIRST, mtu, true)));
        if (first) {
            followWhileThePortIsTaken(tunnels, nodeState);
        }
        tunnels.apply(nodeState);
        if (!first) {
            followWhilePeersAreRefused(
                    tunnels,
                    nodes.nodeState(Map.of(), List.copyOf(nodeState.networks().values())));
            tunnels.apply(nodeState);
            if (tunnels.isStale()) {
                throw new IllegalStateException("the peers were accepted, but the node is out of sync");
            }
        }
        System.out.println("node " + own + " follows with key " + key + ", the other answers: "
                + tunnels.respondsEncrypted(TwoNodes.transit(other))
                        .map(Object::toString)
                        .orElse("unknown"));
    }

    private static void followWhilePeersAreRefused(Tunnels tunnels, DesiredNodeState otherPeers) throws IOException {
        var away = Files.move(WG, KEYS.resolve("wg"));
        try {
            tunnels.apply(otherPeers);
        } catch (IOException refused) {
            System.out.println("without wg: " + refused.getMessage());
        }
        Files.move(away, WG);
        if (!tunnels.isStale()) {
            throw new IllegalStateException("the peers were rejected, but the node reports that it is in sync");
        }
    }

    private static void followWhileThePortIsTaken(Tunnels tunnels, DesiredNodeState nodeState) throws SocketException {
        try (var _ = new DatagramSocket(ClusterSettings.WIREGUARD_PORT)) {
            tunnels.apply(nodeState);
            throw new IllegalStateException("the port was in use, but no error was reported");
        } catch (SocketException unexpected) {
            throw unexpected;
        } catch (IOException output) {
            if (!String.valueOf(output.getMessage()).startsWith("cannot bind UDP port 4788")) {
                throw new IllegalStateException("unexpected error for a port that is in use", output);
            }
        }
    }
}
