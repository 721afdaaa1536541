package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Network;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests deploying networks with IPv6 enabled. */
class Ipv6NetworksTest {

    private final Deploys deploys = new Deploys("node-a");

    private static NetworkSpec network(String name, String subnet) {
        return new NetworkSpec(
                name,
                "overlay",
                Immutable.emptyMap(),
                false,
                false,
                Immutable.emptyMap(),
                List.of(),
                Optional.of(new NetworkSpec.Ipv6Pool(Ipv6Subnet.parse(subnet))));
    }

    private static StackSpec stack(NetworkSpec network) {
        return Specs.withNetworks(Specs.stack("demo", Specs.service("demo_web", network.name())), network);
    }

    @BeforeEach
    void nodesHaveIpv6() {
        var node = deploys.state().nodes().values().findFirst().orElseThrow();
        var path = new DataPath("", 1500).withIpv6(Optional.empty());
        deploys.change(new Change.PutNode(node.with(node.description().with(Optional.of(path)), Deploys.NOW)));
    }

    private List<Optional<NetworkSpec.Ipv6Pool>> made() {
        return deploys.state()
                .networks()
                .values()
                .map(Network::spec)
                .map(NetworkSpec::ipv6)
                .toList();
    }

    @Test
    void aNetworkKeepsWhatWasRequested() {
        var stack = stack(network("demo_default", "fd00:1:2:3::/64"));
        assertThat(deploys.accepted(stack, Deploys.PLAIN).warnings()).isEmpty();
        deploys.deploy(stack);
        assertThat(made()).containsExactly(stack.networks().getFirst().ipv6());
        assertThat(deploys.accepted(stack, Deploys.PLAIN).changes()).isEmpty();
    }

    @Test
    void aNetworkThatIsInUseWithoutIpv6StaysSo() {
        var stack = stack(network("demo_default", ""));
        deploys.deploy(stack(stack.networks().getFirst().withoutIpv6()));
        assertThat(made()).containsExactly(Optional.empty());

        var again = deploys.accepted(stack, Deploys.PLAIN);
        assertThat(again.changes()).isEmpty();
        assertThat(again.warnings())
                .singleElement()
                .asString()
                .contains("network demo_default was created without IPv6; to enable it");
    }

    @Test
    void aClientThatDeploysLearnsWhichHostsHaveNone() {
        deploys.change(new Change.PutNode(Deploys.node("node-b")));
        assertThat(deploys.accepted(stack(network("demo_default", "")), Deploys.PLAIN)
                        .warnings())
                .containsExactly(
                        "network demo_default: tasks on node-b have no IPv6 address; run \"stackctl doctor\" to see why");
    }

    @Test
    void aSubnetHasRoomIsForNetworksAndBelongsToOne() {
        deploys.deploy(stack(network("demo_default", "fd00:1:2:3::/64")));
        assertThat(refused("fd00:1:2:4::/112"))
                .isEqualTo(
                        "network \"other\": subnet fd00:1:2:4::/112 is too small: each container's IPv6 address ends with its IPv4 address, so use a prefix length of 96 or less, such as fd00:1:2:4::/64");
        assertThat(refused("fe80::/64"))
                .isEqualTo(
                        "network \"other\": subnet fe80::/64 cannot be used for a network: use a subnet of fd00::/8, or a global range assigned to you");
        assertThat(refused("fd00:1:2::/48"))
                .isEqualTo(
                        "network \"other\": subnet fd00:1:2::/48 overlaps network \"demo_default\" (fd00:1:2:3::/64);"
                                + " choose a different subnet, or omit it to have one allocated");
    }

    private String refused(String subnet) {
        return switch (NetworkPlans.create(deploys.state(), network("other", subnet), deploys.context())) {
            case NetworkPlans.Outcome.Refused(var why) -> why.message();
            case NetworkPlans.Outcome.Accepted(var network, var _) -> throw new AssertionError("accepted: " + network);
        };
    }
}
