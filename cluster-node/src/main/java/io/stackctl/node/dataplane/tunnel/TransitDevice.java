package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.Table;
import io.stackctl.cluster.Vxlan;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.Transit;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/** This node's interface on the transit network, over which nodes forward connections to published ports. */
final class TransitDevice {
    static final String NAME = "vx-transit";

    private static final Path INTERFACES = Path.of("/sys/class/net");

    private final HostProgram ip;
    private final HostProgram fdb;
    private Optional<AppliedConfiguration> applied = Optional.empty();

    /**
     * The transit settings that were last applied in full; valid only while {@link #applied} is present. Most updates
     * do not change them and can be skipped.
     */
    private Optional<Transit> lastApplied = Optional.empty();

    private boolean stale;

    /** The configuration applied to the kernel for this node and the other nodes. */
    private record AppliedConfiguration(
            Ipv4Address localAddress,
            int port,
            int prefix,
            TunnelSource source,
            ForwardingEntries entries,
            ReturnRoutes routes) {
        boolean matches(Transit transit, TunnelSource wanted) {
            return localAddress.equals(transit.own())
                    && port == transit.port()
                    && prefix == transit.prefix()
                    && source.equals(wanted);
        }
    }

    TransitDevice(HostProgram ip, HostProgram fdb) {
        this.ip = ip;
        this.fdb = fdb;
    }

    /**
     * Whether the nodes are on more than one host. Nodes on the same host, as in tests, share its interfaces and need
     * no forwarding.
     */
    static boolean hasRemoteHosts(Transit transit) {
        return transit.nodes().values().stream().distinct().count() > 1;
    }

    /** Whether the device belongs to {@code owner}. A device left by a former node on this host does not. */
    private static boolean belongsTo(String owner) throws IOException {
        var alias = INTERFACES.resolve(NAME).resolve("ifalias");
        return Files.exists(alias) && Files.readString(alias).strip().equals(owner);
    }

    void remove() throws IOException {
        ReturnRoutes.removeAll(ip);
        if (Files.exists(INTERFACES.resolve(NAME))) {
            ip.run("", "link", "del", NAME);
        }
    }

    /** Whether the device is still configured correctly. If not, the next {@link #apply} sets it up again. */
    boolean isIntact(Transit transit, String owner, KernelEntries kernel) throws IOException {
        var device = Optional.ofNullable(NetworkInterface.getByName(NAME));
        boolean intact = belongsTo(owner)
                && device.isPresent()
                && device.get().isUp()
                && device.get()
                        .inetAddresses()
                        .anyMatch(address ->
                                address.getHostAddress().equals(transit.own().toString()))
                && applied.map(configuration -> configuration.entries().existIn(kernel))
                        .orElse(false)
                && applied.orElseThrow().routes().isIntact();
        applied = intact ? applied : Optional.empty();
        if (intact) {
            loosenReversePathFilter();
        }
        return intact;
    }

    /** Whether the device should have entries for other nodes. */
    boolean hasEntries() {
        return applied.filter(configuration -> !configuration.entries().isEmpty())
                .isPresent();
    }

    /** An earlier run of the daemon may have created the device with another address or port. */
    private boolean deviceMatches(Transit transit, TunnelSource source) throws IOException {
        var device = NetworkInterface.getByName(NAME);
        return device != null
                && ip.hasTunnel(NAME, transit.port(), source)
                && ip.run("", "link", "show", NAME).contains(HardwareAddress.of(transit.own()))
                && device.getInterfaceAddresses().stream()
                        .filter(address -> address.getAddress() instanceof Inet4Address)
                        .allMatch(address -> address.getNetworkPrefixLength() == transit.prefix());
    }

    /**
     * Creates or updates the device and its routes. {@code underlayMtu} is called only when the device is set up,
     * because it lists all interfaces of the host.
     */
    void apply(Transit transit, TunnelSource source, String owner, IntSupplier underlayMtu) throws IOException {
        boolean unchanged =
                applied.filter(before -> before.matches(transit, source)).isPresent();
        if (unchanged && lastApplied.equals(Optional.of(transit)) && belongsTo(owner)) {
            return;
        }
        lastApplied = Optional.empty();
        stale = false;
        if (!unchanged && belongsTo(owner)) {
            applied = Optional.empty();
            if (!deviceMatches(transit, source)) {
                remove();
            }
        }
        if (!belongsTo(owner)) {
            if (applied.isPresent() && Files.exists(INTERFACES.resolve(NAME))) {
                throw new IOException("another daemon on this host owns the interface " + NAME);
            }
            remove();
            ip.runBatch(List.of(
                    "link add %s address %s type vxlan id %d dstport %d%snolearning"
                            .formatted(
                                    NAME,
                                    HardwareAddress.of(transit.own()),
                                    Vxlan.TRANSIT,
                                    transit.port(),
                                    source.clause()),
                    "link set %s alias %s".formatted(NAME, owner)));
            applied = Optional.empty();
        }
        if (applied.isEmpty()) {
            // Set the MTU even on an existing device: an earlier daemon may have set another MTU.
            int mtu = Math.max(Vxlan.LEAST_MTU, underlayMtu.getAsInt() - Vxlan.OVERHEAD);
            ip.runBatch(List.of(
                    "link set " + NAME + " mtu " + mtu + " up",
                    "address replace " + transit.own() + "/" + transit.prefix() + " dev " + NAME));
            loosenReversePathFilter();
            applied = Optional.of(new AppliedConfiguration(
                    transit.own(),
                    transit.port(),
                    transit.prefix(),
                    source,
                    new ForwardingEntries(ip, fdb, NAME, false, Table.empty()),
                    new ReturnRoutes(ip, NAME)));
        }
        var others = Table.<Ipv4Address, String>empty();
        for (var entry : transit.nodes().entrySet()) {
            others = entry.getKey().equals(transit.own()) ? others : others.with(entry.getKey(), entry.getValue());
        }
        stale = true;
        applied.get().entries().set(others);
        // A failure counts as stale only if routes were applied before. A kernel without policy routing never accepts
        // them, and the node's networks still work.
        stale = applied.get().routes().hasApplied();
        applied.get().routes().set(others.keys().toList());
        stale = false;
        lastApplied = Optional.of(transit);
    }

    /** Whether the device exists but the routes to other nodes failed to apply. */
    boolean isStale() {
        return stale;
    }

    /** Forwarded client traffic arrives on a different interface than this node's route to the client. */
    private static void loosenReversePathFilter() throws IOException {
        ReversePathFilter.allowAsymmetricRouting(NAME);
    }
}
