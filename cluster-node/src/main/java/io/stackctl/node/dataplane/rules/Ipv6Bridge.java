package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.Ipv6Subnet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * A network with IPv6 addresses on this node.
 *
 * @param name the bridge's name
 * @param internal whether containers can reach only each other
 * @param services the task addresses behind each virtual IP; a virtual IP without tasks rejects connections immediately
 * @param startingTasks fallback backends for a virtual IP without serving tasks; only clients in the same stack use
 *     them
 */
public record Ipv6Bridge(
        String name,
        Ipv6Subnet subnet,
        boolean internal,
        SortedMap<Ipv6Address, List<Ipv6Address>> services,
        Table<Ipv6Address, StartingTasks<Ipv6Address>> startingTasks) {

    public Ipv6Bridge {
        services = Immutable.sorted((Map<Ipv6Address, List<Ipv6Address>>) services);
    }
}
