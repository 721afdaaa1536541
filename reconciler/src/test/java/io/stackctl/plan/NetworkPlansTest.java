package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Vxlan;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests creating and removing standalone networks, and the validation of their addresses. */
class NetworkPlansTest {
    private final Deploys deploys = new Deploys("node-a");

    private static NetworkSpec network(String name, String subnet, String gateway, String range) {
        var pool = new NetworkSpec.Pool(
                Subnet.parse(subnet).orElseThrow(), Ipv4Address.parse(gateway), Subnet.parse(range));
        return new NetworkSpec(
                name, "overlay", Immutable.emptyMap(), false, false, Immutable.emptyMap(), List.of(pool));
    }

    private Network made(NetworkSpec spec) {
        return switch (NetworkPlans.create(deploys.state(), spec, deploys.context())) {
            case NetworkPlans.Outcome.Refused(var why) -> throw new AssertionError(why.message());
            case NetworkPlans.Outcome.Accepted(var network, var changes) -> {
                deploys.apply(changes);
                yield network;
            }
        };
    }

    private static String why(NetworkPlans.Outcome outcome) {
        return switch (outcome) {
            case NetworkPlans.Outcome.Refused(var why) -> why.message();
            case NetworkPlans.Outcome.Accepted(var network, var _) -> throw new AssertionError("accepted: " + network);
        };
    }

    private String refused(NetworkSpec spec) {
        return why(NetworkPlans.create(deploys.state(), spec, deploys.context()));
    }

    @Test
    void aSubnetBelongsToOneNetworkAndHoldsNoNode() {
        made(network("front", "10.70.0.0/24", "", ""));

        assertThat(refused(network("back", "10.70.0.128/25", "", "")))
                .isEqualTo(
                        "network \"back\": subnet 10.70.0.128/25 overlaps network \"front\" (10.70.0.0/24); choose a different subnet, or omit it to have one allocated");
        assertThat(refused(network("back", "10.0.0.0/24", "", "")))
                .startsWith("network \"back\": subnet 10.0.0.0/24 contains the address of node node-a (10.0.0.1)");
    }

    @Test
    void aSubnetHoldsNoOtherAddressOfANodeAndReportsRoutesThere() {
        var node = deploys.state().nodes().values().findFirst().orElseThrow();
        var networks = HostNetworks.of(
                List.of(Ipv4Address.parse("10.80.0.7").orElseThrow()),
                List.of(
                        Subnet.parse("10.80.0.0/16").orElseThrow(),
                        Subnet.parse("0.0.0.0/1").orElseThrow()));
        deploys.change(new Change.PutNode(node.with(node.description().with(networks), Deploys.NOW)));

        assertThat(refused(network("back", "10.80.0.0/24", "", "")))
                .startsWith("network \"back\": subnet 10.80.0.0/24 contains the address of node node-a (10.80.0.7)");
        var warning =
                "network back: subnet 10.80.1.0/24 overlaps 10.80.0.0/16, which node node-a has a route to: hosts in the overlapping range will be unreachable from nodes on this network";
        var back = network("back", "10.80.1.0/24", "", "");
        assertThat(NetworkPlans.warnings(deploys.state(), back)).containsExactly(warning);
        assertThat(NetworkPlans.warnings(deploys.state(), network("back", "10.81.0.0/24", "", "")))
                .isEmpty();
        var stack = Specs.withNetworks(Specs.stack("demo", Specs.service("demo_web", "back")), back);
        assertThat(deploys.accepted(stack, Deploys.PLAIN).warnings()).containsExactly(warning);
        deploys.deploy(stack);
        assertThat(deploys.accepted(stack, Deploys.PLAIN).warnings()).isEmpty();
    }

    @Test
    void packetsAreAsLargeAsTheUserSpecifiesWhereThatIsASizeAndFits() {
        deploys.change(new Change.PutNode(Deploys.node("node-b")));
        for (var node : deploys.state().nodes().values().toList()) {
            var path = new DataPath("", node.id().value().equals("node-b") ? 1400 : 1500);
            deploys.change(new Change.PutNode(node.with(node.description().with(Optional.of(path)), Deploys.NOW)));
        }
        assertThat(refused(sized("a", "large")))
                .isEqualTo(
                        "network \"a\": com.docker.network.driver.mtu is \"large\": specify a number from 68 to 65535, or omit the option to have the MTU chosen automatically");
        assertThat(NetworkPlans.warnings(deploys.state(), sized("a", "1450")))
                .containsExactly(
                        "network a: an MTU of 1450 (com.docker.network.driver.mtu) is too large for traffic between nodes: the network interface of node node-b allows at most 1350");
        assertThat(NetworkPlans.warnings(deploys.state(), sized("a", "1350"))).isEmpty();
        assertThat(made(sized("a", "1350")).spec().driverOptions()).containsValue("1350");
    }

