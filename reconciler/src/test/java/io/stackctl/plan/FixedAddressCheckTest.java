package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fixed addresses that a task could never get are refused before anything changes. */
class FixedAddressCheckTest {
    private static final String LAN = "demo_default";
    private static final Subnet SUBNET = Subnet.parse("172.30.5.0/24").orElseThrow();

    private final Deploys cluster = new Deploys("node-a", "node-b");

    @ParameterizedTest
    @ValueSource(strings = {"172.30.6.2", "172.30.5.0", "172.30.5.255"})
    void anAddressThatIsNotAHostOfTheSubnetIsRefused(String address) {
        assertThat(cluster.refused(stack(fixed("demo_dns", address))))
                .containsExactly(
                        "network \"demo_default\": ipv4_address " + address
                                + " of service demo_dns is not a host address of subnet 172.30.5.0/24; choose one from 172.30.5.1 to 172.30.5.254");
    }

    @Test
    void aNewNetworkNeedsASubnet() {
        assertRefused(Specs.stack("demo", fixed("demo_dns", "10.0.1.9")), "needs a known subnet");
    }

    @Test
    void theConfiguredGatewayIsRefused() {
        assertRefused(stack(fixed("demo_dns", "172.30.5.254")), "is the network's gateway");
    }

    @Test
    void severalTasksAreRefusedInEveryMode() {
        var dns = fixed("demo_dns", "172.30.5.9");
        for (var mode : List.of(
                new Mode.Replicated(2), new Mode.Global(), new Mode.GlobalJob(), new Mode.ReplicatedJob(2, 5))) {
            assertRefused(stack(dns.withMode(mode)), "cannot be shared by 2 tasks");
        }
    }

    @Test
    void oneTaskAtATimeIsAccepted() {
        var job = fixed("demo_job", "172.30.5.8").withMode(new Mode.ReplicatedJob(1, 5));
        var pinned =
                Specs.constrained(fixed("demo_dns", "172.30.5.9").withMode(new Mode.Global()), "node.hostname==node-a");
        var standby = fixed("demo_standby", "172.30.5.9").withMode(new Mode.Replicated(0));

        assertThat(cluster.deploy(stack(job, pinned, standby)).isEmpty()).isFalse();
    }

    @Test
    void scalingUpIsRefused() {
        cluster.deploy(stack(fixed("demo_dns", "172.30.5.9")));
        var live = service("demo_dns");
        var scaled = cluster.state().spec(live).withMode(new Mode.Replicated(3));

        assertThat(ServicePlans.update(cluster.state(), live, live.version(), scaled, false, cluster.context()))
                .isInstanceOfSatisfying(
                        ServicePlans.Outcome.Refused.class,
                        refused -> assertThat(refused.reasons().getFirst().message())
                                .contains("cannot be shared by 3 tasks"));
    }

    @Test
    void twoServicesCannotHaveOneAddress() {
        cluster.deploy(stack(fixed("demo_dns", "172.30.5.9")));

        assertRefused(stack(fixed("demo_renamed", "172.30.5.9")), "is also the ipv4_address of service demo_dns");
    }

    @Test
    void aPrunedServiceReleasesItsAddressAtOnce() {
        cluster.deploy(stack(fixed("demo_dns", "172.30.5.9")));

        cluster.deploy(stack(fixed("demo_renamed", "172.30.5.9")), Deploys.PRUNE);

        assertThat(service("demo_dns").removing()).isTrue();
    }

    @Test
    void anAddressThatIsInUseIsRefusedWithItsHolder() {
        var web = Specs.service("demo_web");
        cluster.deploy(stack(web));
        cluster.settle();
        var network = cluster.state().networks().values().findFirst().orElseThrow();
        var node = new NodeId("node-a");
        cluster.change(new Change.PutNetwork(
                network.with(Immutable.sorted(Map.of(node, address("172.30.5.2"))), Optional.empty())
                        .withRanges(Immutable.sorted(
                                Map.of(node, Subnet.parse("172.30.5.224/28").orElseThrow())))));
        cluster.change(new Change.PutService(
                service("demo_web").withAddresses(Immutable.sorted(Map.of(network.id(), address("172.30.5.3"))))));
        var task = cluster.state().tasks().values().findFirst().orElseThrow();
        cluster.change(
                new Change.PutTask(task.addressed(List.of(new TaskAddress(network.id(), address("172.30.5.4"))))));

        assertRefused(stack(web, fixed("demo_dns", "172.30.5.2")), "in use by the gateway of node node-a");
        assertRefused(stack(web, fixed("demo_dns", "172.30.5.3")), "in use by the virtual IP of service demo_web");
        assertRefused(stack(web, fixed("demo_dns", "172.30.5.4")), "in use by a task of service demo_web");
        assertRefused(stack(web, fixed("demo_dns", "172.30.5.225")), "node node-a uses for standalone containers");
        assertThat(cluster.plan(stack(Specs.image(web, "image:2"), fixed("demo_dns", "172.30.5.4")), Deploys.PLAIN))
                .as("the same deploy replaces the holder")
                .isInstanceOf(Planned.Accepted.class);
    }

    @Test
    void aVirtualIpThatIsOnlyReservedCanBeTaken() {
        var web = Specs.endpoint(Specs.service("demo_web"), EndpointMode.DNSRR);
        cluster.deploy(stack(web));
        cluster.settle();
        var network = cluster.state().networks().values().findFirst().orElseThrow();
        cluster.change(new Change.PutService(
                service("demo_web").withAddresses(Immutable.sorted(Map.of(network.id(), address("172.30.5.3"))))));

        assertThat(cluster.plan(stack(web, fixed("demo_dns", "172.30.5.3")), Deploys.PLAIN))
                .isInstanceOf(Planned.Accepted.class);
    }

    private void assertRefused(StackSpec stack, String reason) {
        assertThat(cluster.refused(stack)).singleElement().asString().contains(reason);
    }

    private Service service(String name) {
        return cluster.state()
                .services()
                .values()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static StackSpec stack(ServiceSpec... services) {
        var pool = new NetworkSpec.Pool(SUBNET, Optional.of(address("172.30.5.254")), Optional.empty());
        return Specs.withNetworks(
                Specs.stack("demo", services),
                new NetworkSpec(
                        LAN, "overlay", Immutable.emptyMap(), false, false, Immutable.emptyMap(), List.of(pool)));
    }

    private static ServiceSpec fixed(String name, String address) {
        return Specs.service(name)
                .withMode(new Mode.Replicated(1))
                .withNetworks(List.of(
                        new NetworkAttachment(LAN, List.of(), Immutable.emptyMap(), Optional.of(address(address)))));
    }

    private static Ipv4Address address(String text) {
        return Ipv4Address.parse(text).orElseThrow();
    }
}
