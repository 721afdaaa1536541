package io.stackctl.node.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Network;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Vxlan;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.docker.engine.DockerRuntime;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.Subnet;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.Tunnel;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks against a real engine what the node must infer because the Engine API does not report it. */
@Tag("e2e")
class EngineInferenceTest {
    private static final NodeId NODE = new NodeId("node-1");

    private static TestEngine engine;
    private static DockerRuntime runtime;

    @BeforeAll
    static void boot() {
        engine = TestEngine.start(new EngineOptions(
                false, List.of("--dns", "192.0.2.53", "--dns-search=corp.test", "--dns-opt", "rotate")));
        runtime = new DockerRuntime(URI.create(engine.host()), new Owner(new ClusterId("cluster-1"), NODE));
    }

    @AfterAll
    static void stop() {
        runtime.close();
        engine.close();
    }

    @Test
    void itsSettingsForNamesAreFound() throws RuntimeFailure {
        assertThat(runtime.resolverDefaults()).isEqualTo(new ResolverDefaults(List.of("corp.test"), List.of("rotate")));
        assertThat(runtime.nameServers()).containsExactly(InetAddress.ofLiteral("192.0.2.53"));
    }

    @Test
    void theDefaultRouteUsesTheNetworkOfTheLeastRank() throws RuntimeFailure {
        var shared =
                network("a1", "traefik-public", "10.117.11.0/24", Subnet.parse("10.117.11.240/28"), Optional.empty());
        var plain = network("b2", "b2", "10.117.12.0/24", Optional.empty(), Optional.empty());
        var withIpv6 = network("c3", "c3", "10.117.13.0/24", Optional.empty(), Ipv6Subnet.parse("fd00:117::/64"));
        for (var other : List.of(shared, withIpv6)) {
            var least = rank(other).compareTo(rank(plain)) < 0 ? other : plain;
            assertThat(routesOn(other, plain)).contains("default via " + least.gateway() + " ");
        }
    }

    @Test
    void aNetworkIsNotMistakenForOneWhoseEngineIdStartsWithItsName() throws RuntimeFailure {
        var client = engine.client();
        network("first-network", "first", "10.117.14.0/24", Optional.empty(), Optional.empty());
        var first =
                client.inspectNetworkCmd().withNetworkId("first-network").exec().getId();

        network(first.substring(0, 8), "second", "10.117.15.0/24", Optional.empty(), Optional.empty());

        assertThat(client.listNetworksCmd().exec()).extracting(Network::getId).contains(first);
    }

    private static GatewayRank rank(NetworkAssignment network) {
        return runtime.gatewayRank(network.id()).orElseThrow();
    }

    private static NetworkAssignment network(
            String id, String name, String subnet, Optional<Subnet> range, Optional<Ipv6Subnet> ipv6)
            throws RuntimeFailure {
        var plain = NodeStateBuilder.nodeState(NODE, 1)
                .network(name, subnet)
                .build()
                .networks()
                .firstEntry()
                .getValue();
        var tunnel = Optional.of(new Tunnel(new Vxlan(Vxlan.FIRST, 1450, false), 4789));
        var network = new NetworkAssignment(
                new NetworkId(id), plain.spec(), plain.subnet(), plain.gateway(), tunnel, range, ipv6);
        runtime.ensureNetwork(network);
        return network;
    }

    private static String routesOn(NetworkAssignment first, NetworkAssignment second) {
        var client = engine.client();
        var id = client.createContainerCmd(TestImages.IDLE)
                .withHostConfig(
                        HostConfig.newHostConfig().withNetworkMode(rank(first).name()))
                .exec()
                .getId();
        client.connectToNetworkCmd()
                .withContainerId(id)
                .withNetworkId(rank(second).name())
                .exec();
        client.startContainerCmd(id).exec();
        var inside = "--net=/proc/"
                + client.inspectContainerCmd(id).exec().getState().getPidLong() + "/ns/net";
        return String.join(
                "\n",
                Commands.output(
                        Commands.path("nsenter", "util-linux"), inside, Commands.path("ip", "iproute2"), "route"));
    }
}
