package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Vxlan;
import io.stackctl.node.docker.network.Bridge;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The data path of a node that cannot set up its encrypted network. Prints the errors and the resulting kernel state.
 * {@link TunnelsTest} runs it in its own network namespace.
 */
final class NodeWithoutWireguard {
    private static final int MTU = 1390;
    private static final int DEVICES = 12;

    /** The networks use the first two VXLAN IDs. */
    private static final int FREE = 2;

    /** Sorts first, so it is applied before the other network. */
    private static final NetworkId ENCRYPTED = new NetworkId("a-encrypted");

    private static final NetworkId PLAIN = new NetworkId("b-plain");

    private static final NodeId NODE = new NodeId("node-1");

    /** An interface that another daemon owns blocks WireGuard for this daemon, even if the kernel supports it. */
    private static final String FOREIGN = "link add vx-wireguard alias another type bridge";

    private NodeWithoutWireguard() {}

    /** Returns the command for a device that the kernel removes together with its underlying interface. */
    private static String dependent(int number) {
        return "link add vx-%012x alias %s type vxlan id %d dstport 4789 dev vx-wireguard"
                .formatted(number, NODE, Vxlan.FIRST + number);
    }

    public static void main(String[] arguments) throws IOException {
        var ip = HostProgram.find("ip").orElseThrow();
        ip.runBatch(List.of(
                FOREIGN,
                "link add " + Bridge.name(ENCRYPTED) + " type bridge",
                "link add " + Bridge.name(PLAIN) + " type bridge"));
        var nodes = new TwoNodes(1, 2);
        var nodeState = nodes.nodeState(
                Map.of(),
                List.of(
                        nodes.network(ENCRYPTED, Vxlan.FIRST, MTU, true),
                        nodes.network(PLAIN, Vxlan.FIRST + 1, MTU, false)));
        var tunnels = new Tunnels(NODE, "");
        attempt("kept", () -> tunnels.resume(nodeState));
        attempt("told", () -> tunnels.apply(nodeState));
        System.out.println(ip.run("", "neigh", "show", "nud", "permanent"));
        System.out.println(ip.run("", "address", "show", "dev", TransitDevice.NAME));

        var devices = new ArrayList<>(List.of("link set vx-wireguard alias " + NODE));
        for (int number = 0; number < DEVICES; number++) {
            devices.add(dependent(FREE + number));
        }
        ip.runBatch(devices);
        tunnels.removeAll();
        System.out.println("left: " + TunnelDevice.all(NODE));
    }

    private static void attempt(String name, FailureCollector.Step step) {
        try {
            step.run();
        } catch (IOException failure) {
            System.out.println(name + ": " + failure.getMessage());
        }
    }
}
