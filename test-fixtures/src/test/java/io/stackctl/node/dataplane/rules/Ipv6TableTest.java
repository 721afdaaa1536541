package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Table;
import io.stackctl.fixtures.Await;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.Ipv6Subnet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks IPv6 connections on a host with cluster networks, next to an engine that does not isolate them. */
@Tag("e2e")
class Ipv6TableTest {
    private static final String SHOP = "br-0123456789ab";
    private static final String BACK = "br-0123456789ac";
    private static final String INNER = "br-0123456789ad";
    private static final String SERVICE = "fd00:5::64";

    private static SimulatedHosts hosts;
    private static Ipv6Table table;

    @BeforeAll
    static void wire() throws IOException {
        hosts = SimulatedHosts.of("""
                host 1
                host 2
                bridge 1 %1$s 10.5.0
                bridge 1 %2$s 10.6.0
                container 1 %1$s 10.5.0.2 one
                container 1 %1$s 10.5.0.3 two
                container 1 %1$s 10.5.0.4 client
                container 1 %2$s 10.6.0.2 other
                bridge 1 %4$s 10.8.0
                container 1 %4$s 10.8.0.2 inner
                ip netns exec h1 sh -c 'echo 1 > /proc/sys/net/ipv6/conf/all/forwarding'
                ip -n h1 address add fd00:99::1/64 dev eth0 nodad
                ip -n h2 address add fd00:99::2/64 dev eth0 nodad
                ip -n h2 route add fd00:5::/64 via fd00:99::1
                ip -n h1 address add fd00:5::f1/64 dev %1$s nodad
                ip -n h1 address add fd00:6::f1/64 dev %2$s nodad
                ip -n h1 address add fd00:8::f1/64 dev %4$s nodad
                ip -n h1 address add %3$s/128 dev %1$s valid_lft forever preferred_lft 0 nodad
                for name in one:5::2 two:5::3 client:5::4 other:6::2 inner:8::2; do
                  ip -n ${name%%%%:*} address add fd00:${name#*:}/64 dev eth0 nodad
                  network=${name#*:}
                  ip -n ${name%%%%:*} route add default via fd00:${network%%%%:*}::f1
                  ip -n h1 link set v${name%%%%:*} type bridge_slave hairpin on
                done
                ip netns exec h1 sh -c 'echo 1 > /sys/class/net/%1$s/bridge/nf_call_ip6tables'
                # Before it has an address for its link, a host asks nobody where another one is.
                while ip -n h1 -6 address show tentative | grep -q inet6; do sleep 0.1; done
                """.formatted(SHOP, BACK, SERVICE, INNER));
        table = new Ipv6Table(hosts.program("h1", "nft", "nftables"), "test", _ -> 0);
    }

    @AfterAll
    static void end() {
        hosts.close();
    }

    private static Ipv6Address address(String text) {
        return Ipv6Address.parse(text).orElseThrow();
    }

    private static Ipv6Subnet subnet(String text) {
        return Ipv6Subnet.parse(text).orElseThrow();
    }

    /** {@code tasks} belong to the only service, which also publishes port 8080. */
    private static Ipv6Rules rules(String... tasks) {
        return rulesFor("tcp", tasks);
    }

    private static Ipv6Rules rulesFor(String protocol, String... tasks) {
        var behind = Stream.of(tasks).map(Ipv6TableTest::address).toList();
        var published = new Ipv6Port(
                protocol,
                8080,
                behind.stream().map(task -> new Ipv6Port.Target(task, 80)).toList(),
                false);
        return new Ipv6Rules(
                List.of(
                        new Ipv6Bridge(
                                SHOP,
                                subnet("fd00:5::/64"),
                                false,
                                Immutable.sorted(Map.of(address(SERVICE), behind)),
                                Table.empty()),
                        new Ipv6Bridge(BACK, subnet("fd00:6::/64"), false, Immutable.emptyMap(), Table.empty()),
                        new Ipv6Bridge(INNER, subnet("fd00:8::/64"), true, Immutable.emptyMap(), Table.empty())),
                Immutable.sorted(List.of(SHOP, BACK, INNER)),
                behind.isEmpty() ? List.of() : List.of(published),
                Immutable.sorted(List.of(
                        address("fd00:5::2"), address("fd00:5::3"), address("fd00:5::4"), address("fd00:6::2"))),
                Immutable.sorted(List.of(protocol + " . 8080")));
    }

