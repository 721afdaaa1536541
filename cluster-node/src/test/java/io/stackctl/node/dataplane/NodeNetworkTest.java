package io.stackctl.node.dataplane;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.node.dataplane.dns.DnsServer;
import io.stackctl.node.dataplane.dns.DnsSettings;
import io.stackctl.node.dataplane.ingress.IngressProxy;
import io.stackctl.node.dataplane.ingress.IngressSettings;
import io.stackctl.node.dataplane.ingress.PublishedPort;
import io.stackctl.node.dataplane.rules.Firewall;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.io.EventLoops;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.Frontend;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Until containers on different nodes can reach each other, a node routes only to its own tasks. */
final class NodeNetworkTest {
    private static final AssignmentBuilder HERE = task("here").on("shop", "10.1.0.2");
    private static final AssignmentBuilder ELSEWHERE = task("elsewhere").on("shop", "10.1.0.3");
    private static final AssignmentBuilder OTHER_SERVICE =
            task("db").ofService("db").on("shop", "10.1.0.4");

    private final EventLoops loops = EventLoops.start(1);
    private final IngressProxy ports = new IngressProxy(loops, IngressSettings.standard());
    private final NodeNetwork network = new NodeNetwork(
            new Tunnels(new NodeId("n1"), ""),
            Firewall.none(),
            new ClientPathFile(Path.of("not-asked")),
            new DnsServer(loops, DnsSettings.standard(Path.of("/etc/resolv.conf")), List::of),
            ports,
            _ -> Optional.empty(),
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory()));

    @AfterEach
    void close() {
        network.close();
        loops.close();
    }

    private static NodeStateBuilder nodeState() {
        return NodeStateBuilder.nodeState(new NodeId("node-1"), 1);
    }

    private static DesiredNodeState publishedAs(String service, int port) {
        var state = nodeState().with(HERE).serving(port, HERE).build();
        var frontend = state.frontends().getFirst();
        return state.with(
                state.zones(),
                List.of(new Frontend(
                        port,
                        frontend.protocol(),
                        Optional.empty(),
                        frontend.service(),
                        service,
                        frontend.backends(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Optional.empty())));
    }

    private List<Integer> served() {
        return ports.listening().stream().map(PublishedPort::port).toList();
    }

    @Test
    void aNodeWhoseFirewallGuardsNothingTakesNoPartInNetworksOverNodes() {
        assertThat(network.dataPath()).isEmpty();
    }

    @Test
    void aPortIsServedByTheNodesWhoseTasksServeIt() throws IOException {
        int own = FreePorts.next();
        network.apply(nodeState()
                .with(HERE)
                .serving(own, HERE, ELSEWHERE)
                .serving(FreePorts.next(), OTHER_SERVICE)
                .build());
        assertThat(served()).containsExactly(own);

        // A rolling update removes the local task, so clients must now try the other node.
        network.apply(nodeState().with(HERE).serving(own, ELSEWHERE).build());
        assertThat(served()).isEmpty();
    }

    @Test
    void aPortThatNothingServesIsHeldWhereTasksOfTheServiceAre() throws IOException {
        int port = FreePorts.next();
        network.apply(nodeState().with(HERE).publishing(HERE, port).build());
        assertThat(served()).containsExactly(port);

        network.apply(nodeState().publishing(HERE, port).build());
        assertThat(served()).isEmpty();
    }

    @Test
    void aPortThatAnotherProgramReleasesLateIsServedSoonDespiteASlowerRetry() throws IOException {
        int port = FreePorts.next();
        try (var _ = new ServerSocket(port)) {
            // Without a task of the service, the node plans its next attempt for much later.
            network.apply(publishedAs("remote", port));
            network.apply(publishedAs(HERE.build().spec().name(), port));
            assertThat(served()).isEmpty();
        }
        Await.until("the port is served", Duration.ofSeconds(15), () -> served().contains(port));
    }

    @Test
    void aPortThatRoutesToOtherNodesTooGoesToTheTaskHereAlone() {
        var own = LocalPortFilter.apply(
                nodeState().with(HERE).serving(80, HERE, ELSEWHERE).build());
        assertThat(own.frontends())
                .singleElement()
                .satisfies(frontend -> assertThat(frontend.backends())
                        .extracting(backend -> backend.task().task().value())
                        .containsExactly("here"));
    }

    @Test
    void aNameResolvesToTheTasksHereAndOneWithoutAnyStaysANameOfOurs() {
        assertThat(addresses(nodeState().with(HERE).named("shop", "web", HERE, ELSEWHERE)))
                .containsExactly(InetAddress.ofLiteral("10.1.0.2"));
        assertThat(addresses(nodeState().with(HERE).named("shop", "web", ELSEWHERE)))
                .isEmpty();
    }

    private static List<InetAddress> addresses(NodeStateBuilder nodeState) {
        var built = nodeState.build();
        return new NodeDnsDirectory(built, NodeClients.NONE.next(built))
                .addresses("shop", "web", Optional.empty(), Optional.empty())
                .orElseThrow();
    }
}
