package io.stackctl.cli.commands.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Platform;
import io.stackctl.spec.Subnet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OverlapChecksTest {
    private static Node node(String name, String address, String route) {
        var networks = HostNetworks.of(
                Ipv4Address.parse(address).stream().toList(),
                Subnet.parse(route).stream().toList());
        return new Node(
                new NodeId("id-" + name),
                1,
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                new TreeMap<>(),
                new Node.Description(name, new Platform("linux", "x86_64"), 1, 1, new TreeMap<>(), 2, Optional.empty())
                        .with(networks),
                new Node.NodeStatus(Node.State.READY, "", address + ":2377"),
                Instant.EPOCH,
                Instant.EPOCH);
    }

    private static NetworkState network(String name, String subnet, String... withoutAddress) {
        return new NetworkState(
                "id-" + name,
                name,
                Optional.empty(),
                "overlay",
                new TreeMap<>(),
                new TreeMap<>(),
                false,
                false,
                subnet,
                "",
                "",
                Instant.EPOCH,
                true,
                List.of(),
                List.of(),
                List.of(withoutAddress),
                Optional.empty());
    }

    @Test
    void eachOverlapNamesTheNetworkTheAddressesAndTheHost() {
        var nodes = List.of(
                node("m1", "10.0.3.7", "10.0.0.0/16"), node("m2", "10.0.9.8", "10.0.0.0/16"), node("m3", "", ""));
        var found = OverlapChecks.of(
                nodes, List.of(network("front", "10.0.3.0/24"), network("back", "10.0.4.0/24"), network("new", "")));

        assertThat(found)
                .extracting(finding -> finding.level() + " " + finding.text())
                .containsExactly(
                        "FAIL network front (10.0.3.0/24) contains the address 10.0.3.7 of m1",
                        "WARN back, front overlap 10.0.0.0/16, to which m1, m2 have a route");
        assertThat(found).noneMatch(finding -> finding.remedy().isEmpty());
    }

    @Test
    void servicesForWhichANetworkHasNoAddressAreNamed() {
        assertThat(AddressChecks.of(List.of(
                        network("back", "10.0.4.0/24"),
                        network("full", "10.0.3.0/30", "a", "b", "c", "d", "e", "f", "g"))))
                .extracting(finding -> finding.level() + " " + finding.text())
                .containsExactly("WARN network full (10.0.3.0/30) has no free address for a, b, c, d, e and 2 more");
    }

    @Test
    void anOlderNetworkNextToANodesSubnetIsNamedUnlessThePoolWasPlacedThere() {
        var nodes = List.of(node("m1", "10.0.1.7", "10.0.1.0/24"));
        var networks = List.of(network("old", "10.0.2.0/24"), network("new", "10.1.0.0/24"));
        assertThat(OverlapChecks.ofNodeAddressRanges(nodes, networks, List.of("10.0.0.0/8")))
                .extracting(finding -> finding.level() + " " + finding.text())
                .containsExactly("WARN 10.0.0.0/16, the range around the address of m1, contains old");
        assertThat(OverlapChecks.ofNodeAddressRanges(nodes, networks, List.of("10.0.2.0/23")))
                .isEmpty();
    }

    @Test
    void networksOfTheirOwnAreFine() {
        assertThat(OverlapChecks.of(
                        List.of(node("m1", "192.0.2.1", "192.0.2.0/24")), List.of(network("a", "10.0.0.0/24"))))
                .extracting(Finding::level)
                .containsExactly(Finding.Level.OK);
    }

    @Test
    void whatElseUsesTheRangeBetweenNodesIsNamed() {
        var range = Subnet.parse("198.19.0.0/16").orElseThrow();
        var clear = node("a", "192.168.1.2", "192.168.1.0/24");
        assertThat(OverlapChecks.ofDataPathRange(range, List.of(clear), List.of(network("front", "10.0.1.0/24")))
                        .level())
                .isEqualTo(Finding.Level.OK);
        var found = OverlapChecks.ofDataPathRange(
                range,
                List.of(clear, node("b", "198.19.249.2", "198.19.249.0/24"), node("c", "192.168.1.3", "198.18.0.0/15")),
                List.of(network("back", "198.19.1.0/24")));
        assertThat(found.text())
                .isEqualTo(
                        "198.19.0.0/16 is in use: b has 198.19.249.2, c has a route to 198.18.0.0/15, network back has 198.19.1.0/24");
        assertThat(found.remedy()).contains("--data-path-range");
    }

    @Test
    void theUseOfThePoolsIsShownAndWarnedOfNearTheirEnd() {
        var pools = List.of("10.20.0.0/16");
        assertThat(AddressChecks.ofPools(pools, 3, 256))
                .containsExactly(Finding.ok("pool use", "3 of 256 subnets of 10.20.0.0/16 are in use"));
        assertThat(AddressChecks.ofPools(pools, 250, 256))
                .extracting(Finding::level)
                .containsExactly(Finding.Level.WARN);
        assertThat(AddressChecks.ofPools(pools, 0, 0)).isEmpty();
    }
}