    private static List<String> query(String from, String host, int port, int count) {
        return hosts.query(from, "tcp", host, port, count);
    }

    @Test
    void startingTasksTakeConnectionsOfTheirPeersOnly() throws IOException {
        var idle = rules();
        var shop = idle.bridges().getFirst();
        var starting = shop.startingTasks()
                .with(
                        address(SERVICE),
                        new StartingTasks<>(List.of(address("fd00:5::4")), List.of(address("fd00:5::2"))));

        table.apply(new Ipv6Rules(
                List.of(new Ipv6Bridge(SHOP, shop.subnet(), false, shop.services(), starting)),
                idle.engineBridges(),
                idle.ports(),
                idle.tasks(),
                idle.boundPorts()));

        assertThat(query("client", SERVICE, 80, 1)).containsExactly("one fd00:5::4");
        assertThat(query("two", SERVICE, 80, 1)).containsExactly("refused");
    }

    @Test
    void aServiceAddressRoutesToEachTaskInTurnAndRefusesWithoutAny() throws IOException {
        table.apply(rules("fd00:5::2", "fd00:5::3"));
        assertThat(query("client", SERVICE, 80, 4))
                .containsExactlyInAnyOrder("one fd00:5::4", "two fd00:5::4", "one fd00:5::4", "two fd00:5::4");
        table.apply(rules());
        assertThat(query("client", SERVICE, 80, 1)).containsExactly("refused");
    }

    @Test
    void aTaskReachesItselfByItsServicesAddress() throws IOException {
        table.apply(rules("fd00:5::4"));
        assertThat(query("client", SERVICE, 80, 2)).allMatch(response -> response.startsWith("client "));
    }

    @Test
    void aPublishedPortRoutesToATaskThatSeesTheClient() throws IOException {
        table.apply(rules("fd00:5::2"));
        assertThat(query("h2", "fd00:99::1", 8080, 2)).containsOnly("one fd00:99::2");
        assertThat(query("other", "fd00:99::1", 8080, 1)).containsExactly("one fd00:5::f1");
    }

    @Test
    void datagramsToAPublishedPortMoveWhenTheirTaskLeaves() throws IOException {
        var before = rulesFor("udp", "fd00:5::2");
        var after = rulesFor("udp", "fd00:5::3");
        table.apply(before);
        try (var client = hosts.talk("h2", "udp", "fd00:99::1", 8080)) {
            assertThat(client.send()).isEqualTo("one fd00:99::2");
            table.apply(after);
            assertThat(client.send()).as("the kernel still tracks the flow").isEqualTo("one fd00:99::2");

            hosts.forget("h1", StaleConnections.between(before, after));

            assertThat(client.send()).isEqualTo("two fd00:99::2");
        }
    }

    @Test
    void nothingReachesAContainerFromAnotherNetworkOrFromOutside() throws IOException {
        table.apply(rules("fd00:5::2"));
        assertThat(query("client", "fd00:5::2", 80, 1)).containsExactly("one fd00:5::4");
        assertThat(query("other", "fd00:5::2", 80, 1)).containsExactly("timeout");
        assertThat(query("other", SERVICE, 80, 1)).containsExactly("refused");
        assertThat(query("h2", "fd00:5::2", 80, 1)).containsExactly("timeout");
    }

