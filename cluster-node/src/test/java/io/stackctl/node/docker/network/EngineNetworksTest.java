package io.stackctl.node.docker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Vxlan;
import io.stackctl.node.docker.ContainerDefinition.Endpoint;
import io.stackctl.node.docker.ContainerDefinition.Networking;
import io.stackctl.node.docker.GatewayRank;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.StandaloneAttachment;
import io.stackctl.node.docker.container.ContainerRequest;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.Tunnel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Networks that standalone containers can attach to. */
class EngineNetworksTest {
    private static final Ipv4Address TASK = Ipv4Address.parse("10.9.0.2").orElseThrow();
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Optional<Subnet> RANGE = Subnet.parse("10.9.0.240/28");
    private static final String VISITOR = """
            {"Id": "c1", "Name": "/Shop-db-1", "Labels": {}, "NetworkSettings": {"Networks": {
              "tools": {"IPAddress": "10.9.0.241", "MacAddress": "0e:00:00:00:00:01", "Aliases": ["db", "no name"]},
              "bridge": {"IPAddress": "172.17.0.2", "MacAddress": "0e:00:00:00:00:02", "Aliases": null}}}}
            """;

    private final FakeNetworkEngine engine;
    private final EngineHttp http;
    private final EngineNetworks networks;
    private final Path switchedOff;

    EngineNetworksTest(@TempDir Path directory) throws IOException {
        switchedOff = Files.writeString(directory.resolve("disable_ipv6"), "0\n");
        engine = new FakeNetworkEngine();
        http = new EngineHttp(engine.address());
        networks = new EngineNetworks(
                http, new Owner(new ClusterId("c"), new NodeId("n")), new Ipv6Availability(switchedOff));
    }

    @AfterEach
    void close() {
        http.close();
        engine.close();
    }

    private static NetworkAssignment network(Optional<Subnet> range) {
        var spec =
                new NetworkSpec("tools", "overlay", Immutable.emptyMap(), false, true, Immutable.emptyMap(), List.of());
        return new NetworkAssignment(
                new NetworkId("n1"),
                spec,
                Subnet.parse("10.9.0.0/24").orElseThrow(),
                Ipv4Address.parse("10.9.0.1").orElseThrow(),
                Optional.empty(),
                range,
                Optional.empty());
    }

    private String asNamedForATask() {
        var named = networks.withEngineNames(
                new Networking.ClusterNetworks(List.of(new Endpoint("n1", TASK, Immutable.emptyMap()))));
        return ((Networking.ClusterNetworks) named).endpoints().getFirst().network();
    }

    @Test
    void addressesOfADockerSwarmsNetworkAreSeenThoughTheHostHasNoCardThere() throws RuntimeFailure {
        engine.make(JSON.readTree("""
                {"Name": "shop_default", "Driver": "overlay", "IPAM": {"Config": [{"Subnet": "10.9.0.0/24"}]}}
                """).asObject());
        engine.make(JSON.readTree("""
                {"Name": "local", "Driver": "bridge", "IPAM": {"Config": [{"Subnet": "10.8.0.0/24"}]}}
                """).asObject());
        engine.make(JSON.readTree("""
                {"Name": "host", "Driver": "host", "IPAM": {"Config": null}}
                """).asObject());

        assertThat(HiddenNetworks.of(http).subnets()).hasToString("[10.9.0.0/24]");
        assertThatThrownBy(() -> networks.ensure(network(RANGE)))
                .hasMessageContaining(
                        "subnet 10.9.0.0/24 of network tools is in use on this host (Docker network shop_default)");
    }

