package io.stackctl.node.dataplane.rules;

import static io.stackctl.node.dataplane.rules.VirtualIpRulesTest.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import io.stackctl.fixtures.Await;
import io.stackctl.node.dataplane.tunnel.ReturnRoutes;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Idle connections through two hosts with short connection tracking timeouts. The task is on the first host; host 9 is
 * an external client.
 */
@Tag("e2e")
class IdleConnectionsTest {
    private static final String BRIDGE = "br-0123456789ab";
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Pattern SECONDS_LEFT = Pattern.compile("(\\d+) ESTABLISHED");
    private static final List<String> NODES = List.of("h1", "h2");

    private static SimulatedHosts hosts;

    enum Way {
        SERVICE_ADDRESS("client", "10.5.0.100", 80, 1),
        SERVICE_ADDRESS_THAT_A_SOCKET_HOLDS("client", "10.5.0.101", 80, 1),
        PORT_OF_THE_TASKS_HOST("h9", "192.0.2.1", 8080, 1),
        PORT_OVER_THE_TRANSIT("h9", "192.0.2.2", 8080, 2),
        PROXY_TO_A_TASK("h1", "10.5.0.2", 80, 1),
        PROXY_OVER_THE_TRANSIT("h2", "198.19.0.1", 2000, 2);

        private final String client;
        private final String host;
        private final int port;
        private final int nodes;

        Way(String client, String host, int port, int nodes) {
            this.client = client;
            this.host = host;
            this.port = port;
            this.nodes = nodes;
        }
    }

    @BeforeAll
    static void wire() throws IOException {
        hosts = SimulatedHosts.of("""
                for n in 1 2 9; do host $n; done
                for n in 1 2; do transit $n; reach $n vx-transit 198.19.0.$((3 - n)) $((3 - n)); done
                bridge 1 %1$s 10.5.0
                container 1 %1$s 10.5.0.2 task
                container 1 %1$s 10.5.0.3 client
                for a in 100 101; do ip -n h1 address add 10.5.0.$a/32 dev %1$s; done
                """.formatted(BRIDGE));
        for (int host = 1; host <= 2; host++) {
            new ReturnRoutes(hosts.program("h" + host, "ip", "iproute2"), "vx-transit").set(List.of(transit(3 - host)));
            hosts.run("h" + host, """
                    cd /proc/sys/net
                    echo 2 > ipv4/conf/vx-transit/rp_filter
                    echo 900 > netfilter/nf_conntrack_tcp_timeout_established
                    echo 1 > netfilter/nf_conntrack_tcp_timeout_fin_wait
                    echo 1 > netfilter/nf_conntrack_tcp_timeout_close_wait
                    """);
        }
        hosts.serve("h1", "socket", 8080, "");
        hosts.serve("h1", "other", 22, "");
    }

    @AfterAll
    static void end() {
        hosts.close();
    }

    @BeforeEach
    void hold() throws IOException {
        for (int host = 1; host <= 2; host++) {
            table(host).apply(rules(host, 2));
            hosts.run("h" + host, "conntrack -F");
        }
    }

