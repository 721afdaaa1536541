package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Vxlan;
import io.stackctl.node.dataplane.ClientPathFile;
import io.stackctl.node.dataplane.NodeNetwork;
import io.stackctl.node.dataplane.dns.DnsServer;
import io.stackctl.node.dataplane.dns.DnsSettings;
import io.stackctl.node.dataplane.ingress.IngressProxy;
import io.stackctl.node.dataplane.ingress.IngressSettings;
import io.stackctl.node.dataplane.rules.Firewall;
import io.stackctl.node.docker.network.Bridge;
import io.stackctl.node.io.EventLoops;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.Transit;
import io.stackctl.view.TransitNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;

/**
 * A node whose kernel rejects some entries. Prints whether each update was applied. {@link TunnelsTest} runs it in its
 * own network namespace.
 */
final class NodeWithRefusedEntries {
    private static final int MTU = 1390;
    private static final NetworkId ENCRYPTED = new NetworkId("encrypted");
    private static final NetworkId PLAIN = new NetworkId("plain");

    /** An IPv4 tunnel cannot send to this address. */
    private static final String REFUSED = "2001:db8::1";

    private NodeWithRefusedEntries() {}

    public static void main(String[] arguments) throws IOException {
        HostProgram.find("ip")
                .orElseThrow()
                .runBatch(List.of(
                        "link add " + Tunnels.WIREGUARD + " alias another type bridge",
                        "link add " + Bridge.name(ENCRYPTED) + " type bridge",
                        "link add " + Bridge.name(PLAIN) + " type bridge"));
        var nodes = new TwoNodes(1, 2);
        var nodeState = nodes.nodeState(
                Map.of(),
                List.of(
                        nodes.network(ENCRYPTED, Vxlan.FIRST, MTU, true),
                        nodes.network(PLAIN, Vxlan.FIRST + 1, MTU, false)));
        var loops = EventLoops.start(1);
        var network = new NodeNetwork(
                new Tunnels(nodeState.node(), ""),
                Firewall.none(),
                new ClientPathFile(Path.of("not-asked")),
                new DnsServer(loops, DnsSettings.standard(Path.of("/etc/resolv.conf")), List::of),
                new IngressProxy(loops, IngressSettings.standard()),
                _ -> Optional.empty(),
                Executors.newSingleThreadScheduledExecutor());
        follow("without its encrypted network", network, nodeState);
        follow("a container that the kernel refuses", network, with(nodeState, REFUSED, TwoNodes.underlay(3)));
        follow("without that container", network, nodeState);
        var neighbors = HostProgram.find("ip").orElseThrow().list("neigh", "show", "nud", "permanent");
        System.out.println(
                "its neighbour entry is " + (neighbors.contains(TwoNodes.container(3) + " ") ? "left" : "gone"));
        follow("a node that the kernel refuses", network, with(nodeState, TwoNodes.underlay(2), REFUSED));
        follow("without that node", network, nodeState);
        System.exit(0);
    }

    /** Adds a third container on the host at address {@code container}, and a third node at address {@code node}. */
    private static DesiredNodeState with(DesiredNodeState nodeState, String container, String node) {
        var endpoints = new TreeMap<NetworkId, Table<Ipv4Address, String>>(nodeState.endpoints());
        endpoints.computeIfPresent(PLAIN, (_, known) -> known.with(TwoNodes.container(3), container));
        var paths = new TreeMap<>(nodeState.transit().orElseThrow().nodes());
        paths.put(TwoNodes.transit(3), node);
        var nodes = new TransitNodes(
                paths, Collections.emptySortedSet(), Immutable.emptyMap(), Collections.emptySortedSet());
        return new DesiredNodeState(
                nodeState.revision().next(),
                nodeState.node(),
                nodeState.tasks(),
                nodeState.networks(),
                nodeState.zones(),
                nodeState.frontends(),
                endpoints,
                Optional.of(new Transit(
                        TwoNodes.transit(1),
                        ClusterSettings.DATA_PATH_PORT,
                        Transit.USUAL_PREFIX,
                        nodes,
                        ClusterSettings.WIREGUARD_PORT)),
                nodeState.services());
    }

    private static void follow(String name, NodeNetwork network, DesiredNodeState nodeState) {
        try {
            network.apply(nodeState);
            System.out.println(name + ": follows");
        } catch (IOException failure) {
            System.out.println(name + ": does not follow");
        }
    }
}