    @Test
    void aClientThatIsOnAnInternalNetworkReachesNoPublishedPort() throws IOException {
        table.apply(rules("fd00:5::2"));
        hosts.serve("h1", "held", 8080, "");
        assertThat(query("inner", "fd00:99::1", 8080, 1)).containsExactly("refused");
        assertThat(query("inner", "fd00:8::f1", 8080, 1)).containsExactly("refused");
        assertThat(query("inner", "fd00:5::2", 80, 1)).containsExactly("timeout");
    }

    /** This is the setup with ufw and an engine that has no IPv6 rules. */
    @Test
    void aHostThatForwardsNothingStillJoinsTheContainersOfANetwork() throws IOException {
        table.apply(rules("fd00:5::3"));
        var accept = new AcceptRules(List.of(hosts.program("h1", "ip6tables", "iptables")));
        hosts.run("h1", "ip6tables -P FORWARD DROP");
        try {
            assertThat(accept.ensureForwarded()).isTrue();
            hosts.run("client", "ip -6 neigh flush dev eth0");
            hosts.run("two", "ip -6 neigh flush dev eth0");
            assertThat(query("client", "fd00:5::3", 80, 1)).containsExactly("two fd00:5::4");
            assertThat(query("client", SERVICE, 80, 1)).containsExactly("two fd00:5::4");
            assertThat(query("h2", "fd00:99::1", 8080, 1)).containsExactly("two fd00:99::2");
            accept.removeForwarded();
            assertThat(hosts.read("h1", "ip6tables -S FORWARD")).isEqualTo("-P FORWARD DROP");
        } finally {
            hosts.run("h1", "ip6tables -P FORWARD ACCEPT");
        }
    }

    @Test
    void aContainersOutboundTrafficComesFromTheHost() throws IOException {
        table.apply(rules("fd00:5::2"));
        hosts.serve("h2", "world", 81, "::");
        assertThat(query("client", "fd00:99::2", 81, 1)).containsExactly("world fd00:99::1");
    }

    @Test
    void aTableIsStaleWhileTheKernelKeepsOlderRules() throws IOException {
        var good = rules("fd00:5::2");
        var refused = new Ipv6Rules(
                good.bridges(),
                Immutable.sorted(List.of(SHOP, BACK, INNER)),
                List.of(),
                Immutable.sorted(List.of(address("fd00:5::2"))),
                Immutable.sorted(List.of("tcp . 80800")));
        table.apply(Ipv6Rules.NONE);
        assertThatThrownBy(() -> table.apply(refused)).isInstanceOf(IOException.class);
        assertThat(table.isStale()).as("without any rules in the kernel").isFalse();

        table.apply(good);
        for (int again = 0; again < 2; again++) {
            assertThatThrownBy(() -> table.apply(refused)).isInstanceOf(IOException.class);
            assertThat(table.isStale()).isTrue();
        }

        table.apply(good);
        assertThat(table.isStale()).isFalse();
    }

    @Test
    void aTableThatAnotherProcessEmptiesIsFilledAgain() throws IOException {
        table.apply(rules("fd00:5::2"));
        hosts.run("h1", "nft flush table ip6 test");
        assertThat(query("client", SERVICE, 80, 1)).containsExactly("refused");

        Await.until("the rules are restored", Duration.ofSeconds(60), () -> {
            try {
                table.check();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return query("client", SERVICE, 80, 1).equals(List.of("one fd00:5::4"));
        });
    }

    @Test
    void aTableThatIsGoneIsPutBackAndGoesWithTheLastNetwork() throws IOException {
        table.apply(rules("fd00:5::2"));
        hosts.run("h1", "nft delete table ip6 test");
        assertThat(query("client", SERVICE, 80, 1)).containsExactly("refused");
        table.check();
        assertThat(query("client", SERVICE, 80, 1)).containsExactly("one fd00:5::4");
        table.apply(Ipv6Rules.NONE);
        assertThat(hosts.read("h1", "nft list tables ip6")).doesNotContain("test");
    }
}
