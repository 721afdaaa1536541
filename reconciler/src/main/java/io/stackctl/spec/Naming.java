package io.stackctl.spec;

import java.util.List;
import java.util.Optional;

/**
 * A container's hostname and DNS settings.
 *
 * @param hosts extra entries for the hosts file, in compose file order
 * @param servers DNS servers to use instead of the cluster's
 */
public record Naming(
        Optional<String> hostname,
        Optional<String> domain,
        List<Host> hosts,
        List<String> servers,
        List<String> search,
        List<String> options) {
    /** One line of the hosts file. {@code address} may be {@code host-gateway}. */
    public record Host(String name, String address) {}

    public static final Naming DEFAULT =
            new Naming(Optional.empty(), Optional.empty(), List.of(), List.of(), List.of(), List.of());

    public Naming {
        hosts = List.copyOf(hosts);
        servers = List.copyOf(servers);
        search = List.copyOf(search);
        options = List.copyOf(options);
    }
}
