package io.stackctl.node.dataplane.rules;

import static io.stackctl.node.dataplane.rules.VirtualIpRulesTest.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Containers that a user started manually on a cluster network. */
@Tag("e2e")
class AttachedContainerRulesTest {
    private static final String BRIDGE = "br-0123456789ab";
    private static final int RESOLVER = 26_353;

    private static SimulatedHosts hosts;

    @BeforeAll
    static void wire() {
        hosts = SimulatedHosts.of("""
                for n in 1 2; do host $n; bridge $n %1$s 10.5.0; tunnel $n %1$s 8388608; done
                container 1 %1$s 10.5.0.2 task
                container 2 %1$s 10.5.0.240 joined
                reach 1 vx-%2$s 10.5.0.240 2
                reach 2 vx-%2$s 10.5.0.2 1
                """.formatted(BRIDGE, BRIDGE.substring(3)));
    }

    @AfterAll
    static void end() {
        hosts.close();
    }

    /** Docker 28 gives containers random MAC addresses. */
    @Test
    void tasksOfOtherNodesReachOneWhoseHardwareAddressTheyCannotKnow() throws IOException {
        var frames = new MacRewriteTable(hosts.program("h2", "nft", "nftables"), "test");
        hosts.run("joined", "ip link set eth0 address 0e:11:22:33:44:55");
        assertThat(hosts.query("task", "tcp", "10.5.0.240", 80, 1)).containsExactly("timeout");
        frames.apply(Map.of(address("10.5.0.240"), "0e:11:22:33:44:55"));
        assertThat(hosts.query("task", "tcp", "10.5.0.240", 80, 1)).containsExactly("joined 10.5.0.2");
        hosts.run("h2", "nft delete table bridge test");
        frames.apply(Map.of(address("10.5.0.240"), "0e:11:22:33:44:55"));
        assertThat(hosts.query("task", "tcp", "10.5.0.240", 80, 1)).containsExactly("joined 10.5.0.2");
        frames.apply(Map.of());
        assertThat(hosts.read("h2", "nft list tables bridge")).isEmpty();
    }

    /**
     * The engine forwards the container's DNS queries to the host's name server, which does not know the cluster's
     * names.
     */
    @Test
    void theNodesResolverServesQueriesToAnyNameServer() throws IOException {
        new KernelTable(hosts.program("h2", "nft", "nftables"), "test", "vx-transit", _ -> 0)
                .apply(new NodeRules(
                        Optional.empty(),
                        Immutable.sorted(List.<EngineSubnet>of()),
                        List.of(new BridgeRules(
                                BRIDGE,
                                address("10.5.0.242"),
                                false,
                                Subnet.parse("10.5.0.240/28"),
                                Table.empty(),
                                Table.empty())),
                        RESOLVER,
                        List.of(),
                        Immutable.sorted(List.<Ipv4Address>of())));
        hosts.serve("h2", "resolver", RESOLVER, "");
        for (var protocol : List.of("udp", "tcp")) {
            assertThat(hosts.query("joined", protocol, "203.0.113.53", 53, 1))
                    .as(protocol)
                    .containsExactly("resolver 10.5.0.240");
        }
    }
}
