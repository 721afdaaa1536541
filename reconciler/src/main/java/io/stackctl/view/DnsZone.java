package io.stackctl.view;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The DNS records of one network.
 *
 * @param names maps each lower-case name to sorted addresses: those of the serving tasks or, if none is serving, of the
 *     starting tasks. A service with neither keeps its names, with no addresses. On nodes that support virtual IPs, a
 *     service name resolves to the virtual IP and only {@code tasks.NAME} resolves to the tasks. If several stacks
 *     share the network, each name also has an entry per stack ({@link #ofStack}), so that tasks resolve it within
 *     their own stack. The full name of a service also has a marker entry ({@link #hasService})
 * @param hosts the containers on the network, by address
 */
public record DnsZone(SortedMap<String, List<Ipv4Address>> names, Table<Ipv4Address, DnsHost> hosts) {
    /** Separates a name from its stack. Neither can contain it. */
    private static final String STACK_SEPARATOR = "/";

    /**
     * The prefix of the marker entries for service names. It must not contain a slash, because nodes take a slash
     * in any name to mean that several stacks share the network.
     */
    private static final String SERVICE_PREFIX = "service ";

    public DnsZone {
        names = Immutable.sorted((Map<String, List<Ipv4Address>>) names);
    }

    /** A zone with service names only. */
    public DnsZone(SortedMap<String, List<Ipv4Address>> names) {
        this(names, Table.empty());
    }

    /**
     * Whether a service on the network has this full name, in lower case, with or without tasks.
     */
    public boolean hasService(String name) {
        return names.containsKey(serviceKey(name));
    }

    /** The key of the entry without addresses that marks a name as the full name of a service. */
    static String serviceKey(String name) {
        return SERVICE_PREFIX + name;
    }

    /** Whether an alias would be mistaken for a marker or a stack-scoped name. No program can query such an alias. */
    static boolean isReserved(String alias) {
        return alias.contains(STACK_SEPARATOR) || alias.startsWith(SERVICE_PREFIX);
    }

    /** The key of a name that is scoped to one stack. */
    public static String ofStack(String name, String stack) {
        return name + STACK_SEPARATOR + stack.toLowerCase(Locale.ROOT);
    }

    /** The stack of a stack-scoped name. */
    public static Optional<String> stack(String scopedName) {
        int end = scopedName.indexOf(STACK_SEPARATOR);
        return end < 0 ? Optional.empty() : Optional.of(scopedName.substring(end + STACK_SEPARATOR.length()));
    }
}
