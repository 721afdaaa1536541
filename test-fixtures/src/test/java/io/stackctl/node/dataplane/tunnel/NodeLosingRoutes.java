package io.stackctl.node.dataplane.tunnel;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A node whose routing rules and routes are deleted. Prints whether they were restored. {@link TunnelsTest} runs it in
 * its own network namespace.
 */
final class NodeLosingRoutes {
    private NodeLosingRoutes() {}

    public static void main(String[] removals) throws IOException {
        var ip = HostProgram.find("ip").orElseThrow();
        var fdb = HostProgram.find("bridge").orElseThrow();
        var transit =
                new TwoNodes(1, 2).nodeState(Map.of(), List.of()).transit().orElseThrow();
        var device = new TransitDevice(ip, fdb);
        device.apply(transit, TunnelSource.ROUTED, "node-1", () -> 1450);
        var before = state(ip);
        for (var removal : removals) {
            ip.runBatch(removal.lines().toList());
            boolean missed = !device.isIntact(transit, "node-1", KernelEntries.read(ip, fdb));
            device.apply(transit, TunnelSource.ROUTED, "node-1", () -> 1450);
            boolean back = state(ip).equals(before) && device.isIntact(transit, "node-1", KernelEntries.read(ip, fdb));
            System.out.println(missed && back ? "back" : removal + " left " + state(ip));
        }
        device.remove();
        System.out.println(state(ip).contains("415") ? state(ip) : "removed");
    }

    private static String state(HostProgram ip) throws IOException {
        return ip.list("rule", "show") + ip.list("-4", "route", "show", "table", "all");
    }
}
