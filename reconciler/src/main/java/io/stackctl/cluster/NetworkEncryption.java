package io.stackctl.cluster;

import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.PortSpec;
import java.util.List;
import java.util.Optional;

/**
 * Decides which networks are encrypted. The decision is stored in a network's {@link Vxlan} and never in its spec, so
 * the network matches its file whatever was decided.
 */
public final class NetworkEncryption {
    private NetworkEncryption() {}

    /** Whether the network is encrypted, or will be once it has its VXLAN. */
    public static boolean of(ClusterState state, Network network) {
        return network.vxlan().map(Vxlan::encrypted).orElseGet(() -> ofNew(state, network.spec()));
    }

    /** Whether a network that is created now is encrypted. */
    public static boolean ofNew(ClusterState state, NetworkSpec spec) {
        if (isRequested(spec)) {
            return true;
        }
        return followsDefault(spec)
                && PublicAddresses.areUsed(state)
                && state.nodes().values().anyMatch(Node::encrypts)
                && nodesWithoutWireguard(state).isEmpty()
                && portPublisher(state).isEmpty();
    }

    /** Whether the spec asks for encryption. */
    public static boolean isRequested(NetworkSpec spec) {
        return spec.encrypted() && !spec.declinesEncryption();
    }

    /** Whether the cluster decides. The ingress network carries only the traffic of clients. */
    public static boolean followsDefault(NetworkSpec spec) {
        return spec.spansNodes() && !spec.encrypted() && !spec.name().equals(NetworkSpec.INGRESS);
    }

    /** The nodes that an encrypted network would exclude. One that is down does not count, as it may never return. */
    public static List<Node> nodesWithoutWireguard(ClusterState state) {
        return state.nodes()
                .values()
                .filter(node -> node.status().state() != Node.State.DOWN)
                .filter(node -> node.description().dataPath().isPresent() && !node.encrypts())
                .toList();
    }

    /** The service that publishes the port that WireGuard needs. */
    public static Optional<Service> portPublisher(ClusterState state) {
        Optional<Integer> needed = Optional.of(state.settings().wireguardPort());
        return state.services()
                .values()
                .filter(service -> !service.removing())
                .filter(service -> service.ports().stream()
                        .anyMatch(port -> port.protocol() == PortSpec.Protocol.UDP
                                && port.published().equals(needed)))
                .findFirst();
    }
}
