package io.stackctl.cluster;

import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A host's own IPv4 addresses and routes. A container network that overlapped them would cut the host off from those
 * destinations.
 *
 * @param addresses the host's addresses
 * @param routes the host's routes except the default route, plus single addresses that the host depends on, such as its
 *     DNS server
 */
public record HostNetworks(List<Ipv4Address> addresses, List<Subnet> routes) {
    public static final HostNetworks NONE = new HostNetworks(List.of(), List.of());

    /**
     * A route with this prefix length or shorter is part of a default route. VPNs split the default route into two or
     * more parts.
     */
    private static final int MAX_DEFAULT_ROUTE_PREFIX = 7;

    public HostNetworks {
        addresses = List.copyOf(addresses);
        routes = List.copyOf(routes);
    }

    /**
     * Sorts the addresses and routes, so that the order in which the host reports them does not matter. If there are
     * too many routes, keeps the widest.
     */
    public static HostNetworks of(Collection<Ipv4Address> addresses, Collection<Subnet> routes) {
        return new HostNetworks(
                addresses.stream()
                        .distinct()
                        .sorted()
                        .limit(Limits.HOST_ADDRESSES)
                        .toList(),
                routes.stream()
                        .filter(route -> route.prefix() > MAX_DEFAULT_ROUTE_PREFIX)
                        .distinct()
                        .sorted(Comparator.comparingInt(Subnet::prefix).thenComparing(Comparator.naturalOrder()))
                        .limit(Limits.HOST_ROUTES)
                        .toList());
    }

    /** Returns a copy with additional routes. */
    public HostNetworks withRoutes(Collection<Subnet> additional) {
        return of(addresses, Stream.concat(routes.stream(), additional.stream()).toList());
    }

    /** Returns an address of the host within the subnet, if any. */
    public Optional<Ipv4Address> addressIn(Subnet subnet) {
        return addresses.stream().filter(subnet::contains).findFirst();
    }

    /** Returns the most specific route that overlaps the subnet. */
    public Optional<Subnet> routeInto(Subnet subnet) {
        return routes.stream().filter(subnet::overlaps).max(Comparator.comparingInt(Subnet::prefix));
    }
}
