package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.VirtualIps;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.Subnet;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which addresses of a network are in use by live tasks, gateways and services. Computed from the state when a
 * tick first needs a network, and kept current during that tick.
 */
final class AddressUsage {
    /**
     * Each node gets a range of addresses for standalone containers: a /27 in a subnet of /22 or larger, otherwise a
     * /28.
     */
    private static final int MAX_LARGE_SUBNET_PREFIX = 22;

    private static final int LARGE_RANGE_PREFIX = 27;
    private static final int SMALL_RANGE_PREFIX = 28;

    private final TreeMap<NetworkId, BitSet> used = new TreeMap<>();

    /** The static addresses ({@code ipv4_address}) of current specs, which are never allocated dynamically. */
    private final TreeMap<NetworkId, SortedSet<Ipv4Address>> fixedInCurrentSpecs = new TreeMap<>();

    /**
     * The fixed addresses of all stored specs, and former virtual IPs. A rollback, or a deploy that waits for pre-deploy commands, may need
     * them, so they are allocated last.
     */
    private final TreeMap<NetworkId, SortedSet<Ipv4Address>> fixedInStoredSpecs = new TreeMap<>();

    /** The services whose virtual IP was only reserved when the network was loaded. */
    private final TreeMap<NetworkId, SortedSet<ServiceId>> reservers = new TreeMap<>();

    /** Loads the networks that are not tracked yet, in one pass over all services and the tasks on these networks. */
    void load(ClusterState state, Collection<NetworkId> networks) {
        var toLoad = new TreeSet<>(networks);
        toLoad.removeAll(used.keySet());
        if (toLoad.isEmpty()) {
            return;
        }
        var names = new TreeMap<String, NetworkId>();
        for (var id : toLoad) {
            used.put(id, new BitSet());
            state.networks().get(id).ifPresent(network -> names.put(network.name(), id));
            state.networks().get(id).ifPresent(network -> {
                network.gateways().values().forEach(address -> markUsed(network, address));
                network.ranges().values().forEach(range -> markUsed(network, range));
            });
        }
        for (var service : state.services()) {
            service.addresses().forEach((id, address) -> {
                if (toLoad.contains(id)) {
                    state.networks().get(id).ifPresent(network -> markUsed(network, address));
                    if (VirtualIps.isReserved(state, service, id)) {
                        reservers.computeIfAbsent(id, _ -> new TreeSet<>()).add(service.id());
                    }
                }
            });
            collectFixed(state.spec(service), names, fixedInCurrentSpecs);
        }
        state.specs().forEach(spec -> collectFixed(spec, names, fixedInStoredSpecs));
        state.formerVirtualIps()
                .forEach(former -> former.byNetwork()
                        .forEach((name, address) -> addFixed(names.get(name), address, fixedInStoredSpecs)));
        var holders = new TreeSet<ServiceId>();
        for (var id : toLoad) {
            state.tasks()
                    .addressesByNetwork()
                    .get(id)
                    .ifPresent(services -> services.keys().forEach(holders::add));
        }
        for (var service : holders) {
            for (var task : state.tasks().of(service)) {
                if (task.alive()) {
                    load(state, toLoad, task);
                }
            }
        }
    }

    private static void collectFixed(
            ServiceSpec spec,
            SortedMap<String, NetworkId> networks,
            SortedMap<NetworkId, SortedSet<Ipv4Address>> into) {
        for (var attachment : spec.networks()) {
            attachment.address().ifPresent(address -> addFixed(networks.get(attachment.network()), address, into));
        }
    }

    private static void addFixed(
            @Nullable NetworkId network, Ipv4Address address, SortedMap<NetworkId, SortedSet<Ipv4Address>> into) {
        if (network != null) {
            into.computeIfAbsent(network, _ -> new TreeSet<>()).add(address);
        }
    }

    private static SortedSet<Ipv4Address> addressesOn(
            Network network, SortedMap<NetworkId, SortedSet<Ipv4Address>> fixed) {
        return fixed.getOrDefault(network.id(), Collections.emptySortedSet());
    }

    private void load(ClusterState state, SortedSet<NetworkId> toLoad, Task task) {
        for (var taskAddress : task.addresses()) {
            if (toLoad.contains(taskAddress.network())) {
                state.networks()
                        .get(taskAddress.network())
                        .ifPresent(network -> markUsed(network, taskAddress.address()));
            }
        }
    }

    void markUsed(Network network, Ipv4Address address) {
        offset(network, address).ifPresent(offset -> usedOffsets(network).set(offset));
    }

    void markUsed(Network network, Subnet range) {
        offset(network, range.base()).ifPresent(first -> usedOffsets(network).set(first, first + (int) range.size()));
    }

    void markFree(Network network, Ipv4Address address) {
        offset(network, address).ifPresent(offset -> usedOffsets(network).clear(offset));
    }

    SortedSet<ServiceId> reservers(Network network) {
        return reservers.getOrDefault(network.id(), Collections.emptySortedSet());
    }

    /** Whether the address is in the half of the subnet from which {@link #freeRange} chooses. */
    static boolean isInUpperHalf(Network network, Ipv4Address address) {
        return offset(network, address)
                .filter(offset -> offset >= subnet(network).size() / 2)
                .isPresent();
    }

