package io.stackctl.node.dataplane;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DnsZone;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.Transit;
import io.stackctl.view.TransitNodes;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the responses to IPv6 address queries. There are three nodes with one task each. The local task has 10.1.0.1,
 * and the third node gives its containers only IPv4 addresses.
 */
class Ipv6NamesTest {
    private static final NetworkId SHOP = new NetworkId("shop");

    private static Ipv4Address address(String text) {
        return Ipv4Address.parse(text).orElseThrow();
    }

    private static List<Ipv4Address> addresses(String... texts) {
        return Stream.of(texts).map(Ipv6NamesTest::address).toList();
    }

    private static Transit transit(boolean here) {
        var paths = Map.of(
                address("198.19.0.1"), "192.0.2.1",
                address("198.19.0.2"), "192.0.2.2",
                address("198.19.0.3"), "192.0.2.3");
        var ipv6 = here ? addresses("198.19.0.1", "198.19.0.2") : addresses("198.19.0.2");
        return new Transit(
                address("198.19.0.1"),
                4789,
                Transit.USUAL_PREFIX,
                new TransitNodes(
                        Immutable.sorted(paths),
                        Collections.emptySortedSet(),
                        Immutable.emptyMap(),
                        Immutable.sorted(ipv6)),
                ClusterSettings.WIREGUARD_PORT);
    }

    private static NodeDnsDirectory names(boolean here, String subnet) {
        var spec =
                new NetworkSpec("shop", "overlay", Immutable.emptyMap(), false, true, Immutable.emptyMap(), List.of());
        var network = new NetworkAssignment(
                SHOP,
                spec,
                Subnet.parse("10.1.0.0/24").orElseThrow(),
                address("10.1.0.241"),
                Optional.empty(),
                Optional.empty(),
                Ipv6Subnet.parse(subnet));
        var zone = new DnsZone(Immutable.sorted(Map.of(
                "web",
                addresses("10.1.0.100"),
                "tasks.web",
                addresses("10.1.0.1", "10.1.0.2", "10.1.0.3"),
                "old",
                addresses("10.1.0.101"),
                "idle",
                addresses("10.1.0.102"),
                "visitor",
                addresses("10.1.0.242"))));
        var endpoints = Table.<Ipv4Address, String>empty()
                .with(address("10.1.0.1"), "192.0.2.1")
                .with(address("10.1.0.2"), "192.0.2.2")
                .with(address("10.1.0.3"), "192.0.2.3")
                .with(address("10.1.0.242"), "192.0.2.2");
        var services = Table.<Ipv4Address, List<Ipv4Address>>empty()
                .with(address("10.1.0.100"), addresses("10.1.0.1", "10.1.0.3"))
                .with(address("10.1.0.101"), addresses("10.1.0.3"))
                .with(address("10.1.0.102"), List.of());
        var own = task("here").on("shop", "10.1.0.1").build();
        var nodeState = new DesiredNodeState(
                new Revision(1),
                new NodeId("node-1"),
                Immutable.sorted(Map.of(own.key(), own)),
                Immutable.sorted(Map.of(SHOP, network)),
                Immutable.sorted(Map.of(SHOP, zone)),
                List.of(),
                Immutable.sorted(Map.of(SHOP, endpoints)),
                Optional.of(transit(here)),
                Immutable.sorted(Map.of(SHOP, services)));
        return new NodeDnsDirectory(nodeState, NodeClients.NONE.next(nodeState));
    }

    private static String ipv6(NodeDnsDirectory names, String name) {
        return String.join(
                " ",
                names.addresses("shop", name, Optional.empty(), Optional.empty()).orElseThrow().stream()
                        .filter(Inet6Address.class::isInstance)
                        .map(InetAddress::getHostAddress)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "web,       fd00:7:0:0:0:0:a01:64",
        "tasks.web, fd00:7:0:0:0:0:a01:1 fd00:7:0:0:0:0:a01:2",
        "idle,      fd00:7:0:0:0:0:a01:66",
        "old,       ''"
    })
    void aNameResolvesToWhatCanBeReached(String name, String response) {
        assertThat(ipv6(names(true, "fd00:7::/64"), name)).isEqualTo(response);
        assertThat(ipv6(names(false, "fd00:7::/64"), name))
                .as("without IPv6 on this node")
                .isEmpty();
        assertThat(ipv6(names(true, ""), name)).as("on a network without IPv6").isEmpty();
    }

    /** The user who started the container may have chosen any address for it. */
    @Test
    void aContainerThatHasJoinedIsReachedByIpv4() {
        assertThat(ipv6(names(true, "fd00:7::/64"), "visitor")).isEmpty();
    }

    @Test
    void anAddressHasTheNameOfItsTask() {
        var names = names(true, "fd00:7::/64");
        assertThat(names.reverseLookup("shop", InetAddress.ofLiteral("fd00:7::a01:1")))
                .isEqualTo(names.reverseLookup("shop", InetAddress.ofLiteral("10.1.0.1")))
                .isPresent();
        assertThat(names.reverseLookup("shop", InetAddress.ofLiteral("fd00:8::a01:1")))
                .isEmpty();
    }
}
