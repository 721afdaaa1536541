package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that the node-to-node address range overlaps nothing else. */
class DataPathCheckTest {
    private final Deploys deploys = new Deploys("node-a");

    private static Subnet subnet(String text) {
        return Subnet.parse(text).orElseThrow();
    }

    private String problem(String range) {
        return DataPathCheck.of(deploys.state(), subnet(range)).orElse("");
    }

    @Test
    void aRangeOfItsOwnIsTakenAndOneThatSomethingElseHasIsNot() {
        var node = deploys.state().nodes().values().findFirst().orElseThrow();
        var host = HostNetworks.of(
                List.of(Ipv4Address.parse("172.20.0.7").orElseThrow()), List.of(subnet("172.21.0.0/16")));
        deploys.change(new Change.PutNode(node.with(node.description().with(host), Deploys.NOW)));
        var front = NetworkPlans.newNetwork(Specs.network("front"), Optional.empty(), deploys.context());
        deploys.change(new Change.PutNetwork(front.with(subnet("172.22.4.0/24"))));

        assertThat(problem("198.18.0.0/16")).isEmpty();
        assertThat(problem("172.30.0.0/20")).isEmpty();
        assertThat(problem("10.255.0.0/16"))
                .isEqualTo("range 10.255.0.0/16 overlaps 10.0.0.0/8, an address pool for container networks");
        assertThat(problem("172.20.0.0/16")).isEqualTo("range 172.20.0.0/16 is in use: node-a has address 172.20.0.7");
        assertThat(problem("172.21.8.0/24"))
                .isEqualTo("range 172.21.8.0/24 is in use: node-a has a route to 172.21.0.0/16");
        assertThat(problem("172.22.0.0/16"))
                .isEqualTo("range 172.22.0.0/16 overlaps network \"front\" (172.22.4.0/24)");
        assertThat(problem("172.0.0.0/8")).isEqualTo("range 172.0.0.0/8 must have a prefix length between 16 and 28");
        assertThat(problem("224.1.0.0/16")).startsWith("range 224.1.0.0/16 cannot be used for node addresses");
    }

    @Test
    void aNetworkGetsNoPartOfIt() {
        var pool = new NetworkSpec.Pool(subnet("198.19.4.0/24"), Optional.empty(), Optional.empty());
        var spec = new NetworkSpec(
                "back", "overlay", Immutable.emptyMap(), false, false, Immutable.emptyMap(), List.of(pool));
        var outcome = NetworkPlans.create(deploys.state(), spec, deploys.context());
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        NetworkPlans.Outcome.Refused.class,
                        refused -> assertThat(refused.why().message())
                                .contains(
                                        "subnet 198.19.4.0/24 overlaps 198.19.0.0/16, which nodes use for the routing mesh"));
    }
}
