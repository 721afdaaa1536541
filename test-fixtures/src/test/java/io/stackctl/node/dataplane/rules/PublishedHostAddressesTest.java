package io.stackctl.node.dataplane.rules;

import static io.stackctl.node.dataplane.rules.VirtualIpRulesTest.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("e2e")
class PublishedHostAddressesTest {
    @Test
    void theyAreTheHostsOwnButForLoopbackAndOurBridges() {
        try (var hosts = SimulatedHosts.of("""
                host 1
                ip -n h1 address add 203.0.113.7/32 dev eth0
                bridge 1 br-ours 10.5.0
                bridge 1 docker0 172.17.0
                """)) {
            var requested = new PublishedHostAddresses(List.of(new BridgeRules(
                    "br-ours", address("10.5.0.241"), false, Optional.empty(), Table.empty(), Table.empty())));

            hosts.inside(
                    "h1",
                    () -> assertThat(requested.get())
                            .containsExactlyInAnyOrder(
                                    address("192.0.2.1"), address("203.0.113.7"), address("172.17.0.241")));
        }
    }
}