    boolean isFree(Network network, Ipv4Address address) {
        return offset(network, address)
                .map(offset -> !usedOffsets(network).get(offset))
                .orElse(false);
    }

    /** Whether a virtual IP may have the address. A network that was created again may have another subnet or gateway. */
    boolean suitsVirtualIp(Network network, Ipv4Address address) {
        return offset(network, address)
                        .filter(offset -> offset > 0 && offset < subnet(network).size() - 1)
                        .isPresent()
                && !address.equals(reservedGateway(network))
                && !addressesOn(network, fixedInCurrentSpecs).contains(address);
    }

    int count(Network network) {
        return usedOffsets(network).cardinality();
    }

    /**
     * Returns the next free address after the last one allocated, wrapping around. Skips the network and broadcast
     * addresses, the address reserved for a gateway, and fixed addresses of services.
     */
    Optional<Ipv4Address> next(Network network) {
        return next(network, addressesOn(network, fixedInStoredSpecs))
                .or(() -> next(network, addressesOn(network, fixedInCurrentSpecs)));
    }

    /**
     * Returns an address for another node's bridge: the reserved gateway address if it is free, otherwise the next free
     * address.
     */
    Optional<Ipv4Address> gateway(Network network) {
        var preferred = reservedGateway(network);
        return isFree(network, preferred)
                        && !addressesOn(network, fixedInStoredSpecs).contains(preferred)
                ? Optional.of(preferred)
                : next(network);
    }

    /**
     * Returns a free range for one node's standalone containers, searching from the end of the subnet. The lower half
     * is reserved for tasks.
     */
    Optional<Subnet> freeRange(Network network) {
        var subnet = subnet(network);
        int prefix = subnet.prefix() <= MAX_LARGE_SUBNET_PREFIX ? LARGE_RANGE_PREFIX : SMALL_RANGE_PREFIX;
        long size = 1L << (Integer.SIZE - prefix);
        var taken = usedOffsets(network);
        for (long first = subnet.size() - size; first >= Math.max(size, subnet.size() / 2); first -= size) {
            int nextUsed = taken.nextSetBit((int) first);
            var part = new Subnet(subnet.base().plus(first), prefix);
            if ((nextUsed < 0 || nextUsed >= first + size)
                    && !part.contains(reservedGateway(network))
                    && addressesOn(network, fixedInStoredSpecs).stream().noneMatch(part::contains)) {
                return Optional.of(part);
            }
        }
        return Optional.empty();
    }

    private Optional<Ipv4Address> next(Network network, SortedSet<Ipv4Address> excluded) {
        var subnet = network.subnet().orElseThrow();
        var range = pool(network).flatMap(NetworkSpec.Pool::range).filter(part -> subnet.contains(part.base()));
        long first = range.map(part -> part.base().unsigned() - subnet.base().unsigned())
                .orElse(0L);
        long last = range.map(part -> first + part.size() - 1).orElse(subnet.size() - 1);
        int from = (int) Math.max(1, first);
        int to = (int) Math.min(Math.min(subnet.size() - 2, last), Integer.MAX_VALUE - 1);
        int half = (int) (subnet.size() / 2) - 1;
        return network.spec().attachable() && half > from && half < to
                ? nextInRange(network, from, half, excluded).or(() -> nextInRange(network, half + 1, to, excluded))
                : nextInRange(network, from, to, excluded);
    }

    private Optional<Ipv4Address> nextInRange(Network network, int from, int to, SortedSet<Ipv4Address> excluded) {
        int start = network.lastGiven()
                .flatMap(address -> offset(network, address))
                .map(offset -> offset + 1)
                .filter(offset -> offset >= from && offset <= to)
                .orElse(from);
        return firstFree(network, start, to, excluded).or(() -> firstFree(network, from, start - 1, excluded));
    }

    private Optional<Ipv4Address> firstFree(Network network, int from, int to, SortedSet<Ipv4Address> excluded) {
        var taken = usedOffsets(network);
        var base = network.subnet().orElseThrow().base();
        for (int offset = taken.nextClearBit(from); offset <= to; offset = taken.nextClearBit(offset + 1)) {
            var address = base.plus(offset);
            if (!address.equals(reservedGateway(network)) && !excluded.contains(address)) {
                return Optional.of(address);
            }
        }
        return Optional.empty();
    }

    /**
     * The configured gateway address, or the subnet's first address. It goes to the first node that needs a gateway,
     * never to a task.
     */
    static Ipv4Address reservedGateway(Network network) {
        return pool(network)
                .flatMap(NetworkSpec.Pool::gateway)
                .orElseGet(() -> subnet(network).first());
    }

    private static Optional<NetworkSpec.Pool> pool(Network network) {
        return network.spec().pools().stream().findFirst();
    }

    private static Subnet subnet(Network network) {
        return network.subnet().orElseThrow();
    }

    private BitSet usedOffsets(Network network) {
        var taken = used.get(network.id());
        if (taken == null) {
            throw new IllegalStateException("the addresses of network " + network.name() + " have not been loaded");
        }
        return taken;
    }

    private static Optional<Integer> offset(Network network, Ipv4Address address) {
        return network.subnet().filter(subnet -> subnet.contains(address)).map(subnet ->
                (int) (address.unsigned() - subnet.base().unsigned()));
    }
}
