package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Vxlan;
import io.stackctl.node.docker.network.Bridge;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Prints the source of a node's tunnels while its addresses change. {@link TunnelsTest} runs it in its own network
 * namespace, which no packet can leave.
 */
final class NodeWithSeveralAddresses {
    private static final NetworkId NETWORK = new NetworkId("plain");
    private static final String OWN = TwoNodes.underlay(1);

    private NodeWithSeveralAddresses() {}

    public static void main(String[] arguments) throws IOException {
        var ip = HostProgram.find("ip").orElseThrow();
        ip.runBatch(List.of(
                "link add " + Bridge.name(NETWORK) + " type bridge",
                "link add wan up type veth peer name other",
                "link set other up",
                "address add 172.31.0.9/24 dev wan"));
        var nodes = new TwoNodes(1, 2);
        var nodeState = nodes.nodeState(Map.of(), List.of(nodes.network(NETWORK, Vxlan.FIRST, 1450, false)));
        var tunnels = new Tunnels(nodeState.node(), "");

        tunnels.apply(nodeState);
        print(ip, "behind NAT");

        ip.runBatch(List.of("address add " + OWN + "/24 dev wan"));
        tunnels.restore();
        print(ip, "a secondary address");

        var before = indexes(ip);
        tunnels = new Tunnels(nodeState.node(), "");
        tunnels.resume(nodeState);
        tunnels.restore();
        System.out.println("a restart of the daemon: " + (indexes(ip).equals(before) ? "kept" : "recreated"));

        ip.runBatch(List.of(
                "address del " + OWN + "/24 dev wan",
                "address del 172.31.0.9/24 dev wan",
                "address add " + OWN + "/24 dev wan"));
        tunnels.restore();
        print(ip, "the only address");

        ip.runBatch(List.of("address add 11.0.0.1/32 dev wan", "route replace default via 172.31.0.254"));
        boolean routed = Underlay.source("11.0.0.1", List.of("11.0.0.2")).equals(TunnelSource.ROUTED);
        System.out.println("an alias of the router's public address: " + (routed ? "routed" : "fixed"));
    }

    private static List<String> indexes(HostProgram ip) throws IOException {
        return ip.run("", "-o", "link", "show", "type", "vxlan")
                .lines()
                .map(line -> line.substring(0, line.indexOf(':')))
                .toList();
    }

    private static void print(HostProgram ip, String situation) throws IOException {
        long fixed = ip.run("", "-d", "link", "show", "type", "vxlan")
                .lines()
                .filter(line -> line.contains(" local " + OWN + " "))
                .count();
        boolean forwards = ip.list("neigh", "show", "nud", "permanent").contains(TwoNodes.container(2) + " ");
        System.out.println(situation + ": " + fixed + " fixed" + (forwards ? "" : ", without entries"));
    }
}
