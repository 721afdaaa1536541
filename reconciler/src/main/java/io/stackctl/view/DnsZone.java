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
 * The names of one network.
 *
 * @param names lower-case name to the addresses behind it, in ascending order: of the serving tasks, or of those that start
 *     while none serves; a service without either keeps its names, with no address. On nodes that know the services' own
 *     addresses, a service's name leads to that, and only {@code tasks.NAME} to the tasks. Where several stacks share the
 *     network, each name is there once more for each stack that has it ({@link #ofStack}): its tasks mean their own
 * @param hosts the containers on the network, by address; empty from managers before log format 6
 */
public record DnsZone(SortedMap<String, List<Ipv4Address>> names, Table<Ipv4Address, DnsHost> hosts) {
    /** Between a name and its stack: neither can hold it. */
    private static final String OF = "/";

    public DnsZone {
        names = Immutable.sorted((Map<String, List<Ipv4Address>>) names);
    }

    /** A zone with service names only. */
    public DnsZone(SortedMap<String, List<Ipv4Address>> names) {
        this(names, Table.empty());
    }

    /** How a name is there for one stack alone. */
    public static String ofStack(String name, String stack) {
        return name + OF + stack.toLowerCase(Locale.ROOT);
    }

    /** The name without its stack, if it has one. */
    public static String name(String ofStack) {
        int end = ofStack.indexOf(OF);
        return end < 0 ? ofStack : ofStack.substring(0, end);
    }

    /** The stack of a name that is there for one alone. */
    public static Optional<String> stack(String ofStack) {
        int end = ofStack.indexOf(OF);
        return end < 0 ? Optional.empty() : Optional.of(ofStack.substring(end + OF.length()));
    }
}
