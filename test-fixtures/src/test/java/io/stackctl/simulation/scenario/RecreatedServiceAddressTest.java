package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StackPlanner;
import io.stackctl.plan.StackRollback;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The virtual IP of a service that a release removes and a rollback creates again. */
class RecreatedServiceAddressTest {
    private static final String NETWORK = "demo_back";
    private static final String NEW_ADDRESS = "service demo_web gets a new virtual IP";

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);
    private final World world = cluster.world();

    @BeforeEach
    void deployBehindAProxy() {
        cluster.requests().createNetwork(NETWORK, Optional.of("10.9.0.0/24"));
        world.settle(Duration.ofSeconds(1));
        world.calm = false;
        deploy(proxy().build(), publishing("web").build());
    }

    @Test
    void anAutomaticRollbackRestoresTheAddressOfAServiceThatLostItsPortToAnother() {
        Service before = web();

        deploy(proxy().build(), publishing("site").image("broken:1").build());

        assertRecreatedWithAddressOf(before);
        assertThat(currentRevision().message()).doesNotContain(NEW_ADDRESS);
    }

    @Test
    void aServiceThatIsStillStoppingHandsItsAddressOver() {
        Service before = web();
        cluster.requests().remove(before);

        var removing = world.leader.withPendingRequests();
        apply(StackRollback.plan(removing, Requests.STACK_NAME, Optional.of(1L), false, context()));

        assertRecreatedWithAddressOf(before);
    }

    @Test
    void aRequestedRollbackRestoresTheAddressOfAPrunedService() {
        Service before = web();
        deploy(proxy().build());
        assertThat(world.service("demo_web")).isEmpty();

        assertThat(rollBackToFirstRevision()).noneMatch(warning -> warning.contains(NEW_ADDRESS));

        assertRecreatedWithAddressOf(before);
    }

    @Test
    void aRequestedRollbackWarnsIfTheAddressWasTaken() {
        Ipv4Address address = address(web());
        deploy(proxy().build());
        deploy(proxy().build(), fixedAt(address).build());

        assertThat(rollBackToFirstRevision()).anyMatch(warning -> warning.contains(NEW_ADDRESS));

        assertThat(address(web())).isNotEqualTo(address);
    }

    @Test
    void anAutomaticRollbackRecordsThatTheAddressWasTaken() {
        Ipv4Address address = address(web());

        deploy(proxy().image("broken:1").build(), fixedAt(address).build());

        assertThat(address(web())).isNotEqualTo(address);
        assertThat(currentRevision().message()).contains(NEW_ADDRESS);
    }

    @Test
    void anAutomaticRollbackRecreatesAServiceThatLostItsFixedAddressToAnother() {
        Ipv4Address fixed = Ipv4Address.parse("10.9.0.100").orElseThrow();
        deploy(proxy().build(), service("web").on(NETWORK, fixed).build());
        Service before = web();

        deploy(proxy().build(), fixedAt(fixed).image("broken:1").build());

        assertRecreatedWithAddressOf(before);
    }

    @Test
    void theReservationEndsWithTheLastRevisionThatHasTheService() {
        Service before = web();

        for (int version = 2; version <= Limits.STACK_REVISIONS + 2; version++) {
            deploy(proxy().image("good:" + version).build());
        }

        assertThat(world.state.specs().keys()).noneMatch(key -> key.service().equals(before.id()));
        assertThat(world.state.formerVirtualIps().keys()).doesNotContain(before.id());
    }

    private void assertRecreatedWithAddressOf(Service before) {
        assertThat(web().id()).isNotEqualTo(before.id());
        assertThat(address(web())).isEqualTo(address(before));
        assertThat(currentRevision().result()).isEqualTo(StackRevision.Result.SETTLED);
    }

    private List<String> deploy(ServiceSpec... services) {
        var networks = world.state.networks().values().map(Network::spec).toList();
        var stack = new StackSpec(
                Requests.STACK_NAME,
                List.of(services),
                networks,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        return apply(StackPlanner.plan(world.state, stack, new DeployOptions(true, true), Contents.NONE, context()));
    }

    private List<String> rollBackToFirstRevision() {
        return apply(StackRollback.plan(world.state, Requests.STACK_NAME, Optional.of(1L), false, context()));
    }

    /** Returns the plan's warnings. */
    private List<String> apply(Planned planned) {
        assertThat(planned).isInstanceOf(Planned.Accepted.class);
        var plan = ((Planned.Accepted) planned).plan();
        world.leader.request(plan.changes().toArray(Change[]::new));
        world.settle(Duration.ofMinutes(10));
        return plan.warnings();
    }

    private PlanContext context() {
        return new PlanContext(world.now, world.leader::newId, "user", "", Optional.empty());
    }

    private StackRevision currentRevision() {
        return world.state
                .stacks()
                .get(cluster.requests().stack())
                .orElseThrow()
                .current()
                .orElseThrow();
    }

    private Service web() {
        return world.service("demo_web").orElseThrow();
    }

    private static Ipv4Address address(Service service) {
        return service.addresses().firstEntry().getValue();
    }

    private static SpecBuilder proxy() {
        return service("proxy").on(NETWORK);
    }

    private static SpecBuilder publishing(String name) {
        return service(name).on(NETWORK).published(80, Optional.of(8080));
    }

    private static SpecBuilder fixedAt(Ipv4Address address) {
        return service("site").on(NETWORK, address);
    }

    private static SpecBuilder service(String name) {
        return SpecBuilder.service("demo_" + name)
                .ofStack(Requests.STACK_NAME)
                .image("good:1")
                .replicas(1)
                .update(SpecBuilder.rollout(1, Rollout.Order.STOP_FIRST, Rollout.OnFailure.ROLLBACK));
    }
}
