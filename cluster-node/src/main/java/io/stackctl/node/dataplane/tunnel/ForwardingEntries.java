package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Maintains a VXLAN device's forwarding and neighbor entries, which map each address to its node. */
final class ForwardingEntries {
    private final HostProgram ip;
    private final HostProgram fdb;
    private final String device;
    private final boolean bridged;
    private final String viaClause;
    private final Optional<Ipv6Subnet> ipv6;
    private Table<Ipv4Address, String> applied;

    /**
     * @param bridged whether the device is a port of a bridge, which needs the entries too
     * @param applied the entries that an earlier run of the daemon may have left
     */
    ForwardingEntries(
            HostProgram ip, HostProgram fdb, String device, boolean bridged, Table<Ipv4Address, String> applied) {
        this(ip, fdb, device, bridged, applied, Optional.empty(), Optional.empty());
    }

    /**
     * {@code via} is the interface through which all traffic to the nodes is sent. Without it the kernel uses the
     * normal route, regardless of the device's settings. {@code ipv6} is the network's IPv6 subnet, whose addresses get
     * neighbor entries too.
     */
    ForwardingEntries(
            HostProgram ip,
            HostProgram fdb,
            String device,
            boolean bridged,
            Table<Ipv4Address, String> applied,
            Optional<String> via,
            Optional<Ipv6Subnet> ipv6) {
        this.ipv6 = ipv6;
        this.viaClause = via.map(name -> " via " + name).orElse("");
        this.ip = ip;
        this.fdb = fdb;
        this.device = device;
        this.bridged = bridged;
        this.applied = applied;
    }

    /** Applies the mapping from address to node. After a failure, the next call rewrites all affected entries. */
    void set(Table<Ipv4Address, String> wanted) throws IOException {
        var removals = new ArrayList<String>();
        var forwards = new ArrayList<String>();
        var neighbors = new ArrayList<String>();
        var touched = new ArrayList<Ipv4Address>();
        applied.forEachChange(
                wanted,
                (address, node) -> {
                    touched.add(address);
                    forwards.add("fdb replace %s dev %s dst %s%s self permanent"
                            .formatted(HardwareAddress.of(address), device, node, viaClause));
                    if (bridged) {
                        forwards.add(
                                "fdb replace %s dev %s master static".formatted(HardwareAddress.of(address), device));
                    }
                    addresses(address).forEach(neighborAddress -> neighbors.add(neighbor(neighborAddress, address)));
                },
                address -> {
                    touched.add(address);
                    removals.add("fdb del %s dev %s self".formatted(HardwareAddress.of(address), device));
                    if (bridged) {
                        removals.add("fdb del %s dev %s master".formatted(HardwareAddress.of(address), device));
                    }
                    // Replace first, because deleting a missing entry would count as a failure.
                    addresses(address).forEach(neighborAddress -> {
                        neighbors.add(neighbor(neighborAddress, address));
                        neighbors.add("neigh del %s dev %s".formatted(neighborAddress, device));
                    });
                });
        if (!removals.isEmpty() || !forwards.isEmpty()) {
            try {
                applyEntries(removals, forwards, neighbors);
            } catch (IOException refused) {
                // The kernel may have applied any subset, so the next call must rewrite or remove each of these
                // entries.
                touched.forEach(address -> applied = applied.with(address, ""));
                throw refused;
            }
        }
        applied = wanted;
    }

    private void applyEntries(List<String> removals, List<String> forwards, List<String> neighbors) throws IOException {
        var neighborUpdate = new FutureTask<>(() -> {
            ip.runBatch(neighbors);
            return true;
        });
        Thread.ofVirtual().name("neighbours").start(neighborUpdate);
        try {
            fdb.runBatch(removals, forwards);
        } finally {
            await(neighborUpdate);
        }
    }

    /** Returns all of a container's addresses on the network, given its IPv4 address. */
    private List<String> addresses(Ipv4Address address) {
        return ipv6.map(subnet ->
                        List.of(address.toString(), subnet.deriveFrom(address).toString()))
                .orElseGet(() -> List.of(address.toString()));
    }

    private String neighbor(String address, Ipv4Address ipv4) {
        return "neigh replace %s lladdr %s dev %s nud permanent".formatted(address, HardwareAddress.of(ipv4), device);
    }

    private static void await(FutureTask<Boolean> neighborUpdate) throws IOException {
        try {
            var _ = neighborUpdate.get();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException refused ? refused : new IOException(failure.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while updating neighbor entries");
        }
    }

    /** Whether the kernel still has all entries. */
    boolean existIn(KernelEntries kernel) {
        return applied.keys()
                .allMatch(address -> kernel.hasForwarding(
                                device, address, applied.get(address).orElseThrow() + viaClause, bridged)
                        && addresses(address).stream()
                                .allMatch(neighborAddress -> kernel.hasNeighbor(device, neighborAddress, address)));
    }

    boolean isEmpty() {
        return applied.isEmpty();
    }
}
