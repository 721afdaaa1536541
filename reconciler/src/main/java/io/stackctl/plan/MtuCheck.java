package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.NetworkEncryption;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Vxlan;
import io.stackctl.spec.NetworkSpec;
import java.util.Comparator;
import java.util.Optional;

/** Validates the MTU that a user configured for a network. */
final class MtuCheck {
    private static final String OPTION = "com.docker.network.driver.mtu";

    /** The minimum and maximum MTU for IPv4. */
    private static final int MIN_MTU = 68;

    private static final int MAX_MTU = 65_535;

    /** The minimum MTU for IPv6. */
    private static final int MIN_IPV6_MTU = 1280;

    private MtuCheck() {}

    static Optional<Refusal> check(NetworkSpec spec) {
        int minimum = spec.ipv6().isPresent() ? MIN_IPV6_MTU : MIN_MTU;
        return configuredMtu(spec)
                .filter(text -> parseMtu(text).filter(mtu -> mtu >= minimum).isEmpty())
                .map(text -> new Refusal.UnfitOption(
                        spec.name(),
                        ("%s is \"%s\": specify a number from %d to %d%s, or omit the option to have the MTU chosen "
                                        + "automatically")
                                .formatted(
                                        OPTION,
                                        text,
                                        minimum,
                                        MAX_MTU,
                                        spec.ipv6().isPresent() ? " when IPv6 is enabled" : "")));
    }

    /** Warns about an MTU at which packets would be dropped or fragmented between nodes. */
    static Optional<String> warning(ClusterState state, NetworkSpec spec) {
        return state.nodes().size() < 2
                ? Optional.empty()
                : configuredMtu(spec).flatMap(MtuCheck::parseMtu).flatMap(mtu -> tooLarge(state, spec, mtu));
    }

    private static Optional<String> tooLarge(ClusterState state, NetworkSpec spec, int mtu) {
        int overhead = Vxlan.OVERHEAD + (NetworkEncryption.ofNew(state, spec) ? Vxlan.WIREGUARD_OVERHEAD : 0);
        return state.nodes()
                .values()
                .filter(node -> maxMtu(node, overhead) < mtu)
                .min(Comparator.comparingInt(node -> maxMtu(node, overhead)))
                .map(node ->
                        ("network %s: an MTU of %d (%s) is too large for traffic between nodes: the network interface "
                                        + "of node %s allows at most %d")
                                .formatted(
                                        spec.name(),
                                        mtu,
                                        OPTION,
                                        node.description().hostname(),
                                        maxMtu(node, overhead)));
    }

    /** The value 0 selects the engine's default. */
    private static Optional<String> configuredMtu(NetworkSpec spec) {
        return Optional.ofNullable(spec.driverOptions().get(OPTION)).filter(text -> !text.equals("0"));
    }

    private static Optional<Integer> parseMtu(String text) {
        return text.matches("[0-9]{1,5}")
                ? Optional.of(Integer.parseInt(text)).filter(mtu -> mtu >= MIN_MTU && mtu <= MAX_MTU)
                : Optional.empty();
    }

    private static int maxMtu(Node node, int overhead) {
        return node.description().dataPath().map(DataPath::mtu).orElse(MAX_MTU + overhead) - overhead;
    }
}
