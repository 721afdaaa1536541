package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Vxlan;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VirtualIpWarningsTest {
    private static final ServiceSpec PROXY = Specs.service("demo_proxy");
    private static final ServiceSpec WEB = Specs.service("demo_web");
    private static final ServiceSpec DNSRR = Specs.endpoint(WEB, EndpointMode.DNSRR);
    private static final String NEW_ADDRESS = "service demo_web gets a new virtual IP on network demo_default";

    private final Deploys cluster = new Deploys("node-a");

    @BeforeEach
    void deployWithAVirtualIp() {
        deploy(PROXY, WEB);
        cluster.change(new Change.PutNetwork(network().with(new Vxlan(Vxlan.FIRST, 1450, false))));
        var address = Ipv4Address.parse("10.0.0.2").orElseThrow();
        cluster.change(new Change.PutService(
                web().withAddresses(Immutable.sorted(Map.of(network().id(), address)))));
    }

    @Test
    void onlyTheDeployThatSwitchesToDnsrrWarns() {
        assertThat(deploy(PROXY, DNSRR)).singleElement().asString().contains("demo_web gives up its virtual IP");
        assertThat(deploy(PROXY, Specs.image(DNSRR, "image:2"))).isEmpty();
    }

    @Test
    void aRollbackWarnsOnlyIfTheReservedAddressWasTaken() {
        deploy(PROXY, DNSRR);
        assertThat(rollbackWarnings()).isEmpty();
        cluster.change(new Change.PutService(web().withoutAddress(network().id())));
        assertThat(rollbackWarnings()).singleElement().asString().contains(NEW_ADDRESS);
    }

    @Test
    void aRollbackWarnsAboutAServiceThatItCreatesAgainOnlyIfItsAddressIsLost() {
        deploy(PROXY);
        cluster.change(new Change.PutService(web().markedForRemoval(Deploys.NOW)));
        assertThat(rollbackWarnings()).noneMatch(warning -> warning.contains(NEW_ADDRESS));
        cluster.change(new Change.PutService(web().withoutAddress(network().id())));
        assertThat(rollbackWarnings()).anyMatch(warning -> warning.contains(NEW_ADDRESS));
    }

    private List<String> deploy(ServiceSpec... services) {
        var plan = cluster.deploy(Specs.stack("demo", services));
        cluster.settle();
        return plan.warnings();
    }

    private List<String> rollbackWarnings() {
        var planned = StackRollback.plan(cluster.state(), "demo", Optional.of(1L), false, cluster.context());
        return ((Planned.Accepted) planned).plan().warnings();
    }

    private Network network() {
        return cluster.state().networks().values().findFirst().orElseThrow();
    }

    private Service web() {
        return cluster.state()
                .services()
                .values()
                .filter(service -> service.name().equals("demo_web"))
                .findFirst()
                .orElseThrow();
    }
}
