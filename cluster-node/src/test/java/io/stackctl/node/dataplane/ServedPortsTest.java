package io.stackctl.node.dataplane;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.node.dataplane.ingress.PublishedPort;
import io.stackctl.node.dataplane.rules.Forwarding;
import io.stackctl.node.dataplane.rules.PortRules;
import io.stackctl.node.dataplane.rules.Target;
import io.stackctl.node.docker.GatewayRank;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.Frontend;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServedPortsTest {
    private static NodeStateBuilder nodeState() {
        return NodeStateBuilder.nodeState(new NodeId("node-1"), 1);
    }

    private static PortRules rules(DesiredNodeState nodeState, boolean held, boolean direct) {
        return rules(nodeState, held, direct, Forwarding.ALL);
    }

    private static PortRules rules(DesiredNodeState nodeState, boolean held, boolean direct, Forwarding forwarding) {
        var ports = new ServedPorts(nodeState);
        var all = Set.<PublishedPort>copyOf(
                ports.frontends().stream().map(frontend -> frontend.port()).toList());
        return ports.rules(held ? all : Set.of(), direct, forwarding).getFirst();
    }

    /** The engine sets a container's default route through its first non-internal network, in name order. */
    @Test
    void clientsAreRoutedToTheAddressByWhichTheTaskResponds() {
        var web =
                task("web").on("a-inside", "10.3.0.2").on("c-front", "10.1.0.2").on("b-back", "10.2.0.2");
        var nodeState = nodeState()
                .network("a-inside", "10.3.0.0/24", true)
                .network("b-back", "10.2.0.0/24")
                .network("c-front", "10.1.0.0/24")
                .with(web)
                .serving(80, web)
                .build();
        assertThat(rules(nodeState, true, true).destinations())
                .extracting(Target::address)
                .hasToString("[10.2.0.2]");
    }

    @Test
    void aPortThatAnotherOwnerHasIsLeftToThem() {
        var web = task("web").on("front", "10.1.0.2");
        var nodeState = nodeState().with(web).serving(80, web).build();
        assertThat(rules(nodeState, false, true).destinations()).isEmpty();
        // Traffic that other nodes forward arrives at a different address, so it does not conflict with the local
        // program.
        assertThat(rules(nodeState, false, true).transitTargets()).hasSize(1);
    }

    /** The forwarding node may learn much later that the last local task is gone. */
    @Test
    void whatOthersPassOnGoesToAnotherNodeOnceNoTaskIsLeftHere() {
        var web = task("web").on("front", "10.1.0.2");
        var node = Ipv4Address.parse("198.19.0.2").orElseThrow();
        var without = nodeState().publishing(web, 80).build();
        var elsewhere = new Frontend.Backend(
                web.build().key(), web.build().addresses().getFirst().address(), 80, Optional.of(node));
        var frontends = List.of(without.frontends().getFirst().with(List.of(elsewhere)));
        assertThat(rules(without.with(without.zones(), frontends), true, true).transitTargets())
                .containsExactly(new Target(node, 80));
        assertThat(rules(without, true, true).transitTargets()).isEmpty();
    }

    @Test
    void aNodeThatFiltersLeavesClientsToTheProxy() {
        var web = task("web").on("front", "10.1.0.2");
        var nodeState = nodeState().with(web).serving(80, web).build();
        assertThat(rules(nodeState, true, false).destinations()).isEmpty();
        assertThat(rules(nodeState, true, true).destinations()).hasSize(1);
    }

    /** All clients connect to the daemon's socket. Other nodes use this node's transit address. */
    @Test
    void anEngineThatLetsNothingPassLeavesEverythingToTheProxy() {
        var web = task("web").on("front", "10.1.0.2");
        var nodeState =
                nodeState().with(web).serving(80, web).joined("198.19.0.1").build();
        var rules = rules(nodeState, true, true, Forwarding.NONE);
        assertThat(rules.destinations()).isEmpty();
        assertThat(rules.transitTargets()).hasToString("[198.19.0.1 . 80]");
        // Another program owns the port, so cluster traffic must not be sent to it.
        assertThat(rules(nodeState, false, true, Forwarding.NONE).transitTargets())
                .isEmpty();
    }

    @Test
    void anEngineThatLetsMarkedPacketsPassStillClosesInternalNetworks() {
        var web = task("web").on("front", "10.1.0.2");
        var db = task("db").on("inside", "10.3.0.2");
        var networks = nodeState()
                .network("front", "10.1.0.0/24")
                .network("inside", "10.3.0.0/24", true)
                .joined("198.19.0.1")
                .with(web)
                .with(db);
        assertThat(rules(networks.serving(80, web).build(), true, true, Forwarding.MARKED)
                        .destinations())
                .hasToString("[10.1.0.2 . 80]");
        var inside = nodeState()
                .network("inside", "10.3.0.0/24", true)
                .joined("198.19.0.1")
                .with(db)
                .serving(80, db)
                .build();
        assertThat(rules(inside, true, true, Forwarding.MARKED).destinations()).isEmpty();
        assertThat(rules(inside, true, true, Forwarding.MARKED).transitTargets())
                .hasToString("[198.19.0.1 . 80]");
    }

    /** A forwarding node has already sent the client's address, so its connection can go to the task unchanged. */
    @Test
    void aPortWhoseTasksReceiveTheClientsAddressIsServedByTheProxy() {
        var web = task("web").on("front", "10.1.0.2");
        var nodeState = nodeState().with(web).serving(80, web).build();
        var port = nodeState.frontends().getFirst();
        var telling = new Frontend(
                port.port(),
                port.protocol(),
                port.hostAddress(),
                port.service(),
                port.serviceName(),
                port.backends(),
                port.leaving(),
                port.transit(),
                port.parkTimeout(),
                true,
                port.parkedServicePort());
        var reported = nodeState.with(nodeState.zones(), List.of(telling));
        assertThat(rules(reported, true, true).destinations()).isEmpty();
        assertThat(rules(reported, true, true).transitTargets())
                .isEqualTo(rules(nodeState, true, true).transitTargets())
                .isNotEmpty();
        assertThat(new ServedPorts(reported).frontends().getFirst().proxyProtocol())
                .isTrue();
    }

    @Test
    void connectionsAreHeldAsLongAsThePortSpecifiesButNotForever() {
        var web = task("web").on("front", "10.1.0.2");
        var silent = nodeState().with(web).publishing(web, 80).build();
        assertThat(held(silent, Optional.empty())).isEmpty();
        assertThat(held(silent, Optional.of(Duration.ofSeconds(30)))).contains(Duration.ofSeconds(30));
        assertThat(held(silent, Optional.of(Duration.ofDays(1)))).contains(PortSpec.MAX_PARK_TIMEOUT);
    }

    private static Optional<Duration> held(DesiredNodeState nodeState, Optional<Duration> park) {
        var port = nodeState.frontends().getFirst();
        var reported = new Frontend(
                port.port(),
                port.protocol(),
                port.hostAddress(),
                port.service(),
                port.serviceName(),
                port.backends(),
                port.leaving(),
                port.transit(),
                park,
                false,
                port.parkedServicePort());
        return new ServedPorts(nodeState.with(nodeState.zones(), List.of(reported)))
                .frontends()
                .getFirst()
                .holdTimeout();
    }

    @Test
    void whatContainersSendToTheServiceItselfIsHeldByTheSocketOfItsPort() {
        var web = task("web").on("front", "10.1.0.2");
        var nodeState = nodeState().with(web).publishing(web, 8000).build();
        var port = nodeState.frontends().getFirst();
        var service = Ipv4Address.parse("10.1.0.100").orElseThrow();
        var reported = new Frontend(
                port.port(),
                port.protocol(),
                port.hostAddress(),
                port.service(),
                port.serviceName(),
                port.backends(),
                port.leaving(),
                port.transit(),
                Optional.of(Duration.ofSeconds(30)),
                false,
                Optional.of(new Frontend.ServicePort(List.of(service), 80)));
        var holding = nodeState.with(nodeState.zones(), List.of(reported));
        assertThat(rules(holding, true, true).vipsThatHoldConnections()).containsExactly(new Target(service, 80));
        assertThat(rules(holding, false, true).vipsThatHoldConnections())
                .as("another program owns the socket")
                .isEmpty();
    }

    @Test
    void aPortWithoutAServingTaskIsLeftToTheSocketWhichHoldsConnectionsForAWhile() {
        var web = task("web").on("front", "10.1.0.2");
        var nodeState = nodeState().with(web).publishing(web, 80).build();
        assertThat(rules(nodeState, true, true).destinations()).isEmpty();
    }

    @Test
    void theEnginesNameOfANetworkCountsAndIpv6BeforeThat() {
        assertThat(routedTo(new GatewayRank(false, false, "a1"))).isEqualTo("[10.1.0.2 . 80]");
        assertThat(routedTo(new GatewayRank(false, false, "traefik-public"))).isEqualTo("[10.2.0.2 . 80]");
        assertThat(routedTo(new GatewayRank(false, true, "traefik-public"))).isEqualTo("[10.1.0.2 . 80]");
    }

    private static String routedTo(GatewayRank ofFirst) {
        var web = task("web").on("a1", "10.1.0.2").on("b2", "10.2.0.2");
        var nodeState = nodeState()
                .network("a1", "10.1.0.0/24")
                .network("b2", "10.2.0.0/24")
                .with(web)
                .serving(80, web)
                .build();
        var ports = new ServedPorts(
                nodeState, id -> Optional.of(ofFirst).filter(_ -> id.value().equals("a1")));
        return ports.rules(Set.of(), true, Forwarding.ALL)
                .getFirst()
                .transitTargets()
                .toString();
    }
}
