package io.stackctl.node.dataplane.rules;

import static io.stackctl.node.dataplane.rules.VirtualIpRulesTest.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import io.stackctl.node.dataplane.tunnel.ReturnRoutes;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A published port on three hosts: two tasks are on the first, one on the second, none on the third. Host 9 is a client outside. */
@Tag("e2e")
class PublishedPortsTest {
    private static final String BRIDGE = "br-0123456789ab";
    private static final int HOSTS = 3;
    private static final Subnet SUBNET = Subnet.parse("10.5.0.0/24").orElseThrow();

    private static SimulatedHosts hosts;
    private static List<KernelTable> firewalls;

    @BeforeAll
    static void wire() throws IOException {
        hosts = SimulatedHosts.of("""
                for n in 1 2 3 9; do host $n; done
                for n in 1 2 3; do transit $n; done
                for n in 1 2 3; do for m in 1 2 3; do [ $n = $m ] || reach $n vx-transit 198.19.0.$m $m; done; done
                for n in 1 2; do bridge $n %1$s 10.5.0; tunnel $n %1$s 8388608; done
                container 1 %1$s 10.5.0.2 one
                container 1 %1$s 10.5.0.3 two
                container 2 %1$s 10.5.0.4 three
                reach 1 vx-%2$s 10.5.0.4 2
                for a in 2 3; do reach 2 vx-%2$s 10.5.0.$a 1; done
                for v in vone vtwo; do ip -n h1 link set $v type bridge_slave hairpin on; done
                ip -n h2 link set vthree type bridge_slave hairpin on
                for n in 1 2 3; do ip netns exec h$n sh -c 'echo 2 > /proc/sys/net/ipv4/conf/vx-transit/rp_filter'; done
                """.formatted(BRIDGE, BRIDGE.substring(3)));
        firewalls = IntStream.rangeClosed(1, HOSTS)
                .mapToObj(host ->
                        new KernelTable(hosts.program("h" + host, "nft", "nftables"), "test", "vx-transit", _ -> 0))
                .toList();
        for (int host = 1; host <= HOSTS; host++) {
            int own = host;
            new ReturnRoutes(hosts.program("h" + host, "ip", "iproute2"), "vx-transit")
                    .set(IntStream.rangeClosed(1, HOSTS)
                            .filter(other -> other != own)
                            .mapToObj(PublishedPortsTest::transit)
                            .toList());
        }
    }

    @AfterAll
    static void end() {
        hosts.close();
    }

    private static Ipv4Address transit(int host) {
        return address("198.19.0." + host);
    }

    private static NodeRules rules(int host) {
        var nodes = new TreeMap<Ipv4Address, Ipv4Address>();
        IntStream.rangeClosed(1, HOSTS).forEach(other -> nodes.put(transit(other), address("192.0.2." + other)));
        var here = switch (host) {
            case 1 -> List.of(address("10.5.0.2"), address("10.5.0.3"));
            case 2 -> List.of(address("10.5.0.4"));
            default -> List.<Ipv4Address>of();
        };
        var own = here.stream().map(task -> new Target(task, 80)).toList();
        var elsewhere = new ArrayList<Target>();
        if (host != 1) {
            elsewhere.addAll(List.of(new Target(transit(1), 2000), new Target(transit(1), 2000)));
        }
        if (host != 2) {
            elsewhere.add(new Target(transit(2), 2000));
        }
        var all = Stream.concat(own.stream(), elsewhere.stream()).toList();
        return new NodeRules(
                Optional.of(new OverlayPaths(4789, transit(host), nodes)),
                Immutable.sorted(host == 3 ? List.<EngineSubnet>of() : List.of(new EngineSubnet(BRIDGE, SUBNET))),
                host == 3
                        ? List.of()
                        : List.of(new BridgeRules(
                                BRIDGE,
                                address("10.5.0.24" + host),
                                false,
                                Optional.empty(),
                                Table.empty(),
                                Table.empty())),
                0,
                List.of(
                        new PortRules("tcp", Optional.empty(), 8080, true, all, 2000, own),
                        new PortRules("udp", Optional.empty(), 8080, true, all, 2000, own)),
                Immutable.sorted(here));
    }

    @BeforeEach
    void hold() throws IOException {
        for (int host = 1; host <= HOSTS; host++) {
            firewalls.get(host - 1).apply(rules(host));
        }
    }

    @Test
    void everyTaskSeesTheClientsOwnAddressWhicheverHostIsQueried() {
        assertThatAllServeAndSeeTheClient();
    }

