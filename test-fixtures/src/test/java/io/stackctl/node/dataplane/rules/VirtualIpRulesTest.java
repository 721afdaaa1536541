package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import io.stackctl.fixtures.Await;
import io.stackctl.node.dataplane.conntrack.ConnectionSelector;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections from containers to virtual IPs, on one host. */
@Tag("e2e")
class VirtualIpRulesTest {
    private static final String BRIDGE = "br-0123456789ab";
    private static final Ipv4Address SERVICE = address("10.5.0.100");

    private static SimulatedHosts hosts;
    private static KernelTable firewall;

    @BeforeAll
    static void wire() throws IOException {
        hosts = SimulatedHosts.of("""
                host 1
                bridge 1 %1$s 10.5.0
                container 1 %1$s 10.5.0.2 one
                container 1 %1$s 10.5.0.3 two
                container 1 %1$s 10.5.0.4 client
                ip -n h1 address add 10.5.0.100/32 dev %1$s
                for port in vone vtwo vclient; do ip -n h1 link set $port type bridge_slave hairpin on; done
                """.formatted(BRIDGE));
        firewall = new KernelTable(hosts.program("h1", "nft", "nftables"), "test", "vx-transit", _ -> 0);
    }

    @AfterAll
    static void end() {
        hosts.close();
    }

    static Ipv4Address address(String text) {
        return Ipv4Address.parse(text).orElseThrow();
    }

    static NodeRules rules(Ipv4Address... tasks) {
        return rules(0, tasks);
    }

    private static NodeRules rules(int resolver, Ipv4Address... tasks) {
        return rules(resolver, false, List.of(), tasks);
    }

    private static NodeRules rules(int resolver, boolean internal, List<PortRules> ports, Ipv4Address... tasks) {
        var services = Table.<Ipv4Address, List<Ipv4Address>>empty().with(SERVICE, List.of(tasks));
        return new NodeRules(
                Optional.empty(),
                Immutable.sorted(List.of(
                        new EngineSubnet(BRIDGE, Subnet.parse("10.5.0.0/24").orElseThrow()))),
                List.of(new BridgeRules(
                        BRIDGE, address("10.5.0.241"), internal, Optional.empty(), services, Table.empty())),
                resolver,
                ports,
                Immutable.sorted(List.of(address("10.5.0.2"), address("10.5.0.3"), address("10.5.0.4"))));
    }

    @Test
    void connectionsGoToEachTaskInTurn() throws IOException {
        firewall.apply(rules(address("10.5.0.2"), address("10.5.0.3")));
        assertThat(hosts.query("client", "tcp", "10.5.0.100", 80, 4))
                .containsExactlyInAnyOrder("one 10.5.0.4", "two 10.5.0.4", "one 10.5.0.4", "two 10.5.0.4");
        assertThat(hosts.query("client", "udp", "10.5.0.100", 80, 2))
                .containsExactlyInAnyOrder("one 10.5.0.4", "two 10.5.0.4");
    }

    @Test
    void aTaskReachesItselfByItsServicesAddress() throws IOException {
        firewall.apply(rules(address("10.5.0.4")));
        assertThat(hosts.query("client", "tcp", "10.5.0.100", 80, 2)).containsOnly("client 10.5.0.241");
    }

    @Test
    void aServiceThatNothingServesRefusesAtOnce() throws IOException {
        firewall.apply(rules());
        assertThat(hosts.query("client", "tcp", "10.5.0.100", 80, 1)).containsExactly("refused");
        assertThat(hosts.query("client", "udp", "10.5.0.100", 80, 1)).containsExactly("refused");
    }

    @Test
    void startingTasksTakeConnectionsOfTheirPeersOnly() throws IOException {
        firewall.apply(rules());
        firewall.apply(startingFor("10.5.0.4"));
        assertThat(hosts.query("client", "tcp", "10.5.0.100", 80, 1)).containsExactly("one 10.5.0.4");
        assertThat(hosts.query("two", "tcp", "10.5.0.100", 80, 1)).containsExactly("refused");

        firewall.apply(startingFor("10.5.0.3"));
        assertThat(hosts.query("client", "udp", "10.5.0.100", 80, 1)).containsExactly("refused");
        assertThat(hosts.query("two", "udp", "10.5.0.100", 80, 1)).containsExactly("one 10.5.0.3");

        firewall.apply(rules());
        assertThat(hosts.query("two", "tcp", "10.5.0.100", 80, 1)).containsExactly("refused");
    }

    private static NodeRules startingFor(String peer) {
        var idle = rules();
        var bridge = idle.bridges().getFirst();
        var starting = bridge.startingTasks()
                .with(SERVICE, new StartingTasks<>(List.of(address(peer)), List.of(address("10.5.0.2"))));
        return new NodeRules(
                idle.paths(),
                idle.engineSubnets(),
                List.of(new BridgeRules(
                        BRIDGE, bridge.gateway(), false, Optional.empty(), bridge.services(), starting)),
                0,
                List.of(),
                idle.tasks());
    }