    @ParameterizedTest
    @EnumSource
    void anIdleConnectionLivesForADay(Way path) {
        try (var connection = open(path)) {
            assertThat(connection.send()).matches("(task|socket) .*");
            // The timeout stays short until the last bytes are acknowledged.
            for (var node : NODES.subList(0, path.nodes)) {
                Await.until(
                        node + " tracks the connection for a day",
                        LIMIT,
                        () -> SECONDS_LEFT
                                .matcher(hosts.read(node, "conntrack -L -p tcp"))
                                .results()
                                .anyMatch(left -> Long.parseLong(left.group(1))
                                        > Duration.ofDays(1).toSeconds()));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatHasClosedItsSideGetsALateResponse(Way path) {
        try (var connection = open(path)) {
            assertThatALateResponseArrives(connection);
        }
    }

    @Test
    void aLateResponseComesAlsoAfterDaemonsRestartedAndANodeJoined() throws IOException {
        try (var connection = open(Way.PORT_OVER_THE_TRANSIT)) {
            for (int host = 1; host <= 2; host++) {
                var restarted = table(host);
                restarted.apply(rules(host, 2));
                restarted.apply(rules(host, 3));
            }
            assertThatALateResponseArrives(connection);
        }
    }

    /** The table is refilled rather than deleted, because deleting it would reset the connections' timeouts. */
    @Test
    void aTableThatIsFilledAgainHasNothingOfWhatItHeld() throws IOException {
        for (var rules : List.of(rules(1, 3), VirtualIpRulesTest.rules(), rules(2, 2), rules(1, 2))) {
            var handle = hosts.read("h1", "nft --handle list table ip test | head -n 1");
            table(1).apply(rules);
            assertThat(hosts.read("h1", "nft --handle list table ip test")).startsWith(handle + "\n");
            var filled = hosts.read("h1", "nft --stateless list table ip test | sort");
            table(1).remove();
            table(1).apply(rules);
            assertThat(filled).isEqualTo(hosts.read("h1", "nft --stateless list table ip test | sort"));
        }
    }

    @Test
    void aTableThatAnotherVersionDeclaredOtherwiseIsReplaced() throws IOException {
        table(1).remove();
        hosts.run(
                "h1",
                "nft 'table ip test { set nodes { type ifname; }; chain asked { type filter hook input priority 0; }; }'");
        table(1).apply(rules(1, 2));
        assertThat(hosts.query("h9", "tcp", "192.0.2.2", 8080, 1)).containsExactly("task 192.0.2.9");
    }

    private static Conversation open(Way path) {
        var connection = hosts.talk(path.client, "tcp", path.host, path.port);
        assertThat(connection.send("stay")).matches("(task|socket) .*");
        return connection;
    }

    /**
     * The response is sent after both hosts have dropped an unrelated connection that was half-closed later than this
     * one.
     */
    private static void assertThatALateResponseArrives(Conversation connection) {
        connection.send("shut");
        try (var control = hosts.talk("h2", "tcp", "192.0.2.1", 22)) {
            assertThat(control.send("stay")).startsWith("other");
            assertThat(NODES).allMatch(IdleConnectionsTest::knowsControl);
            control.send("shut");
            Await.until(
                    "the unrelated connection has expired",
                    LIMIT,
                    () -> NODES.stream().noneMatch(IdleConnectionsTest::knowsControl));
        }
        try (var task = hosts.talk("task", "tcp", "127.0.0.1", 80);
                var socket = hosts.talk("h1", "tcp", "127.0.0.1", 8080)) {
            task.send("release");
            socket.send("release");
        }
        assertThat(connection.send("hear")).isEqualTo("late");
    }

    private static boolean knowsControl(String node) {
        return hosts.read(node, "conntrack -L -p tcp").contains("dport=22 ");
    }

    private static KernelTable table(int host) {
        return new KernelTable(hosts.program("h" + host, "nft", "nftables"), "test", "vx-transit", _ -> 0);
    }

    private static Ipv4Address transit(int host) {
        return address("198.19.0." + host);
    }

    private static NodeRules rules(int host, int count) {
        var nodes = new TreeMap<Ipv4Address, Ipv4Address>();
        for (int node = 1; node <= count; node++) {
            nodes.put(transit(node), address("192.0.2." + node));
        }
        var task = address("10.5.0.2");
        var unserved = address("10.5.0.101");
        var services = Table.<Ipv4Address, List<Ipv4Address>>empty()
                .with(address("10.5.0.100"), List.of(task))
                .with(unserved, List.of());
        boolean here = host == 1;
        var targets = List.of(here ? new Target(task, 80) : new Target(transit(1), 2000));
        var guest = new EngineSubnet(BRIDGE, Subnet.parse("10.5.0.0/24").orElseThrow());
        return new NodeRules(
                Optional.of(new OverlayPaths(4789, transit(host), nodes)),
                Immutable.sorted(here ? List.of(guest) : List.<EngineSubnet>of()),
                here
                        ? List.of(new BridgeRules(
                                BRIDGE, address("10.5.0.241"), false, Optional.empty(), services, Table.empty()))
                        : List.of(),
                0,
                List.of(new PortRules(
                        "tcp",
                        Optional.empty(),
                        8080,
                        true,
                        targets,
                        2000,
                        targets,
                        List.of(new Target(unserved, 80)))),
                Immutable.sorted(here ? List.of(task) : List.<Ipv4Address>of()));
    }
}