    /** A datagram from the port of an earlier request would belong to that flow, and would not be balanced again. */
    @Test
    void everyNewUdpFlowGoesToTheNextTask() {
        var responses = hosts.query("h9", "udp", "192.0.2.1", 8080, 900);

        assertThat(responses.subList(0, 3)).doesNotHaveDuplicates();
        assertThat(responses.subList(3, 900)).isEqualTo(responses.subList(0, 897));
    }

    /** Otherwise the datagrams would be refused as soon as the daemon, which owns the socket, is down. */
    @Test
    void datagramsThatWentToTheProxyGoToATaskOnceTheTableRoutesThere() throws IOException {
        var byProxy = withUdpPort(List.of());
        var byTable = withUdpPort(List.of(new Target(transit(2), 2000)));
        firewalls.get(2).apply(byProxy);
        hosts.serve("h3", "proxy", 8079, "");
        try (var client = hosts.talk("h9", "udp", "192.0.2.3", 8079)) {
            assertThat(client.send()).startsWith("proxy");
            firewalls.get(2).apply(byTable);
            assertThat(client.send()).as("the kernel still tracks the flow").startsWith("proxy");

            hosts.forget("h3", StaleConnections.pinnedToProxy(byProxy, byTable, () -> List.of(address("192.0.2.3"))));

            assertThat(client.send()).startsWith("three");
        }
        assertThat(StaleConnections.pinnedToProxy(byTable, byTable, () -> List.of(address("192.0.2.3"))))
                .isEmpty();
    }

    /** The third host's rules with one port. */
    private static NodeRules withUdpPort(List<Target> requested) {
        var usual = rules(3);
        return new NodeRules(
                usual.paths(),
                usual.engineSubnets(),
                usual.bridges(),
                0,
                List.of(new PortRules("udp", Optional.empty(), 8079, true, requested, 2001, List.of())),
                usual.tasks());
    }

    private static void assertThatAllServeAndSeeTheClient() {
        for (int host = 1; host <= HOSTS; host++) {
            for (var protocol : List.of("tcp", "udp")) {
                assertThat(hosts.query("h9", protocol, "192.0.2." + host, 8080, 6))
                        .as("%s to host %d", protocol, host)
                        .containsExactlyInAnyOrder(
                                "one 192.0.2.9",
                                "one 192.0.2.9",
                                "two 192.0.2.9",
                                "two 192.0.2.9",
                                "three 192.0.2.9",
                                "three 192.0.2.9");
            }
        }
    }

    /** Hosts with several uplinks use connection marks and routing rules that match them. */
    @Test
    void aHostWithMarksAndRoutesOfItsOwnServesAsWell() {
        for (int host = 1; host <= HOSTS; host++) {
            hosts.run("h" + host, """
                    nft 'table ip own {
                      chain marks { type filter hook prerouting priority -150; ct state new ct mark set 0x7; meta mark set ct mark; }
                      chain local { type route hook output priority -150; meta mark set ct mark; }
                    }'
                    ip rule add pref 3000 fwmark 0x7 lookup 77
                    ip route add 192.0.2.0/24 dev eth0 table 77
                    """);
        }
        try {
            assertThatAllServeAndSeeTheClient();
        } finally {
            for (int host = 1; host <= HOSTS; host++) {
                hosts.run("h" + host, "nft delete table ip own; ip rule del pref 3000; ip route flush table 77");
            }
        }
    }

    /** The ingress host learns late that the other host's last task is gone; its daemon may be down for a long time. */
    @Test
    void whatIsPassedOnToAHostWithoutATaskReachesThatOfAnother() throws IOException {
        hold(1, List.of(new Target(transit(3), 2000)), List.of());
        hold(3, List.of(), List.of(new Target(transit(2), 2000)));
        for (var protocol : List.of("tcp", "udp")) {
            assertThat(hosts.query("h9", protocol, "192.0.2.1", 8080, 2))
                    .as(protocol)
                    .containsOnly("three 192.0.2.9");
        }
    }

    @Test
    void whatIsPassedOnIsRefusedAtOnceWhenNothingHasATask() throws IOException {
        hold(1, List.of(new Target(transit(3), 2000)), List.of());
        hold(3, List.of(), List.of());
        assertThat(hosts.query("h9", "tcp", "192.0.2.1", 8080, 1)).containsExactly("refused");
    }

    private static void hold(int host, List<Target> requested, List<Target> passed) throws IOException {
        var known = rules(host);
        firewalls
                .get(host - 1)
                .apply(new NodeRules(
                        known.paths(),
                        known.engineSubnets(),
                        known.bridges(),
                        known.resolverPort(),
                        Stream.of("tcp", "udp")
                                .map(protocol ->
                                        new PortRules(protocol, Optional.empty(), 8080, true, requested, 2000, passed))
                                .toList(),
                        known.tasks()));
    }

