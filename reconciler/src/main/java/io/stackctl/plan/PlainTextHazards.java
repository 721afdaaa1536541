package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkEncryption;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.PlainNetworks;
import io.stackctl.cluster.PublicAddresses;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the changes that would begin to send traffic between tasks across public addresses in plain text. */
public final class PlainTextHazards {
    private static final int MAX_LISTED = 5;

    private PlainTextHazards() {}

    /** The hazards of the networks that the changes create, and that cannot be encrypted. */
    public static List<Hazard> ofNewNetworks(ClusterState before, List<Change> changes, ClusterState after) {
        return changes.stream()
                .filter(Change.PutNetwork.class::isInstance)
                .map(change -> ((Change.PutNetwork) change).network())
                .filter(network -> !before.networks().contains(network.id()))
                .filter(network -> NetworkEncryption.followsDefault(network.spec())
                        && PublicAddresses.areCrossed(after)
                        && !NetworkEncryption.of(after, network))
                .map(network -> cannotEncrypt(after, network.name()))
                .toList();
    }

    private static Hazard cannotEncrypt(ClusterState state, String network) {
        String harm = "network " + network + " would carry plain text between public addresses, because ";
        var publisher = NetworkEncryption.portPublisher(state);
        if (publisher.isPresent()) {
            return new Hazard(
                    Hazard.Kind.EXPOSE,
                    network,
                    harm + "service " + publisher.get().name() + " publishes UDP port "
                            + state.settings().wireguardPort() + ", which WireGuard needs",
                    List.of("To encrypt it, choose another port:  stackctl swarm update --wireguard-port "
                            + freePort(state)));
        }
        List<String> nodes = NetworkEncryption.nodesWithoutWireguard(state).stream()
                .map(node -> node.description().hostname())
                .toList();
        return new Hazard(
                Hazard.Kind.EXPOSE,
                network,
                harm + (nodes.isEmpty() ? "no node has reported WireGuard" : "WireGuard is missing on " + list(nodes)),
                List.of(
                        "To encrypt it, install wireguard-tools on each node, which needs Linux 5.6 or newer. On Debian or Ubuntu, run:  sudo apt-get install wireguard-tools"));
    }

    private static int freePort(ClusterState state) {
        return IntStream.iterate(ClusterSettings.WIREGUARD_PORT, port -> port + 1)
                .filter(port -> port != state.settings().dataPathPort()
                        && DataPathCheck.ofPort(state, port).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    /**
     * The hazard of a join that first makes plain traffic cross public addresses. While a node is down there is none,
     * because the new node may replace it.
     *
     * @param joining the new node, with the address of its data path
     */
    public static List<Hazard> ofJoin(ClusterState before, Node joining) {
        if (PublicAddresses.areCrossed(before)
                || !PublicAddresses.areCrossed(before.with(new Change.PutNode(joining)))
                || before.nodes().values().anyMatch(node -> node.status().state() == Node.State.DOWN)) {
            return List.of();
        }
        List<String> networks = PlainNetworks.inUse(before).stream()
                .filter(network -> !network.exposed())
                .map(Network::name)
                .sorted()
                .toList();
        if (networks.isEmpty()) {
            return List.of();
        }
        String hostname = joining.description().hostname();
        return List.of(new Hazard(
                Hazard.Kind.EXPOSE,
                hostname,
                "with node " + hostname + ", " + (networks.size() == 1 ? "network " : "networks ") + list(networks)
                        + " would carry plain text between public addresses",
                List.of(
                        "To encrypt a network, make sure that every node has wireguard-tools, and first deploy it with a"
                                + " new name and with:  driver_opts: {encrypted: \"\"}",
                        "Or connect the nodes through a private network or a VPN")));
    }

    /** The token that accepts the plain text of this new network, or of the join of the node with this hostname. */
    public static String token(String name) {
        return new Hazard(Hazard.Kind.EXPOSE, name, "", List.of()).token();
    }

    private static String list(List<String> names) {
        int more = names.size() - MAX_LISTED;
        return more > 0
                ? String.join(", ", names.subList(0, MAX_LISTED)) + " and " + more + " more"
                : String.join(", ", names);
    }
}