    @Test
    void oneThatTheEngineKeepsWithoutAContainerHoldsItsSubnetUntilTheEngineIsRestarted() throws RuntimeFailure {
        var first = network(Optional.empty());
        var next = new NetworkAssignment(
                new NetworkId("n2"),
                first.spec(),
                first.subnet(),
                first.gateway(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        networks.ensure(first);
        engine.miscount(true);

        assertThatThrownBy(() -> networks.remove("n1")).hasMessageContaining("has active endpoints");
        assertThat(networks.stuckSubnets()).containsExactly(first.subnet());
        assertThatThrownBy(() -> networks.ensure(next))
                .hasMessageContaining("subnet 10.9.0.0/24 of network tools is still held by an old network")
                .hasMessageContaining("restart the engine");

        engine.miscount(false);
        networks.ensure(next);

        assertThat(engine.names()).containsExactly("n2");
        assertThat(networks.stuckSubnets()).isEmpty();
    }

    @Test
    void oneThatIsUsedOrWantedAgainIsNotStuck() throws RuntimeFailure {
        networks.ensure(network(Optional.empty()));
        engine.miscount(true);
        engine.run(VISITOR);
        assertThatThrownBy(() -> networks.remove("n1")).hasMessageContaining("has active endpoints");
        assertThat(networks.stuckSubnets()).isEmpty();

        engine.removeContainers();
        assertThatThrownBy(() -> networks.remove("n1")).hasMessageContaining("has active endpoints");
        assertThat(networks.stuckSubnets()).hasSize(1);
        networks.ensure(network(Optional.empty()));

        assertThat(networks.stuckSubnets()).isEmpty();
    }

    @Test
    void usersRequestThemByTheClustersName() throws RuntimeFailure {
        networks.ensure(network(RANGE));
        networks.ensure(network(RANGE));
        assertThat(engine.names()).containsExactly("tools");
        assertThat(engine.network("tools").path("IPAM").toString()).contains("\"IPRange\":\"10.9.0.240/28\"");
        assertThat(asNamedForATask()).isEqualTo("tools");
        assertThat(networks.list()).containsExactly("n1");
        networks.remove("n1");
        assertThat(engine.names()).isEmpty();
    }

    @Test
    void oneThatWasCreatedForTasksAloneStaysWhileContainersAreOnIt() throws RuntimeFailure {
        networks.ensure(network(Optional.empty()));
        engine.run(VISITOR);
        networks.ensure(network(RANGE));
        assertThat(engine.names()).containsExactly("n1");
        assertThat(asNamedForATask()).isEqualTo("n1");
        engine.removeContainers();
        networks.ensure(network(RANGE));
        assertThat(engine.names()).containsExactly("tools");
    }

    @Test
    void aNetworkOfAnotherOwnerKeepsItsName() throws RuntimeFailure {
        engine.make(ContainerRequest.object().put("Name", "tools"));
        networks.ensure(network(RANGE));
        networks.ensure(network(RANGE));
        assertThat(engine.names()).containsExactly("tools", "n1");
        assertThat(asNamedForATask()).isEqualTo("n1");
        engine.run(VISITOR);
        assertThat(networks.standaloneAttachments()).isEmpty();
    }

    @Test
    void aContainerThatHasJoinedIsKnownByItsNamesAndAddresses() throws RuntimeFailure {
        networks.ensure(network(RANGE));
        engine.run(VISITOR);
        assertThat(networks.standaloneAttachments())
                .containsExactly(new StandaloneAttachment(
                        new AttachedContainer(
                                new NetworkId("n1"),
                                Ipv4Address.parse("10.9.0.241").orElseThrow(),
                                List.of("shop-db-1", "db")),
                        "0e:00:00:00:00:01"));
    }

    private static NetworkAssignment withIpv6(Optional<Subnet> range) {
        var ipv4 = network(range);
        return new NetworkAssignment(
                ipv4.id(),
                ipv4.spec(),
                ipv4.subnet(),
                ipv4.gateway(),
                Optional.of(new Tunnel(new Vxlan(Vxlan.FIRST, 1450, false), 4789)),
                range,
                Ipv6Subnet.parse("fd00:7::/64"));
    }

    private Optional<Ipv6Address> ipv6OfATask() {
        var address = Ipv6Address.parse("fd00:7::a09:2");
        var named = networks.withEngineNames(new Networking.ClusterNetworks(
                List.of(new Endpoint("n1", TASK, Immutable.emptyMap(), address, Optional.empty()))));
        return ((Networking.ClusterNetworks) named).endpoints().getFirst().ipv6();
    }

    @Test
    void aNetworkWithIpv6AddressesHasThemBesideTheOthers() throws RuntimeFailure {
        networks.ensure(withIpv6(RANGE));
        networks.ensure(withIpv6(RANGE));
        var made = engine.network("tools");
        assertThat(made.path("EnableIPv6").asBoolean()).isTrue();
        assertThat(made.path("IPAM").path("Config").path(1).toString())
                .isEqualTo(
                        "{\"Subnet\":\"fd00:7::/64\",\"Gateway\":\"fd00:7::a09:1\",\"IPRange\":\"fd00:7::a09:f0/124\"}");
        assertThat(networks.ipv6Problem()).isEmpty();
        assertThat(ipv6OfATask()).isPresent();
    }

    @Test
    void oneThatTheEngineRefusesForIpv6HasTheOtherAddressesAlone() throws RuntimeFailure {
        engine.refuseIpv6();
        networks.ensure(withIpv6(RANGE));
        networks.ensure(withIpv6(RANGE));
        assertThat(engine.network("tools").path("EnableIPv6").asBoolean()).isFalse();
        assertThat(engine.network("tools").path("Id").asString())
                .as("created once")
                .isEqualTo("id0");
        assertThat(networks.ipv6Problem())
                .get()
                .asString()
                .contains("the Docker Engine rejects IPv6 networks: no IPv6 here");
        assertThat(ipv6OfATask()).isEmpty();
    }

    @Test
    void oneWithoutIpv6AddressesStaysWhileContainersAreOnIt() throws RuntimeFailure {
        networks.ensure(network(RANGE));
        engine.run(VISITOR);
        networks.ensure(withIpv6(RANGE));
        assertThat(networks.ipv6Problem()).get().asString().contains("containers still use network tools");
        assertThat(ipv6OfATask()).isEmpty();
        engine.removeContainers();
        networks.ensure(withIpv6(RANGE));
        assertThat(engine.network("tools").path("EnableIPv6").asBoolean()).isTrue();
        assertThat(networks.ipv6Problem()).isEmpty();
    }

    @Test
    void aHostWhoseIpv6IsSwitchedOffReportsIt() throws Exception {
        Files.writeString(switchedOff, "1\n");
        networks.ensure(withIpv6(RANGE));
        assertThat(engine.network("tools").path("EnableIPv6").asBoolean()).isFalse();
        assertThat(networks.ipv6Problem()).get().asString().contains("net.ipv6.conf.all.disable_ipv6 is 1");
    }

    @Test
    void aNetworkRanksAsTheEngineHasItAndNotAsItIsWanted() throws RuntimeFailure {
        var wanted = withIpv6(RANGE);
        networks.ensure(network(Optional.empty()));
        engine.run(VISITOR);
        var afterRestart = new EngineNetworks(
                http, new Owner(new ClusterId("c"), new NodeId("n")), new Ipv6Availability(switchedOff));
        afterRestart.ensure(wanted);
        assertThat(afterRestart.rank(wanted.id())).contains(new GatewayRank(false, false, "n1"));
        engine.removeContainers();
        afterRestart.ensure(wanted);
        assertThat(afterRestart.rank(wanted.id()))
                .contains(new GatewayRank(false, true, "tools"))
                .contains(GatewayRank.expected(wanted));
    }
}