    /** A socket on the second host accepts the traffic that its engine would drop, and sees the client's address. */
    @Test
    void whatIsPassedOnReachesASocketWhereTheTableNamesOne() throws IOException {
        var known = rules(2);
        var socket = List.of(new Target(transit(2), 8081));
        firewalls
                .get(1)
                .apply(new NodeRules(
                        known.paths(),
                        known.engineSubnets(),
                        known.bridges(),
                        known.resolverPort(),
                        List.of(
                                new PortRules("tcp", Optional.empty(), 8080, true, List.of(), 2000, socket),
                                new PortRules("udp", Optional.empty(), 8080, true, List.of(), 2000, socket)),
                        known.tasks()));
        hosts.serve("h2", "socket", 8081, "198.19.0.2");
        for (var protocol : List.of("tcp", "udp")) {
            assertThat(hosts.query("h9", protocol, "192.0.2.3", 8080, 3))
                    .as(protocol)
                    .containsExactlyInAnyOrder("one 192.0.2.9", "two 192.0.2.9", "socket 192.0.2.9");
        }
    }

    /** Docker 29 has such rules with its nftables firewall, when started with --bridge-accept-fwmark. */
    @Test
    void anEngineThatKnowsOurMarkLetsConnectionsPass() throws IOException {
        hosts.run("h2", """
                nft 'table ip docker-bridges {
                  chain forward {
                    type filter hook forward priority 0;
                    ct state established,related accept
                    iifname "%1$s" accept
                    meta mark and 0xffff0000 == 0x4a530000 accept
                    oifname "%1$s" drop
                  }
                }'
                """.formatted(BRIDGE));
        try {
            assertThat(hosts.query("h9", "tcp", "192.0.2.2", 8080, 3))
                    .noneMatch(response -> response.startsWith("three"));
            var known = rules(2);
            firewalls
                    .get(1)
                    .apply(new NodeRules(
                            known.paths(),
                            known.engineSubnets(),
                            known.bridges(),
                            known.resolverPort(),
                            known.ports(),
                            known.tasks(),
                            true));
            assertThatAllServeAndSeeTheClient();
        } finally {
            hosts.run("h2", "nft delete table ip docker-bridges");
        }
    }

    /** An internal network has no outside access, not even through the daemon's sockets on the host. */
    @Test
    void containersOfAnInternalNetworkReachNoPublishedPort() throws IOException {
        var known = rules(1);
        var bridge = known.bridges().getFirst();
        firewalls
                .getFirst()
                .apply(new NodeRules(
                        known.paths(),
                        known.engineSubnets(),
                        List.of(new BridgeRules(
                                bridge.name(),
                                bridge.gateway(),
                                true,
                                Optional.empty(),
                                bridge.services(),
                                Table.empty())),
                        known.resolverPort(),
                        known.ports(),
                        known.tasks()));
        hosts.run("h1", "busybox nc -ll -p 8080 -e /bin/echo socket > /dev/null 2>&1 &");
        assertThat(hosts.query("one", "tcp", "192.0.2.1", 8080, 2)).containsOnly("refused");
        assertThat(hosts.query("one", "tcp", "10.5.0.241", 8080, 2)).containsOnly("refused");
        // Its tasks can still publish ports.
        assertThat(hosts.query("h9", "tcp", "192.0.2.1", 8080, 3))
                .allMatch(response -> response.matches("(one|two|three) .*"));
    }

    @Test
    void containersReachPublishedPortsOfEveryHost() {
        for (int host = 1; host <= HOSTS; host++) {
            assertThat(hosts.query("one", "tcp", "192.0.2." + host, 8080, 3))
                    .as("host %d", host)
                    .allMatch(response -> response.matches("(one|two|three) .*"))
                    .hasSize(3);
        }
    }

    /** A load balancer may use the same source port for connections to two hosts, and both may reach the same task. */
    @Test
    void connectionsFromOnePortByTwoHostsAreKeptApart() throws IOException {
        hold(1, List.of(new Target(transit(2), 2000)), List.of());
        hold(3, List.of(new Target(transit(2), 2000)), List.of());

        try (var first = hosts.talkFrom("h9", 20_000, "192.0.2.1", 8080)) {
            assertThat(first.send()).isEqualTo("three 192.0.2.9");
            try (var second = hosts.talkFrom("h9", 20_000, "192.0.2.3", 8080)) {
                assertThat(List.of(second.send(), first.send())).containsOnly("three 192.0.2.9");
            }
        }
    }
}
