package io.stackctl.node.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.Transit;
import io.stackctl.view.TransitNodes;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RemovedAddressesTest {
    static final String HERE = "192.0.2.1";
    static final String THERE = "192.0.2.2";

    static Ipv4Address address(String text) {
        return Ipv4Address.parse(text).orElseThrow();
    }

    /** {@code tasks} maps each task address to the address of its node. */
    static DesiredNodeState nodeState(Map<String, String> tasks, String... down) {
        var endpoints = Table.<Ipv4Address, String>empty();
        for (var task : new TreeMap<>(tasks).entrySet()) {
            endpoints = endpoints.with(address(task.getKey()), task.getValue());
        }
        var nodes = new TreeMap<>(Map.of(address("198.19.0.1"), HERE, address("198.19.0.2"), THERE));
        return new DesiredNodeState(
                new Revision(1),
                new NodeId("node-1"),
                Immutable.emptyMap(),
                Immutable.emptyMap(),
                Immutable.emptyMap(),
                List.of(),
                new TreeMap<>(Map.of(new NetworkId("net"), endpoints)),
                Optional.of(new Transit(
                        address("198.19.0.1"),
                        4789,
                        Transit.USUAL_PREFIX,
                        new TransitNodes(
                                nodes,
                                Immutable.sorted(Stream.of(down)
                                        .map(RemovedAddressesTest::address)
                                        .toList())),
                        ClusterSettings.WIREGUARD_PORT)),
                Immutable.emptyMap());
    }

    @Test
    void aTaskThatHasEndedRespondsNoMore() {
        var before = nodeState(Map.of("10.0.0.2", HERE, "10.0.0.3", THERE));
        assertThat(RemovedAddresses.between(before, nodeState(Map.of("10.0.0.2", HERE))))
                .containsExactly(address("10.0.0.3"));
        assertThat(RemovedAddresses.between(before, before)).isEmpty();
    }

    @Test
    void anAddressThatAnotherTaskHasNowDoesNotServeTheFirst() {
        assertThat(RemovedAddresses.between(nodeState(Map.of("10.0.0.2", HERE)), nodeState(Map.of("10.0.0.2", THERE))))
                .containsExactly(address("10.0.0.2"));
    }

    @Test
    void anAddressIsGivenAgainWhenAnotherTaskHasItThanBefore() {
        var before = nodeState(Map.of("10.0.1.5", THERE, "10.0.1.6", THERE, "10.0.1.7", THERE));
        var after = nodeState(Map.of("10.0.1.5", THERE, "10.0.1.6", HERE, "10.0.1.8", HERE));
        assertThat(Stream.of("10.0.1.5", "10.0.1.6", "10.0.1.7", "10.0.1.8", "fd00::a00:105", "fd00::a00:108"))
                .filteredOn(address -> RemovedAddresses.isReassigned(before, after, InetAddress.ofLiteral(address)))
                .containsExactly("10.0.1.6", "10.0.1.8", "fd00::a00:108");
    }

    @Test
    void aHostThatIsGoneRespondsNoMoreNorDoItsTasks() {
        var tasks = nodeState(Map.of("10.0.0.2", HERE, "10.0.0.3", THERE));
        assertThat(RemovedAddresses.addressesOfNodes(tasks, List.of(address("198.19.0.2"))))
                .containsExactly(address("10.0.0.3"), address("198.19.0.2"));
    }
}
