package io.stackctl.node.dataplane.tunnel;

import io.stackctl.spec.Ipv4Address;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A snapshot of the kernel's neighbor and forwarding entries on all interfaces. Reading it takes two short-lived
 * processes, however many interfaces there are.
 */
final class KernelEntries {
    /** Matches a line such as {@code 10.0.0.3 dev vx-1 lladdr 02:42:0a:00:00:03 PERMANENT}. */
    private static final Pattern NEIGHBOR = Pattern.compile("(?m)^(\\S+) dev (\\S+) lladdr (\\S+) ");

    /**
     * Matches a line such as {@code 02:42:0a:00:00:03 dev vx-1 dst 192.0.2.2 self permanent}, which may have {@code via
     * INTERFACE} before {@code self}, or {@code 02:42:0a:00:00:03 dev vx-1 master br-1 static}.
     */
    private static final Pattern FORWARD = Pattern.compile("(?m)^(\\S+) dev (\\S+) (dst \\S+(?: via \\S+)?|master) ");

    static final KernelEntries NONE = new KernelEntries();

    private final Set<String> keys = new HashSet<>();

    private KernelEntries() {}

    static KernelEntries read(HostProgram ip, HostProgram fdb) throws IOException {
        var entries = new KernelEntries();
        entries.add(NEIGHBOR, ip.run("", "neigh", "show", "nud", "permanent"));
        entries.add(FORWARD, fdb.run("", "fdb", "show"));
        return entries;
    }

    private void add(Pattern pattern, String output) {
        var lines = pattern.matcher(output);
        while (lines.find()) {
            keys.add(lines.group(2) + " " + lines.group(1) + " " + lines.group(3));
        }
    }

    /** Whether the device resolves {@code address} to the MAC address derived from {@code ipv4}. */
    boolean hasNeighbor(String device, String address, Ipv4Address ipv4) {
        return keys.contains(device + " " + address + " " + HardwareAddress.of(ipv4));
    }

    /**
     * Whether the device forwards packets for the address's MAC address to the node ({@code ADDRESS} or {@code ADDRESS
     * via INTERFACE}) and, if the device is a bridge port, the bridge forwards them to the device.
     */
    boolean hasForwarding(String device, Ipv4Address address, String node, boolean bridged) {
        var mac = HardwareAddress.of(address);
        return keys.contains(device + " " + mac + " dst " + node)
                && (!bridged || keys.contains(device + " " + mac + " master"));
    }
}
