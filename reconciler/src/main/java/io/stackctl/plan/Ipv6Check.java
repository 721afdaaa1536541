package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import java.util.List;
import java.util.Optional;

/** Validates the IPv6 configuration of a network. */
final class Ipv6Check {
    private static final int MAX_LISTED_NODES = 5;

    /** The ranges that networks can use: global unicast and unique local addresses. */
    private static final List<Ipv6Subnet> ALLOWED_RANGES = List.of(
            Ipv6Subnet.parse("2000::/3").orElseThrow(),
            Ipv6Subnet.parse("fc00::/7").orElseThrow());

    private Ipv6Check() {}

    /** Validates the configured subnet of a network that is about to be created. */
    static Optional<Refusal> check(ClusterState state, NetworkSpec spec) {
        return spec.ipv6()
                .flatMap(NetworkSpec.Ipv6Pool::subnet)
                .flatMap(subnet -> checkSubnet(subnet).or(() -> conflictWithNetworks(state, spec, subnet)))
                .map(reason -> new Refusal.UnfitAddresses(spec.name(), reason));
    }

    private static Optional<String> checkSubnet(Ipv6Subnet subnet) {
        if (subnet.prefix() > Ipv6Subnet.LONGEST) {
            return Optional.of(
                    ("subnet %s is too small: each container's IPv6 address ends with its IPv4 address, so use a "
                                    + "prefix length of %d or less, such as %s/64")
                            .formatted(subnet, Ipv6Subnet.LONGEST, subnet.base()));
        }
        return ALLOWED_RANGES.stream()
                        .noneMatch(range -> range.prefix() <= subnet.prefix() && range.contains(subnet.base()))
                ? Optional.of(
                        "subnet %s cannot be used for a network: use a subnet of fd00::/8, or a global range assigned to you"
                                .formatted(subnet))
                : Optional.empty();
    }

    /**
     * Describes an overlap with another network's IPv6 subnet. Networks that are being removed are ignored: they keep
     * their subnet until their last task has ended, and the new network waits for that.
     */
    private static Optional<String> conflictWithNetworks(ClusterState state, NetworkSpec spec, Ipv6Subnet subnet) {
        return Owners.networks(state)
                .filter(other -> !other.name().equals(spec.name()))
                .flatMap(other -> other
                        .ipv6()
                        .or(() -> other.spec().ipv6().flatMap(NetworkSpec.Ipv6Pool::subnet))
                        .filter(subnet::overlaps)
                        .map(taken ->
                                "subnet %s overlaps network \"%s\" (%s); choose a different subnet, or omit it to have one allocated"
                                        .formatted(subnet, other.name(), taken))
                        .stream())
                .findFirst();
    }

    /**
     * Returns the spec without IPv6 if the network is already in use without it, because its containers would have to
     * be recreated.
     */
    static NetworkSpec effectiveSpec(ClusterState state, NetworkSpec requested) {
        return requested.ipv6().isPresent() && isInUseWithoutIpv6(state, requested)
                ? requested.withoutIpv6()
                : requested;
    }

    private static boolean isInUseWithoutIpv6(ClusterState state, NetworkSpec requested) {
        return Owners.network(state, requested.name())
                        .filter(live -> live.spec().ipv6().isEmpty())
                        .isPresent()
                && !ObjectUsage.of(state).ofNetwork(requested.name()).isEmpty();
    }

    /** The warning, if any, for a network that requests IPv6. */
    static Optional<String> warning(ClusterState state, NetworkSpec requested) {
        if (requested.ipv6().isEmpty()) {
            return Optional.empty();
        }
        if (isInUseWithoutIpv6(state, requested)) {
            return Optional.of(
                    "network " + requested.name()
                            + " was created without IPv6; to enable it, remove its services and the network, then deploy again");
        }
        var unsupported = state.nodes()
                .values()
                .filter(node -> node.description().engine().isPresent() && !node.hasIpv6())
                .toList();
        return unsupported.isEmpty() ? Optional.empty() : Optional.of(unsupportedWarning(requested, unsupported));
    }

    private static String unsupportedWarning(NetworkSpec requested, List<Node> unsupported) {
        var names = unsupported.stream()
                .limit(MAX_LISTED_NODES)
                .map(node -> node.description().hostname())
                .toList();
        return "network " + requested.name() + ": tasks on " + String.join(", ", names)
                + (unsupported.size() > MAX_LISTED_NODES
                        ? " and " + (unsupported.size() - MAX_LISTED_NODES) + " more"
                        : "")
                + " have no IPv6 address; run \"stackctl doctor\" to see why";
    }
}
