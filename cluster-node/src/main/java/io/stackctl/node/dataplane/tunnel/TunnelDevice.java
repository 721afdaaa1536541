package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Table;
import io.stackctl.node.docker.network.Bridge;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.Tunnel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The VXLAN device of one network on this node, attached to the network's bridge. It answers neighbor requests for
 * configured addresses and sends their packets to the configured nodes. Traffic to unknown addresses is dropped.
 */
final class TunnelDevice {
    static final String PREFIX = "vx-";

    private static final Path INTERFACES = Path.of("/sys/class/net");
    private static final Path IPV6 = Path.of("/proc/sys/net/ipv6/conf");

    /** Matches names built with {@link Bridge#hash}. Other software may have devices with the same prefix. */
    private static final Pattern DEVICE_NAME = Pattern.compile(PREFIX + "[0-9a-f]{12}");

    /** Captures the address at the start of each line of {@code ip neigh show}. */
    private static final Pattern NEIGHBOR = Pattern.compile("(?m)^(\\d+\\.\\d+\\.\\d+\\.\\d+)\\s");

    /** The kernel's IFF_UP interface flag. */
    private static final int IFF_UP = 1;

    private final HostProgram ip;
    private final HostProgram fdb;
    private final String name;
    private final String bridge;
    private final NodeId owner;

    /** {@code owner} is stored as the device's alias, because other daemons on this host may have devices too. */
    TunnelDevice(HostProgram ip, HostProgram fdb, NetworkId network, NodeId owner) {
        this.ip = ip;
        this.fdb = fdb;
        this.name = name(network);
        this.bridge = Bridge.name(network);
        this.owner = owner;
    }

    static String name(NetworkId network) {
        return PREFIX + Bridge.hash(network);
    }

    /** Returns the UDP ports and the local address, which cannot be changed on an existing device. */
    static List<String> immutableSettings(Optional<DesiredNodeState> state) {
        return state.flatMap(DesiredNodeState::transit)
                .map(transit -> List.of(
                        Integer.toString(transit.port()),
                        Integer.toString(transit.wireguardPort()),
                        transit.nodes().getOrDefault(transit.own(), "")))
                .orElse(List.of());
    }

    /** Whether the engine has created the network's bridge. */
    boolean hasBridge() {
        return Files.exists(INTERFACES.resolve(bridge).resolve("bridge"));
    }

    /** Whether the device exists, is up and is attached to the bridge. */
    boolean isAttached() {
        return hasBridge()
                && Files.exists(INTERFACES.resolve(bridge).resolve("brif").resolve(name))
                && isUp();
    }

    private boolean isUp() {
        try {
            return (Integer.decode(Files.readString(INTERFACES.resolve(name).resolve("flags"))
                                    .strip())
                            & IFF_UP)
                    != 0;
        } catch (IOException gone) {
            return false;
        }
    }

    /** Gives the bridge the MAC address that other nodes expect. */
    void setBridgeMac(Ipv4Address gateway) throws IOException {
        var wanted = HardwareAddress.of(gateway);
        if (!Files.readString(INTERFACES.resolve(bridge).resolve("address"))
                .strip()
                .equals(wanted)) {
            ip.run("", "link", "set", bridge, "address", wanted);
        }
    }

    /** Returns the bridge's MTU. */
    int mtu() throws IOException {
        return Integer.parseInt(
                Files.readString(INTERFACES.resolve(bridge).resolve("mtu")).strip());
    }

    /** Attaches the device to the bridge with the bridge's MTU. Packets too large for the network path are fragmented. */
    void attach(Tunnel tunnel, TunnelSource source) throws IOException {
        var lines = new ArrayList<String>();
        if (Files.exists(INTERFACES.resolve(name)) && !ip.hasTunnel(name, tunnel.port(), source)) {
            ip.run("", "link", "del", name);
        }
        if (!Files.exists(INTERFACES.resolve(name))) {
            removeAbandoned();
            lines.add("link add " + name + " type vxlan id " + tunnel.vxlan().id() + " dstport " + tunnel.port()
                    + source.clause() + "nolearning proxy");
        }
        lines.add("link set " + name + " mtu " + mtu() + " master " + bridge + " alias " + owner + " up");
        ip.runBatch(lines);
    }

    /** Removes devices whose bridge no longer exists, because their VXLAN IDs may be reused. */
    private void removeAbandoned() throws IOException {
        try (var found = Files.newDirectoryStream(INTERFACES, PREFIX + "*")) {
            for (var path : found) {
                var device = String.valueOf(path.getFileName());
                if (DEVICE_NAME.matcher(device).matches()
                        && !Files.readString(path.resolve("ifalias")).isBlank()
                        && !Files.exists(path.resolve("master"))) {
                    ip.run("", "link", "del", device);
                }
            }
        }
    }

    /**
     * Whether the device can handle IPv6 addresses. It cannot if the host has IPv6 disabled or the MTU is too small for
     * IPv6.
     */
    private boolean tryEnableIpv6() {
        var disableSetting = IPV6.resolve(name).resolve("disable_ipv6");
        try {
            if (!Files.readString(IPV6.resolve("all/disable_ipv6")).strip().equals("0")) {
                return false;
            }
            if (!Files.readString(disableSetting).strip().equals("0")) {
                Files.writeString(disableSetting, "0");
            }
            return true;
        } catch (IOException unsupported) {
            return false;
        }
    }

    /** Returns the device's entries, including any that an earlier run of the daemon left. */
    ForwardingEntries entries(boolean encrypted, Optional<Ipv6Subnet> ipv6) throws IOException {
        var existing = Table.<Ipv4Address, String>empty();
        var lines = NEIGHBOR.matcher(ip.run("", "neigh", "show", "dev", name, "nud", "permanent"));
        while (lines.find()) {
            var address = Ipv4Address.parse(lines.group(1));
            existing = address.isPresent() ? existing.with(address.get(), "") : existing;
        }
        return new ForwardingEntries(
                ip,
                fdb,
                name,
                true,
                existing,
                encrypted ? Optional.of(WireguardDevice.NAME) : Optional.empty(),
                ipv6.filter(_ -> tryEnableIpv6()));
    }

    /** Returns the names of all devices that this node created, including those of networks that it has left. */
    static List<String> all(NodeId owner) throws IOException {
        try (var found = Files.newDirectoryStream(INTERFACES, PREFIX + "*")) {
            var names = new ArrayList<String>();
            for (var path : found) {
                if (Files.readString(path.resolve("ifalias")).strip().equals(owner.value())) {
                    names.add(String.valueOf(path.getFileName()));
                }
            }
            return names;
        }
    }
}
