package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import java.util.List;
import java.util.Optional;

/** What stands against the IPv6 addresses of a network. */
final class Ipv6Check {
    private static final int NAMED_MOST = 5;

    /** What can be for networks: the addresses that anybody may have, and those that belong to nobody outside. */
    private static final List<Ipv6Subnet> USUAL = List.of(
            Ipv6Subnet.parse("2000::/3").orElseThrow(),
            Ipv6Subnet.parse("fc00::/7").orElseThrow());

    private Ipv6Check() {}

    /** The subnet that the user chose for a network that is yet to be made. */
    static Optional<Refusal> of(ClusterState state, NetworkSpec spec) {
        return spec.ipv6()
                .flatMap(NetworkSpec.Ipv6Pool::subnet)
                .flatMap(subnet -> inItself(subnet).or(() -> withNetworks(state, spec, subnet)))
                .map(why -> new Refusal.UnfitAddresses(spec.name(), why));
    }

    private static Optional<String> inItself(Ipv6Subnet subnet) {
        if (subnet.prefix() > Ipv6Subnet.LONGEST) {
            return Optional.of(
                    "subnet %s is too small: an IPv6 address here ends with the IPv4 address of its container, so take a prefix of %d or less, such as %s/64"
                            .formatted(subnet, Ipv6Subnet.LONGEST, subnet.base()));
        }
        return USUAL.stream().noneMatch(usual -> usual.prefix() <= subnet.prefix() && usual.contains(subnet.base()))
                ? Optional.of("subnet %s is not for networks: take a part of fd00::/8, or one that is yours"
                        .formatted(subnet))
                : Optional.empty();
    }

    /** Those on their way out keep their addresses until their last task has ended; the new network waits for that. */
    private static Optional<String> withNetworks(ClusterState state, NetworkSpec spec, Ipv6Subnet subnet) {
        return Owners.networks(state)
                .filter(other -> !other.name().equals(spec.name()))
                .flatMap(other -> other
                        .ipv6()
                        .or(() -> other.spec().ipv6().flatMap(NetworkSpec.Ipv6Pool::subnet))
                        .filter(subnet::overlaps)
                        .map(taken ->
                                "subnet %s overlaps network \"%s\" (%s); choose another one, or none and the cluster does"
                                        .formatted(subnet, other.name(), taken))
                        .stream())
                .findFirst();
    }

    /**
     * The network as it can be now. Before every manager can keep them it has no IPv6 addresses, and one that containers are on never gets
     * any: there they would have to be made anew.
     */
    static NetworkSpec possible(ClusterState state, NetworkSpec asked) {
        return asked.ipv6().isPresent() && (!state.settings().givesIpv6() || isUsedWithout(state, asked))
                ? asked.withoutIpv6()
                : asked;
    }

    private static boolean isUsedWithout(ClusterState state, NetworkSpec asked) {
        return Owners.network(state, asked.name())
                        .filter(live -> live.spec().ipv6().isEmpty())
                        .isPresent()
                && !Users.of(state).ofNetwork(asked.name()).isEmpty();
    }

    /** What whoever asked for IPv6 addresses should know. */
    static Optional<String> warning(ClusterState state, NetworkSpec asked) {
        if (asked.ipv6().isEmpty()) {
            return Optional.empty();
        }
        if (!state.settings().givesIpv6()) {
            return Optional.of("network " + asked.name() + " has no IPv6 addresses: not every manager knows them yet;"
                    + " upgrade them all, then remove the network and deploy again");
        }
        if (isUsedWithout(state, asked)) {
            return Optional.of(
                    "network " + asked.name() + " was made without IPv6 addresses; to change that, remove all"
                            + " services from it and the network, and deploy again");
        }
        var without = state.nodes()
                .values()
                .filter(node -> node.description().engine().isPresent() && !node.hasIpv6())
                .toList();
        return without.isEmpty() ? Optional.empty() : Optional.of(text(asked, without));
    }

    private static String text(NetworkSpec asked, List<Node> without) {
        var names = without.stream()
                .limit(NAMED_MOST)
                .map(node -> node.description().hostname())
                .toList();
        return "network " + asked.name() + ": tasks on " + String.join(", ", names)
                + (without.size() > NAMED_MOST ? " and " + (without.size() - NAMED_MOST) + " more" : "")
                + " have no IPv6 address; \"stackctl doctor\" says why";
    }
}
