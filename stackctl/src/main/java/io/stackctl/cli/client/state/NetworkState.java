package io.stackctl.cli.client.state;

import io.stackctl.inspect.InspectedNetwork;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A cluster network and its members.
 *
 * @param stackName the owning stack; empty for a standalone network
 * @param subnet such as {@code 10.0.1.0/24}; empty until it is allocated
 * @param gateway the first node's gateway address; empty without a subnet
 * @param range the part of the subnet from which tasks get their addresses; empty for the whole subnet
 * @param used whether any service is attached
 * @param services the attached services. This list and {@code nodes}, the nodes that run tasks on the network, are
 *     empty unless they were requested
 * @param servicesWithoutVirtualIp the names of services for which no virtual IP was available
 * @param ipv6 the IPv6 subnet; empty if the network has none
 */
public record NetworkState(
        String id,
        String name,
        Optional<String> stackName,
        String driver,
        SortedMap<String, String> options,
        SortedMap<String, String> labels,
        boolean internal,
        boolean attachable,
        String subnet,
        String gateway,
        String range,
        Instant createdAt,
        boolean used,
        List<Member> services,
        List<AttachedNode> nodes,
        List<String> servicesWithoutVirtualIp,
        Optional<Ipv6Subnet> ipv6) {
    /** Returns whether this is the ingress network of the routing mesh. */
    public boolean ingress() {
        return name.equals(NetworkSpec.INGRESS) && stackName.isEmpty();
    }

    /** Returns the network's {@code inspect} data, without its members. */
    public InspectedNetwork toInspectedNetwork() {
        return new InspectedNetwork(
                id,
                name,
                createdAt,
                driver,
                options,
                labels,
                internal,
                attachable,
                ingress(),
                subnet.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new InspectedNetwork.Addresses(subnet, range, gateway)),
                ipv6.map(ipv6Subnet -> new InspectedNetwork.Addresses(ipv6Subnet.toString(), "", ipv6(gateway))));
    }

    /**
     * Returns the IPv6 address that corresponds to an IPv4 address on this network, or an empty string if there is
     * none.
     */
    public String ipv6(String address) {
        return ipv6.flatMap(subnet -> Ipv4Address.parse(address).map(subnet::deriveFrom))
                .map(Ipv6Address::toString)
                .orElse("");
    }

    /**
     * An attached service. {@code address} is its virtual IP, or empty if its name resolves to its tasks' addresses.
     */
    public record Member(String id, String name, String address, List<Endpoint> tasks) {}

    /** An attached task. {@code node} and {@code container} are IDs, empty until assigned. */
    public record Endpoint(String id, String name, String address, String node, String container) {}

    /**
     * A node on the network. {@code address} is where other nodes reach it; {@code gateway} is its own address on the
     * network.
     */
    public record AttachedNode(String id, String hostname, String address, String gateway) {}
}
