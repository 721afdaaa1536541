package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostAddressWarningsTest {
    private final Deploys deploys = new Deploys("node-a");

    @Test
    void aHostAddressThatNoNodeHasIsReportedOnce() {
        assertThat(deploy(publishedOn("192.0.2.7")).warnings())
                .as("the node's addresses are unknown")
                .isEmpty();
        var node = Deploys.node("node-a");
        var networks = HostNetworks.of(List.of(Ipv4Address.parse("192.0.2.1").orElseThrow()), List.of());
        deploys.change(new Change.PutNode(node.with(node.description().with(networks), Deploys.NOW)));

        assertThat(deploy(publishedOn("192.0.2.9")).warnings())
                .singleElement()
                .asString()
                .contains("no node reports the address 192.0.2.9");
        for (var address : List.of("192.0.2.9", "192.0.2.1", "127.0.0.2", "0.0.0.0", "2001:db8::1")) {
            assertThat(deploy(publishedOn(address)).warnings()).as(address).isEmpty();
        }
    }

    private static ServiceSpec publishedOn(String address) {
        return Specs.ports(
                Specs.service("demo_web"),
                new PortSpec(
                        80,
                        Optional.of(80),
                        PortSpec.Protocol.TCP,
                        PortSpec.PublishMode.INGRESS,
                        Optional.of(address)));
    }

    private StackPlan deploy(ServiceSpec spec) {
        return deploys.deploy(Specs.stack("demo", spec));
    }
}