    /**
     * The user configured parking for the published port, so the daemon's socket holds connections until a task is
     * serving.
     */
    @Test
    void aServiceThatNothingServesHoldsItsPortAndRefusesAllOthers() throws IOException {
        hosts.serve("h1", "socket", 8000, "");
        var port = new PortRules(
                "tcp", Optional.empty(), 8000, true, List.of(), 2000, List.of(), List.of(new Target(SERVICE, 80)));
        for (boolean internal : new boolean[] {false, true}) {
            firewall.apply(rules(0, internal, List.of(port)));
            assertThat(hosts.query("client", "tcp", "10.5.0.100", 80, 1)).containsExactly("socket 10.5.0.4");
            assertThat(hosts.query("client", "tcp", "10.5.0.100", 81, 1)).containsExactly("refused");
            assertThat(hosts.query("client", "udp", "10.5.0.100", 80, 1)).containsExactly("refused");
            assertThat(hosts.query("client", "tcp", "10.5.0.241", 8000, 1))
                    .containsExactly(internal ? "refused" : "socket 10.5.0.4");
        }
        firewall.apply(rules(0, false, List.of(port), address("10.5.0.2")));
        assertThat(hosts.query("client", "tcp", "10.5.0.100", 80, 1)).containsExactly("one 10.5.0.4");
    }

    /** A client that gets no response retries, and the daemon is back by then. */
    @Test
    void aNameIsNotRefusedWhileNothingListensForIt() throws IOException {
        firewall.apply(rules(26_353));
        assertThat(hosts.query("client", "udp", "10.5.0.241", 53, 1)).containsExactly("silence");
        assertThat(hosts.query("client", "udp", "10.5.0.241", 54, 1)).containsExactly("refused");
    }

    @Test
    void aConnectionStaysWithItsTaskWhateverComesAfterIt() throws IOException {
        firewall.apply(rules(address("10.5.0.2")));
        try (var connection = hosts.talk("client", "tcp", "10.5.0.100", 80)) {
            assertThat(connection.send()).isEqualTo("one 10.5.0.4");
            firewall.apply(rules(address("10.5.0.3")));
            assertThat(connection.send()).isEqualTo("one 10.5.0.4");
            hosts.run("h1", "nft flush table ip test");
            awaitRestored("two 10.5.0.4");
            assertThat(connection.send()).isEqualTo("one 10.5.0.4");
        }
        assertThat(hosts.query("client", "tcp", "10.5.0.100", 80, 1)).containsExactly("two 10.5.0.4");
    }

    @Test
    void datagramsMoveToATaskThatServes() throws IOException {
        var before = rules(address("10.5.0.2"));
        var after = rules(address("10.5.0.3"));
        firewall.apply(before);
        try (var client = hosts.talk("client", "udp", "10.5.0.100", 80)) {
            assertThat(client.send()).isEqualTo("one 10.5.0.4");
            firewall.apply(after);
            hosts.forget("h1", StaleConnections.between(before, after));
            assertThat(client.send()).isEqualTo("two 10.5.0.4");
        }
    }

    @Test
    void aClientThatIsConnectedToATaskThatIsGoneLearnsIt() throws IOException {
        firewall.apply(rules(address("10.5.0.2")));
        try (var connection = hosts.talk("client", "tcp", "10.5.0.100", 80)) {
            assertThat(connection.send()).isEqualTo("one 10.5.0.4");
            hosts.run("h1", "ip link set vone down");
            firewall.apply(rules(address("10.5.0.3")));
            hosts.forget("h1", List.of(ConnectionSelector.servedBy(InetAddress.ofLiteral("10.5.0.2"))));
            assertThat(connection.send()).isEqualTo("ended");
        } finally {
            hosts.run("h1", "ip link set vone up");
        }
    }

    @Test
    void whatAnotherProcessFlushedIsPutBack() throws IOException {
        firewall.apply(rules(address("10.5.0.2")));
        for (var flush : List.of("nft flush ruleset", "nft delete table ip test", "nft flush table ip test")) {
            hosts.run("h1", flush);
            assertThat(hosts.query("client", "tcp", "10.5.0.100", 80, 1))
                    .as(flush)
                    .containsExactly("refused");
            awaitRestored("one 10.5.0.4");
        }
    }

    private static void awaitRestored(String response) {
        Await.until("the table is restored", Duration.ofSeconds(60), () -> {
            try {
                firewall.check();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return hosts.query("client", "tcp", "10.5.0.100", 80, 1).equals(List.of(response));
        });
    }

    /**
     * The kernel's default timeout for these is a minute. A later response would come from an address that the client
     * never connected to.
     */
    @Test
    void aConnectionThatOneSideHasClosedIsRememberedForHours() throws IOException {
        firewall.apply(rules(address("10.5.0.2")));
        try (var connection = hosts.talk("client", "tcp", "10.5.0.100", 80)) {
            assertThat(connection.send("stay")).isEqualTo("one 10.5.0.4");

            connection.send("shut");

            Await.until(
                    "the connection is half closed",
                    Duration.ofSeconds(20),
                    () -> halfClosedConnections().contains("CLOSE_WAIT"));
            assertThat(halfClosedConnections()).containsPattern("tcp +6 4[0-9]{4} CLOSE_WAIT");
        }
    }

    private static String halfClosedConnections() {
        return hosts.read("h1", "conntrack -L -p tcp --orig-dst 10.5.0.100 --state CLOSE_WAIT 2>&1");
    }
}
