package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Task;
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

/**
 * Tracks which addresses of a network are in use by live tasks, gateways and services. Computed from the state when a
 * tick first needs a network, and kept current during that tick.
 */
final class AddressUsage {
    /**
     * The prefix length up to which a subnet counts as large, and the prefix lengths of a node's range in large and
     * small subnets.
     */
    private static final int LARGE = 22;

    private static final int LARGE_PART = 27;
    private static final int SMALL_PART = 28;

    private final TreeMap<NetworkId, BitSet> held = new TreeMap<>();

    /** The fixed addresses of current specs, which are never allocated dynamically. */
    private final TreeMap<NetworkId, SortedSet<Ipv4Address>> reserved = new TreeMap<>();

    /**
     * The fixed addresses of all stored specs. A rollback or a waiting deploy may need them, so they are allocated
     * last.
     */
    private final TreeMap<NetworkId, SortedSet<Ipv4Address>> avoided = new TreeMap<>();

    /** Loads the networks that are not tracked yet, in one pass over all tasks. */
    void learn(ClusterState state, Collection<NetworkId> networks) {
        var wanted = new TreeSet<>(networks);
        wanted.removeAll(held.keySet());
        if (wanted.isEmpty()) {
            return;
        }
        var names = new TreeMap<String, NetworkId>();
        for (var id : wanted) {
            held.put(id, new BitSet());
            state.networks().get(id).ifPresent(network -> names.put(network.name(), id));
            state.networks().get(id).ifPresent(network -> {
                network.gateways().values().forEach(address -> hold(network, address));
                network.ranges().values().forEach(range -> hold(network, range));
            });
        }
        for (var service : state.services()) {
            service.addresses().forEach((id, address) -> {
                if (wanted.contains(id)) {
                    state.networks().get(id).ifPresent(network -> hold(network, address));
                }
            });
            noteFixed(state.spec(service), names, reserved);
        }
        state.specs().forEach(spec -> noteFixed(spec, names, avoided));
        for (var tasks : state.tasks().byService()) {
            for (var task : tasks) {
                if (task.alive()) {
                    learn(state, wanted, task);
                }
            }
        }
    }

    private static void noteFixed(
            ServiceSpec spec,
            SortedMap<String, NetworkId> networks,
            SortedMap<NetworkId, SortedSet<Ipv4Address>> into) {
        for (var attachment : spec.networks()) {
            var network = networks.get(attachment.network());
            if (network != null) {
                attachment
                        .address()
                        .ifPresent(address -> into.computeIfAbsent(network, _ -> new TreeSet<>())
                                .add(address));
            }
        }
    }

    private static SortedSet<Ipv4Address> on(Network network, SortedMap<NetworkId, SortedSet<Ipv4Address>> fixed) {
        return fixed.getOrDefault(network.id(), Collections.emptySortedSet());
    }

    private void learn(ClusterState state, SortedSet<NetworkId> wanted, Task task) {
        for (var given : task.addresses()) {
            if (wanted.contains(given.network())) {
                state.networks().get(given.network()).ifPresent(network -> hold(network, given.address()));
            }
        }
    }

    void hold(Network network, Ipv4Address address) {
        offset(network, address).ifPresent(offset -> of(network).set(offset));
    }

    void hold(Network network, Subnet range) {
        offset(network, range.base()).ifPresent(first -> of(network).set(first, first + (int) range.size()));
    }

    boolean free(Network network, Ipv4Address address) {
        return offset(network, address).map(offset -> !of(network).get(offset)).orElse(false);
    }

    int count(Network network) {
        return of(network).cardinality();
    }

    /**
     * Returns the next free address after the last one allocated, wrapping around. Skips the network and broadcast
     * addresses, the address reserved for a gateway, and fixed addresses of services.
     */
    Optional<Ipv4Address> next(Network network) {
        return next(network, on(network, avoided)).or(() -> next(network, on(network, reserved)));
    }

    /**
     * Returns an address for another node's bridge: the reserved gateway address if it is free, otherwise the next free
     * address.
     */
    Optional<Ipv4Address> gateway(Network network) {
        var kept = keptForGateway(network);
        return free(network, kept) && !on(network, avoided).contains(kept) ? Optional.of(kept) : next(network);
    }

    /**
     * Returns a free range for one node's standalone containers, searching from the end of the subnet. The lower half
     * is reserved for tasks.
     */
    Optional<Subnet> part(Network network) {
        var subnet = subnet(network);
        int prefix = subnet.prefix() <= LARGE ? LARGE_PART : SMALL_PART;
        long size = 1L << (Integer.SIZE - prefix);
        var taken = of(network);
        for (long first = subnet.size() - size; first >= Math.max(size, subnet.size() / 2); first -= size) {
            int held = taken.nextSetBit((int) first);
            var part = new Subnet(subnet.base().plus(first), prefix);
            if ((held < 0 || held >= first + size)
                    && !part.contains(keptForGateway(network))
                    && on(network, avoided).stream().noneMatch(part::contains)) {
                return Optional.of(part);
            }
        }
        return Optional.empty();
    }

    private Optional<Ipv4Address> next(Network network, SortedSet<Ipv4Address> but) {
        var subnet = network.subnet().orElseThrow();
        var range = pool(network).flatMap(NetworkSpec.Pool::range).filter(part -> subnet.contains(part.base()));
        long first = range.map(part -> part.base().unsigned() - subnet.base().unsigned())
                .orElse(0L);
        long last = range.map(part -> first + part.size() - 1).orElse(subnet.size() - 1);
        int from = (int) Math.max(1, first);
        int to = (int) Math.min(Math.min(subnet.size() - 2, last), Integer.MAX_VALUE - 1);
        int half = (int) (subnet.size() / 2) - 1;
        return network.spec().attachable() && half > from && half < to
                ? inTurn(network, from, half, but).or(() -> inTurn(network, half + 1, to, but))
                : inTurn(network, from, to, but);
    }

    private Optional<Ipv4Address> inTurn(Network network, int from, int to, SortedSet<Ipv4Address> but) {
        int start = network.lastGiven()
                .flatMap(address -> offset(network, address))
                .map(offset -> offset + 1)
                .filter(offset -> offset >= from && offset <= to)
                .orElse(from);
        return free(network, start, to, but).or(() -> free(network, from, start - 1, but));
    }

    private Optional<Ipv4Address> free(Network network, int from, int to, SortedSet<Ipv4Address> but) {
        var taken = of(network);
        var base = network.subnet().orElseThrow().base();
        for (int offset = taken.nextClearBit(from); offset <= to; offset = taken.nextClearBit(offset + 1)) {
            var address = base.plus(offset);
            if (!address.equals(keptForGateway(network)) && !but.contains(address)) {
                return Optional.of(address);
            }
        }
        return Optional.empty();
    }

    /**
     * The configured gateway address, or the subnet's first address. It goes to the first node that needs a gateway,
     * never to a task.
     */
    static Ipv4Address keptForGateway(Network network) {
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

    private BitSet of(Network network) {
        var taken = held.get(network.id());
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
