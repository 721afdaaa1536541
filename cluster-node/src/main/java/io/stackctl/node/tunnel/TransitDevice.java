package io.stackctl.node.tunnel;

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

/** This node's interface on the way by which nodes pass on to each other what comes to published ports. */
final class TransitDevice {
    static final String NAME = "vx-transit";

    private static final Path INTERFACES = Path.of("/sys/class/net");

    private final HostProgram ip;
    private final HostProgram fdb;
    private Optional<Told> told = Optional.empty();

    /** All of it is in the kernel, as long as {@link #told} is there. Most pictures bring the same. */
    private Optional<Transit> followed = Optional.empty();

    private boolean stale;

    /** What the kernel was told of this node, and of the others. */
    private record Told(Ipv4Address own, int port, int prefix, ForwardingEntries entries, ReturnRoutes routes) {
        boolean isOf(Transit transit) {
            return own.equals(transit.own()) && port == transit.port() && prefix == transit.prefix();
        }
    }

    TransitDevice(HostProgram ip, HostProgram fdb) {
        this.ip = ip;
        this.fdb = fdb;
    }

    /** Nodes of one machine, as tests have them, share its interfaces: there is nothing to pass on between them. */
    static boolean leadsAnywhere(Transit transit) {
        return transit.nodes().values().stream().distinct().count() > 1;
    }

    /** One that a node left behind which this machine was before is another's. */
    private static boolean isOf(String owner) throws IOException {
        var alias = INTERFACES.resolve(NAME).resolve("ifalias");
        return Files.exists(alias) && Files.readString(alias).strip().equals(owner);
    }

    void remove() throws IOException {
        ReturnRoutes.removeAll(ip);
        if (Files.exists(INTERFACES.resolve(NAME))) {
            ip.run("", "link", "del", NAME);
        }
    }

    /** Whether it still is as it was made. What is not is made anew when the transit is followed the next time. */
    boolean isWhole(Transit transit, String owner, KernelEntries kernel) throws IOException {
        var face = Optional.ofNullable(NetworkInterface.getByName(NAME));
        boolean whole = isOf(owner)
                && face.isPresent()
                && face.get().isUp()
                && face.get()
                        .inetAddresses()
                        .anyMatch(address ->
                                address.getHostAddress().equals(transit.own().toString()))
                && told.map(known -> known.entries().areIn(kernel)).orElse(false)
                && told.orElseThrow().routes().areThere();
        told = whole ? told : Optional.empty();
        if (whole) {
            letClientsThrough();
        }
        return whole;
    }

    /** An earlier life of the daemon may have made it for another address or port. */
    private boolean fits(Transit transit) throws IOException {
        var face = NetworkInterface.getByName(NAME);
        return face != null
                && ip.hasTunnel(NAME, transit.port())
                && ip.run("", "link", "show", NAME).contains(HardwareAddress.of(transit.own()))
                && face.getInterfaceAddresses().stream()
                        .filter(address -> address.getAddress() instanceof Inet4Address)
                        .allMatch(address -> address.getNetworkPrefixLength() == transit.prefix());
    }

    /** {@code underlayMtu}: called only when the interface is set up, because it lists all interfaces of the host. */
    void follow(Transit transit, String owner, IntSupplier underlayMtu) throws IOException {
        if (told.isPresent() && followed.equals(Optional.of(transit)) && isOf(owner)) {
            return;
        }
        followed = Optional.empty();
        stale = false;
        if (told.filter(before -> before.isOf(transit)).isEmpty() && isOf(owner)) {
            told = Optional.empty();
            if (!fits(transit)) {
                remove();
            }
        }
        if (!isOf(owner)) {
            if (told.isPresent() && Files.exists(INTERFACES.resolve(NAME))) {
                throw new IOException("another daemon of this machine has taken the interface " + NAME);
            }
            remove();
            ip.doAll(List.of(
                    "link add %s address %s type vxlan id %d dstport %d nolearning"
                            .formatted(NAME, HardwareAddress.of(transit.own()), Vxlan.TRANSIT, transit.port()),
                    "link set %s alias %s".formatted(NAME, owner)));
            told = Optional.empty();
        }
        if (told.isEmpty()) {
            // Also on an existing device: an earlier daemon may have set another MTU.
            int mtu = Math.max(Vxlan.LEAST_MTU, underlayMtu.getAsInt() - Vxlan.OVERHEAD);
            ip.doAll(List.of(
                    "link set " + NAME + " mtu " + mtu + " up",
                    "address replace " + transit.own() + "/" + transit.prefix() + " dev " + NAME));
            letClientsThrough();
            told = Optional.of(new Told(
                    transit.own(),
                    transit.port(),
                    transit.prefix(),
                    new ForwardingEntries(ip, fdb, NAME, false, Table.empty()),
                    new ReturnRoutes(ip, NAME)));
        }
        var others = Table.<Ipv4Address, String>empty();
        for (var entry : transit.nodes().entrySet()) {
            others = entry.getKey().equals(transit.own()) ? others : others.with(entry.getKey(), entry.getValue());
        }
        stale = true;
        told.get().entries().set(others);
        // A kernel without routing rules refuses them from the first on, and its networks work.
        stale = told.get().routes().wereTaken();
        told.get().routes().set(others.keys().toList());
        stale = false;
        followed = Optional.of(transit);
    }

    /** Whether it is there, and the kernel has not taken the ways to the other nodes. */
    boolean isStale() {
        return stale;
    }

    /** What comes from clients of other nodes is not on its way from where this node would answer them. */
    private static void letClientsThrough() throws IOException {
        SourceCheck.loosen(NAME);
    }
}
