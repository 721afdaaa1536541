package io.stackctl.spec;

import java.util.List;
import java.util.Optional;

/**
 * A container's hostname and DNS settings.
 *
 * @param hosts extra entries for the hosts file, in compose file order
 * @param servers DNS servers to use instead of the cluster's
 */
public record ContainerDns(
        Optional<String> hostname,
        Optional<String> domain,
        List<Host> hosts,
        List<String> servers,
        List<String> search,
        List<String> options) {
    /** One line of the hosts file. {@code address} may be {@code host-gateway}. */
    public record Host(String name, String address) {}

    public static final ContainerDns DEFAULT =
            new ContainerDns(Optional.empty(), Optional.empty(), List.of(), List.of(), List.of(), List.of());

    public ContainerDns {
        hosts = List.copyOf(hosts);
        servers = List.copyOf(servers);
        search = List.copyOf(search);
        options = List.copyOf(options);
    }

    /** The DNS servers that are IP addresses. Other values have no effect, and Docker 29 clients cannot parse them. */
    public List<String> validServers() {
        return servers.stream().filter(ContainerDns::isServer).toList();
    }

    /** Whether the text is an IP address in the strict sense: no leading zeros, and a zone only for IPv6. */
    public static boolean isServer(String text) {
        int zone = text.indexOf('%');
        var address = zone < 0 || zone == text.length() - 1 ? text : text.substring(0, zone);
        var last = address.substring(address.lastIndexOf(':') + 1);
        boolean dotted = Ipv4Address.parse(last)
                .filter(parsed -> parsed.toString().equals(last))
                .isPresent();
        return address.contains(":")
                ? Ipv6Address.parse(address).isPresent() && (dotted || !last.contains("."))
                : dotted && zone < 0;
    }
}
