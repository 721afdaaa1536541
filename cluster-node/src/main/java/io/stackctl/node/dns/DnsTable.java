package io.stackctl.node.dns;

import io.stackctl.cluster.TaskKey;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that the name server of one node answers by itself, at one revision of the cluster. Immutable; replaced whole
 * with {@link DnsServer#use}.
 *
 * @param clients who may ask for what, by the address that asks: one entry for each address of each container of ours
 *     on this node; an address without an entry is answered from the host's resolvers alone
 * @param zones the names of each network, by network id; a network without names needs no entry
 */
public record DnsTable(Map<InetAddress, Client> clients, Map<String, Zone> zones) implements Directory {
    /** Knows nobody and nothing: every question goes to the host's resolvers. */
    public static final DnsTable EMPTY = new DnsTable(Map.of(), Map.of());

    public DnsTable {
        clients = Map.copyOf(clients);
        zones = Map.copyOf(zones);
    }

    @Override
    public Optional<Client> client(InetAddress asking) {
        return Optional.ofNullable(clients.get(asking));
    }

    @Override
    public Optional<List<InetAddress>> addresses(
            String network, String name, Optional<String> stack, Optional<TaskKey> asker) {
        return Optional.ofNullable(zones.get(network)).flatMap(zone -> zone.find(name, stack));
    }

    @Override
    public List<String> domains(String network) {
        return List.of(network);
    }

    @Override
    public Optional<String> host(String network, InetAddress address) {
        return Optional.ofNullable(zones.get(network))
                .flatMap(zone -> Optional.ofNullable(zone.hosts().get(address)));
    }

    /**
     * One container, as seen from one of its addresses.
     *
     * @param networks ids of all networks that it is attached to; where two of them hold a name, the earlier one
     *     answers, as in docker
     * @param stack whose names it means first
     * @param outside who answers what none of these networks knows
     * @param ipv6 whether it is told IPv6 addresses: others may not know its own
     * @param task empty for a container that is not a task
     */
    public record Client(
            List<String> networks, Optional<String> stack, Outside outside, boolean ipv6, Optional<TaskKey> task) {
        public Client(List<String> networks, Optional<String> stack, Outside outside) {
            this(networks, stack, outside, true, Optional.empty());
        }

        public Client {
            networks = List.copyOf(networks);
        }

        /** A container that asks the host's resolvers for the rest. */
        public static Client on(List<String> networks) {
            return new Client(networks, Optional.empty(), new Outside.HostResolvers());
        }

        /** The same for one that is no task. */
        public static Client joined(List<String> networks) {
            return new Client(networks, Optional.empty(), new Outside.HostResolvers(), false, Optional.empty());
        }
    }

    /** Who answers a question for a name that is not ours. */
    public sealed interface Outside {
        /** The resolvers that the engine is set to, else those of the host's resolv.conf. */
        record HostResolvers() implements Outside {}

        /** The service's own list ({@code dns:}), asked in this order. */
        record Servers(List<InetAddress> addresses) implements Outside {
            public Servers {
                addresses = List.copyOf(addresses);
            }
        }

        /** Nobody: a container on internal networks only must not reach the outside through names either. */
        record Nobody() implements Outside {}
    }

    /**
     * The names of one network.
     *
     * @param names addresses by name; case and a trailing dot do not matter. A name with no address exists (its
     *     service has no serving task now): it is answered with nothing instead of being asked elsewhere
     * @param stacks the names of each stack, where several share the network
     * @param hosts the name that a reverse lookup of an address gives
     */
    public record Zone(
            Map<String, List<InetAddress>> names,
            Map<String, Map<String, List<InetAddress>>> stacks,
            Map<InetAddress, String> hosts) {
        public Zone {
            names = canonical(names);
            var ofStacks = new HashMap<String, Map<String, List<InetAddress>>>();
            stacks.forEach((stack, own) -> ofStacks.put(stack, canonical(own)));
            stacks = Map.copyOf(ofStacks);
            hosts = Map.copyOf(hosts);
            hosts.values().forEach(Zone::requireHostName);
        }

        /** Of a network with the services of one stack. */
        public Zone(Map<String, List<InetAddress>> names, Map<InetAddress, String> hosts) {
            this(names, Map.of(), hosts);
        }

        /** What a stack's task means: a network that is not shared is its own. */
        private Optional<List<InetAddress>> find(String name, Optional<String> stack) {
            var known = stack.isEmpty() || stacks.isEmpty() ? names : stacks.getOrDefault(stack.get(), Map.of());
            return Optional.ofNullable(known.get(name));
        }

        private static Map<String, List<InetAddress>> canonical(Map<String, List<InetAddress>> names) {
            var canonical = new HashMap<String, List<InetAddress>>();
            names.forEach((name, addresses) -> {
                if (canonical.put(DnsTable.canonical(name), List.copyOf(addresses)) != null) {
                    throw new IllegalArgumentException("two entries for the name " + name);
                }
            });
            return Map.copyOf(canonical);
        }

        private static void requireHostName(String name) {
            boolean fits = DnsTable.canonical(name).length() <= 253
                    && Stream.of(DnsTable.canonical(name).split("\\.", -1))
                            .allMatch(label -> !label.isEmpty() && label.length() <= 63);
            if (!fits) {
                throw new IllegalArgumentException("not a host name: " + name);
            }
        }
    }

    static String canonical(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
