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
 *     their own stack
 * @param hosts the containers on the network, by address; empty from managers before log format 6
 */
public record DnsZone(SortedMap<String, List<Ipv4Address>> names, Table<Ipv4Address, DnsHost> hosts) {
    /** Separates a name from its stack. Neither can contain it. */
    private static final String OF = "/";

    public DnsZone {
        names = Immutable.sorted((Map<String, List<Ipv4Address>>) names);
    }

    /** A zone with service names only. */
    public DnsZone(SortedMap<String, List<Ipv4Address>> names) {
        this(names, Table.empty());
    }

    /** The key of a name that is scoped to one stack. */
    public static String ofStack(String name, String stack) {
        return name + OF + stack.toLowerCase(Locale.ROOT);
    }

    /** Strips the stack, if any, from a name. */
    public static String name(String ofStack) {
        int end = ofStack.indexOf(OF);
        return end < 0 ? ofStack : ofStack.substring(0, end);
    }

    /** The stack of a stack-scoped name. */
    public static Optional<String> stack(String ofStack) {
        int end = ofStack.indexOf(OF);
        return end < 0 ? Optional.empty() : Optional.of(ofStack.substring(end + OF.length()));
    }
}
