package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.NodeId;
import java.io.IOException;
import java.util.List;

/** Prints the MTU that a node with a VPN reports. {@link TunnelsTest} runs it in its own network namespace. */
final class VpnNode {
    private VpnNode() {}

    public static void main(String[] arguments) throws IOException {
        HostProgram.find("ip")
                .orElseThrow()
                .runBatch(List.of(
                        "link add wan type veth peer name vpn",
                        "link set wan mtu 1492 up",
                        "link set vpn mtu 1280 up",
                        "address add 198.51.100.10/24 dev wan",
                        "address add 100.64.0.10/24 dev vpn",
                        "route replace default via 198.51.100.1"));
        print("advertises its VPN address", "", "100.64.0.10", "198.51.100.20");
        print("joined over the VPN", "", "", "100.64.0.1");
        print("advertises a host name", "", "node.example", "100.64.0.1");
        print("advertises its public address", "", "198.51.100.10", "100.64.0.1");
        print("advertises loopback", "", "127.0.0.1");
        print("has a data path address", "198.51.100.10", "100.64.0.10");
    }

    private static void print(String situation, String dataPath, String... clusterHosts) {
        var tunnels = new Tunnels(new NodeId("node-1"), dataPath, () -> List.of(clusterHosts));
        System.out.println(situation + ": " + tunnels.describe().orElseThrow().mtu());
    }
}
