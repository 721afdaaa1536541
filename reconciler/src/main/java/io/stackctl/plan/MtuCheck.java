package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Vxlan;
import io.stackctl.spec.NetworkSpec;
import java.util.Comparator;
import java.util.Optional;

/** Validates the MTU that a user configured for a network. */
final class MtuCheck {
    private static final String OPTION = "com.docker.network.driver.mtu";

    /** The minimum and maximum MTU for IPv4. */
    private static final int LEAST = 68;

    private static final int MOST = 65_535;

    /** The minimum MTU for IPv6. */
    private static final int LEAST_IPV6 = 1280;

    private MtuCheck() {}

    static Optional<Refusal> of(NetworkSpec spec) {
        int least = spec.ipv6().isPresent() ? LEAST_IPV6 : LEAST;
        return chosen(spec)
                .filter(text -> size(text).filter(size -> size >= least).isEmpty())
                .map(text -> new Refusal.UnfitOption(
                        spec.name(),
                        ("%s is \"%s\": specify a number from %d to %d%s, or omit the option to have the MTU chosen "
                                        + "automatically")
                                .formatted(
                                        OPTION,
                                        text,
                                        least,
                                        MOST,
                                        spec.ipv6().isPresent() ? " when IPv6 is enabled" : "")));
    }

    /** Warns about an MTU at which packets would be dropped or fragmented between nodes. */
    static Optional<String> warning(ClusterState state, NetworkSpec spec) {
        return state.nodes().size() < 2
                ? Optional.empty()
                : chosen(spec).flatMap(MtuCheck::size).flatMap(size -> tooLarge(state, spec, size));
    }

    private static Optional<String> tooLarge(ClusterState state, NetworkSpec spec, int size) {
        return state.nodes()
                .values()
                .filter(node -> fits(node, spec) < size)
                .min(Comparator.comparingInt(node -> fits(node, spec)))
                .map(node ->
                        ("network %s: an MTU of %d (%s) is too large for traffic between nodes: the network interface "
                                        + "of node %s allows at most %d")
                                .formatted(
                                        spec.name(),
                                        size,
                                        OPTION,
                                        node.description().hostname(),
                                        fits(node, spec)));
    }

    /** The value 0 selects the engine's default. */
    private static Optional<String> chosen(NetworkSpec spec) {
        return Optional.ofNullable(spec.driverOptions().get(OPTION)).filter(text -> !text.equals("0"));
    }

    private static Optional<Integer> size(String text) {
        return text.matches("[0-9]{1,5}")
                ? Optional.of(Integer.parseInt(text)).filter(size -> size >= LEAST && size <= MOST)
                : Optional.empty();
    }

    private static int fits(Node node, NetworkSpec spec) {
        int grows = Vxlan.OVERHEAD + (spec.encrypted() ? Vxlan.WIREGUARD_OVERHEAD : 0);
        return node.description().dataPath().map(DataPath::mtu).orElse(MOST + grows) - grows;
    }
}
