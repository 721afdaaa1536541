package io.stackctl.node.dataplane.dns;

import io.stackctl.cluster.TaskKey;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All records that a node's DNS server serves itself, at one cluster revision. Immutable; replaced as a whole with
 * {@link DnsServer#use}.
 *
 * @param clients the clients by source address, with one entry per address of each local container that stackctl knows;
 *     queries from other addresses go only to the host's resolvers
 * @param zones the names of each network by network ID; a network without names needs no entry
 */
public record DnsTable(Map<InetAddress, Client> clients, Map<String, Zone> zones) implements Directory {
    /** A table without clients or names, so every query goes to the host's resolvers. */
    public static final DnsTable EMPTY = new DnsTable(Map.of(), Map.of());

    public DnsTable {
        clients = Map.copyOf(clients);
        zones = Map.copyOf(zones);
    }

    @Override
    public Optional<Client> client(InetAddress client) {
        return Optional.ofNullable(clients.get(client));
    }

    @Override
    public Optional<List<InetAddress>> addresses(
            String network, String name, Optional<String> stack, Optional<TaskKey> clientTask) {
        return Optional.ofNullable(zones.get(network)).flatMap(zone -> zone.find(name, stack));
    }

    @Override
    public List<String> domains(String network) {
        return List.of(network);
    }

    @Override
    public Optional<String> reverseLookup(String network, InetAddress address) {
        return Optional.ofNullable(zones.get(network))
                .flatMap(zone -> Optional.ofNullable(zone.hosts().get(address)));
    }

    /**
     * One container, as seen from one of its addresses.
     *
     * @param networks the IDs of all its networks; if a name exists on two of them, the first network wins, as in
     *     Docker
     * @param stack the stack whose names take precedence
     * @param externalDns where queries for names unknown to these networks go
     * @param ipv6 whether it receives IPv6 addresses; false if other containers may not know its IPv6 address
     * @param task empty for a container that is not a task
     */
    public record Client(
            List<String> networks,
            Optional<String> stack,
            ExternalDns externalDns,
            boolean ipv6,
            Optional<TaskKey> task) {
        public Client(List<String> networks, Optional<String> stack, ExternalDns externalDns) {
            this(networks, stack, externalDns, true, Optional.empty());
        }

        public Client {
            networks = List.copyOf(networks);
        }

        /** Returns a container that uses the host's resolvers for external names. */
        public static Client onNetworks(List<String> networks) {
            return new Client(networks, Optional.empty(), new ExternalDns.HostResolvers());
        }

        /** Returns a standalone container that uses the host's resolvers for external names. */
        public static Client standalone(List<String> networks) {
            return new Client(networks, Optional.empty(), new ExternalDns.HostResolvers(), false, Optional.empty());
        }
    }

    /** Where queries for external names go. */
    public sealed interface ExternalDns {
        /** The resolvers configured in the engine, or else those in the host's resolv.conf. */
        record HostResolvers() implements ExternalDns {}

        /** The service's own resolvers ({@code dns:}), tried in order. */
        record Servers(List<InetAddress> addresses) implements ExternalDns {
            public Servers {
                addresses = List.copyOf(addresses);
            }
        }

        /** No resolver. A container that is only on internal networks must not reach the outside through DNS either. */
        record NoResolver() implements ExternalDns {}
    }

    /**
     * The names of one network.
     *
     * @param names addresses by name, ignoring case and a trailing dot. A name without addresses (its service has no
     *     serving task) gets an empty response and is not forwarded
     * @param stacks the names of each stack, if several stacks share the network
     * @param hosts the reverse lookup result for each address
     */
    public record Zone(
            Map<String, List<InetAddress>> names,
            Map<String, Map<String, List<InetAddress>>> stacks,
            Map<InetAddress, String> hosts) {
        public Zone {
            names = canonical(names);
            var byStack = new HashMap<String, Map<String, List<InetAddress>>>();
            stacks.forEach((stack, stackNames) -> byStack.put(stack, canonical(stackNames)));
            stacks = Map.copyOf(byStack);
            hosts = Map.copyOf(hosts);
            hosts.values().forEach(Zone::requireHostName);
        }

        /**
         * Looks up a name for a task of the stack. On a network that is not shared, all names count as the stack's own.
         */
        private Optional<List<InetAddress>> find(String name, Optional<String> stack) {
            var visibleNames = stack.isEmpty() || stacks.isEmpty() ? names : stacks.getOrDefault(stack.get(), Map.of());
            return Optional.ofNullable(visibleNames.get(name));
        }

        private static Map<String, List<InetAddress>> canonical(Map<String, List<InetAddress>> names) {
            var canonical = new HashMap<String, List<InetAddress>>();
            names.forEach((name, addresses) -> {
                if (canonical.put(DnsTable.canonical(name), List.copyOf(addresses)) != null) {
                    throw new IllegalArgumentException("duplicate entry for the name " + name);
                }
            });
            return Map.copyOf(canonical);
        }

        private static void requireHostName(String name) {
            boolean valid = DnsTable.canonical(name).length() <= 253
                    && Stream.of(DnsTable.canonical(name).split("\\.", -1))
                            .allMatch(label -> !label.isEmpty() && label.length() <= 63);
            if (!valid) {
                throw new IllegalArgumentException("not a host name: " + name);
            }
        }
    }

    static String canonical(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
