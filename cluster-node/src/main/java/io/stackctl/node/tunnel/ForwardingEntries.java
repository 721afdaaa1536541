package io.stackctl.node.tunnel;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Behind which nodes the addresses on a VXLAN device are, as the kernel was told. */
final class ForwardingEntries {
    private final HostProgram ip;
    private final HostProgram fdb;
    private final String device;
    private final boolean bridged;
    private final String way;
    private final Optional<Ipv6Subnet> ipv6;
    private Table<Ipv4Address, String> known;

    /**
     * @param bridged the device is a port of a bridge, which has to know the addresses as well
     * @param known what an earlier life of the daemon may have told
     */
    ForwardingEntries(
            HostProgram ip, HostProgram fdb, String device, boolean bridged, Table<Ipv4Address, String> known) {
        this(ip, fdb, device, bridged, known, Optional.empty(), Optional.empty());
    }

    /**
     * {@code by}: the interface by which all of it goes to the nodes. Without it the kernel takes the usual way, whatever the device says.
     * {@code ipv6}: where the same containers have their IPv6 addresses.
     */
    ForwardingEntries(
            HostProgram ip,
            HostProgram fdb,
            String device,
            boolean bridged,
            Table<Ipv4Address, String> known,
            Optional<String> by,
            Optional<Ipv6Subnet> ipv6) {
        this.ipv6 = ipv6;
        this.way = by.map(face -> " via " + face).orElse("");
        this.ip = ip;
        this.fdb = fdb;
        this.device = device;
        this.bridged = bridged;
        this.known = known;
    }

    /** Address to node. What fails is told whole the next time. */
    void set(Table<Ipv4Address, String> wanted) throws IOException {
        var forgotten = new ArrayList<String>();
        var forwards = new ArrayList<String>();
        var neighbours = new ArrayList<String>();
        var touched = new ArrayList<Ipv4Address>();
        known.forEachChange(
                wanted,
                (address, node) -> {
                    touched.add(address);
                    forwards.add("fdb replace %s dev %s dst %s%s self permanent"
                            .formatted(HardwareAddress.of(address), device, node, way));
                    if (bridged) {
                        forwards.add(
                                "fdb replace %s dev %s master static".formatted(HardwareAddress.of(address), device));
                    }
                    addresses(address).forEach(one -> neighbours.add(neighbour(one, address)));
                },
                address -> {
                    touched.add(address);
                    forgotten.add("fdb del %s dev %s self".formatted(HardwareAddress.of(address), device));
                    if (bridged) {
                        forgotten.add("fdb del %s dev %s master".formatted(HardwareAddress.of(address), device));
                    }
                    // To remove one that is not there would count as a failure.
                    addresses(address).forEach(one -> {
                        neighbours.add(neighbour(one, address));
                        neighbours.add("neigh del %s dev %s".formatted(one, device));
                    });
                });
        if (!forgotten.isEmpty() || !forwards.isEmpty()) {
            try {
                tell(forgotten, forwards, neighbours);
            } catch (IOException refused) {
                // The kernel may have taken any part of it, so each is told again or removed, whatever is wanted next.
                touched.forEach(address -> known = known.with(address, ""));
                throw refused;
            }
        }
        known = wanted;
    }

    private void tell(List<String> forgotten, List<String> forwards, List<String> neighbours) throws IOException {
        var resolved = new FutureTask<>(() -> {
            ip.doAll(neighbours);
            return true;
        });
        Thread.ofVirtual().name("neighbours").start(resolved);
        try {
            fdb.doAll(forgotten, forwards);
        } finally {
            await(resolved);
        }
    }

    /** All that a container has on the network, by its IPv4 address. */
    private List<String> addresses(Ipv4Address address) {
        return ipv6.map(subnet ->
                        List.of(address.toString(), subnet.beside(address).toString()))
                .orElseGet(() -> List.of(address.toString()));
    }

    private String neighbour(String address, Ipv4Address of) {
        return "neigh replace %s lladdr %s dev %s nud permanent".formatted(address, HardwareAddress.of(of), device);
    }

    private static void await(FutureTask<Boolean> told) throws IOException {
        try {
            var _ = told.get();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException refused ? refused : new IOException(failure.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the kernel was told of neighbours");
        }
    }

    /** Whether the kernel still has what it was told. */
    boolean areIn(KernelEntries kernel) {
        return known.keys()
                .allMatch(address ->
                        kernel.lead(device, address, known.get(address).orElseThrow() + way, bridged)
                                && addresses(address).stream().allMatch(one -> kernel.knows(device, one, address)));
    }
}