    @Test
    void aClientThatCreatesAnEncryptedNetworkLearnsWhichNodesHaveNoWireguard() {
        var secret = encrypted("a");
        assertThat(NetworkPlans.warnings(deploys.state(), secret)).isEmpty();

        deploys.change(new Change.PutNode(Deploys.node("node-b")));
        assertThat(NetworkPlans.warnings(deploys.state(), secret))
                .containsExactly(
                        "network a is encrypted, but no node has WireGuard: all of its tasks are scheduled on one node");
        var able = deploys.state().nodes().values().findFirst().orElseThrow();
        var path = new DataPath("", 1500).withWireguardKey("key");
        deploys.change(new Change.PutNode(able.with(able.description().with(Optional.of(path)), Deploys.NOW)));
        assertThat(NetworkPlans.warnings(deploys.state(), secret))
                .containsExactly(
                        "network a is encrypted: node-b has no WireGuard and cannot run new tasks on this network while other nodes have tasks on it");
        assertThat(made(secret).spec().encrypted()).isTrue();
    }

    @Test
    void aNetworkThatWasCreatedBeforeStaysReadableAndEachDeployReportsIt() {
        deploys.change(new Change.PutNode(Deploys.node("node-b")));
        var stack = Specs.withNetworks(Specs.stack("demo", Specs.service("demo_web", "demo_a")), encrypted("demo_a"));
        deploys.deploy(stack);
        var old = deploys.state().networks().values().findFirst().orElseThrow();
        deploys.change(new Change.PutNetwork(old.with(new Vxlan(Vxlan.FIRST, 1450, false))));

        assertThat(deploys.accepted(stack, Deploys.PLAIN).warnings())
                .singleElement()
                .asString()
                .startsWith("network demo_a: traffic between nodes is not encrypted");
    }

    private static NetworkSpec encrypted(String name) {
        var options = Immutable.sorted(Map.of("encrypted", ""));
        return new NetworkSpec(name, "overlay", options, false, false, Immutable.emptyMap(), List.of());
    }

    private static NetworkSpec sized(String name, String mtu) {
        var options = Immutable.sorted(Map.of("com.docker.network.driver.mtu", mtu));
        return new NetworkSpec(name, "overlay", options, false, false, Immutable.emptyMap(), List.of());
    }

    @Test
    void aSubnetIsFreeAgainOnceItsNetworkIsBeingRemoved() {
        var front = made(network("front", "10.70.0.0/24", "", ""));
        deploys.apply(((NetworkPlans.Outcome.Accepted) NetworkPlans.remove(deploys.state(), front, false)).changes());

        assertThat(made(network("front", "10.70.0.0/24", "", "")).id()).isNotEqualTo(front.id());
    }

    @Test
    void gatewayAndRangeLieInTheSubnet() {
        assertThat(refused(network("a", "10.70.0.0/24", "10.71.0.1", "")))
                .contains("no matching subnet for gateway 10.71.0.1");
        assertThat(refused(network("a", "10.70.0.0/24", "10.70.0.255", "")))
                .contains("the host addresses of 10.70.0.0/24 are 10.70.0.1 to 10.70.0.254");
        assertThat(refused(network("a", "10.70.0.0/24", "", "10.70.0.0/16")))
                .contains("no matching subnet for range 10.70.0.0/16");
        assertThat(refused(network("a", "10.70.0.0/31", "", "")))
                .contains("must have a prefix length between 8 and 30");
        assertThat(refused(network("a", "127.1.0.0/24", "", ""))).contains("cannot be used for a network");
        assertThat(refused(network("a", "240.0.0.0/24", "", ""))).contains("cannot be used for a network");
    }

    @Test
    void oneThatServicesAreOnStaysAndIsNobodysToLose() {
        var front = made(Specs.network("front"));
        deploys.deploy(Specs.stack("demo", Specs.service("demo_web", "front")));
        deploys.settle();

        assertThat(why(NetworkPlans.remove(deploys.state(), front, false)))
                .isEqualTo("network 'front' is in use by the following service: demo_web");
        deploys.apply(
                ((StackRemoval.Outcome.Removing) StackRemoval.plan(deploys.state(), "demo", Deploys.NOW)).changes());
        assertThat(Owners.network(deploys.state(), "front").map(Network::id)).isEqualTo(Optional.of(front.id()));
        assertThat(NetworkPlans.remove(deploys.state(), front, false))
                .isInstanceOf(NetworkPlans.Outcome.Accepted.class);
    }

    @Test
    void anotherLabelLeavesTheNetworkAsItIs() {
        deploys.deploy(Specs.stack("demo", Specs.service("demo_web")));
        var before = Owners.network(deploys.state(), "demo_default")
                .orElseThrow()
                .with(Subnet.parse("10.70.0.0/24").orElseThrow())
                .with(new Vxlan(Vxlan.FIRST, 1450, false));
        deploys.change(new Change.PutNetwork(before));
        var labeled = new NetworkSpec(
                "demo_default",
                "overlay",
                Immutable.emptyMap(),
                false,
                false,
                Immutable.sorted(Map.of("team", "a")),
                List.of());

        deploys.deploy(Specs.withNetworks(Specs.stack("demo", Specs.service("demo_web")), labeled));

        assertThat(Owners.network(deploys.state(), "demo_default")).contains(before.with(labeled));
    }

    @Test
    void whatTheClusterAndTheEngineHaveThemselvesIsNeitherCreatedNorRemoved() {
        assertThat(refused(Specs.network("ingress")))
                .isEqualTo("operation is not permitted on predefined ingress network");
        assertThat(refused(Specs.network("host"))).isEqualTo("operation is not permitted on predefined host network");
        assertThat(NetworkPlans.unknown(deploys.state(), "bridge").message())
                .isEqualTo("bridge is a pre-defined network and cannot be removed");
    }
}
