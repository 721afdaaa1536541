package io.stackctl.cli.commands.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.Platform;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class Ipv6ChecksTest {
    private static final DataPath PATH = new DataPath("", 1500);

    private static Node node(String name, Optional<DataPath> path) {
        return new Node(
                new NodeId("id-" + name),
                1,
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                new TreeMap<>(),
                new Node.Description(name, new Platform("linux", "x86_64"), 1, 1, new TreeMap<>(), 5, Optional.empty())
                        .with(path),
                new Node.NodeStatus(Node.State.READY, "", ""),
                Instant.EPOCH,
                Instant.EPOCH);
    }

    private static NetworkState network(String name, String ipv6) {
        return new NetworkState(
                "id-" + name,
                name,
                Optional.empty(),
                "overlay",
                new TreeMap<>(),
                new TreeMap<>(),
                false,
                false,
                "10.0.1.0/24",
                "10.0.1.1",
                "",
                Instant.EPOCH,
                true,
                List.of(),
                List.of(),
                List.of(),
                Ipv6Subnet.parse(ipv6));
    }

    @Test
    void eachHostWithoutIsNamedWithTheReason() {
        var nodes = List.of(
                node("m1", Optional.of(PATH.withIpv6(Optional.empty()))),
                node("m2", Optional.of(PATH.withIpv6(Optional.of("the kernel does not support IPv6")))),
                node("m3", Optional.of(PATH)),
                node("m4", Optional.empty()));
        assertThat(Ipv6Checks.of(nodes, List.of(network("shop", "fd00:7::/64"), network("plain", ""))))
                .extracting(Finding::text)
                .containsExactly(
                        "containers on m2 have no IPv6 address on shop: the kernel does not support IPv6",
                        "containers on m3 have no IPv6 address on shop: its daemon is an older version",
                        "containers on m4 have no IPv6 address on shop: the node does not take part in multi-node overlay networks");
        assertThat(Ipv6Checks.of(nodes.subList(0, 1), List.of(network("shop", "fd00:7::/64"))))
                .extracting(Finding::level)
                .containsExactly(Finding.Level.OK);
    }

    @Test
    void itIsNotReportedWithoutSuchANetwork() {
        assertThat(Ipv6Checks.of(List.of(node("m3", Optional.of(PATH))), List.of(network("plain", ""))))
                .isEmpty();
    }
}
