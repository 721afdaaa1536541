package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NetworkId;
import io.stackctl.node.dataplane.routes.HostRoutes;
import io.stackctl.node.docker.network.Bridge;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import io.stackctl.view.NetworkAssignment;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks what the daemon concludes from a real kernel's routes, firewall rules and forwarding settings. */
@Tag("e2e")
class HostSettingsTest {
    private static final NetworkId ID = new NetworkId("n1");
    private static final String BRIDGE = Bridge.name(ID);

    @AutoClose
    private final SimulatedHosts hosts = SimulatedHosts.of("host 1\nbridge 1 " + BRIDGE + " 10.7.0\n");

    private static List<NetworkAssignment> network(boolean internal) {
        var spec = new NetworkSpec("shop", "overlay", new TreeMap<>(), internal, false, new TreeMap<>(), List.of());
        return List.of(new NetworkAssignment(
                ID,
                spec,
                Subnet.parse("10.7.0.0/24").orElseThrow(),
                Ipv4Address.parse("10.7.0.241").orElseThrow(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
    }

    @Test
    void aVpnRouteThatTakesANetworkIsNamedWithACommandThatHelps() throws IOException {
        var routes = new HostRoutes(() -> Optional.of(hosts.program("h1", "ip", "iproute2")));
        hosts.run("h1", "ip route add 10.0.0.0/12 dev eth0 table 52");
        assertThat(routes.conflict(network(false))).isEmpty();

        hosts.run("h1", "ip rule add priority 5270 lookup 52");

        assertThat(hosts.read("h1", "ip route get 10.7.0.9")).contains("dev eth0");
        var conflict = routes.conflict(network(false)).orElseThrow().text();
        assertThat(conflict)
                .startsWith(
                        "the route to 10.0.0.0/12 on eth0 in table 52 diverts the traffic of network shop (10.7.0.0/24)");

        hosts.run("h1", conflict.replaceFirst(".* run: ", ""));

        assertThat(hosts.read("h1", "ip route get 10.7.0.9")).contains("dev " + BRIDGE);
        assertThat(routes.conflict(network(false))).isEmpty();
        assertThat(routes.outsideMainTable(List.of(ID.value())))
                .extracting(Object::toString)
                .containsExactly("10.0.0.0/12");
    }

    @Test
    void aVpnRouteThatTakesOnlyIpv6IsReportedToo() throws IOException {
        var routes = new HostRoutes(() -> Optional.of(hosts.program("h1", "ip", "iproute2")));
        var plain = network(false).getFirst();
        var networks = List.of(new NetworkAssignment(
                ID,
                plain.spec(),
                plain.subnet(),
                plain.gateway(),
                Optional.empty(),
                Optional.empty(),
                Ipv6Subnet.parse("fd00:7::/64")));
        hosts.run("h1", """
                echo 0 > /proc/sys/net/ipv6/conf/all/disable_ipv6
                ip -6 route add default dev eth0 table 52; ip -6 rule add priority 5270 lookup 52
                """);
        assertThat(routes.conflict(networks)).as("the bridge has no IPv6").isEmpty();

        hosts.run("h1", "ip -6 address add fd00:7::a07:f1/64 dev " + BRIDGE + " nodad");
        var conflict = routes.conflict(networks).orElseThrow().text();
        assertThat(conflict).contains("diverts the traffic of network shop (fd00:7::/64)");
        hosts.run("h1", "ip -6 route replace unreachable default table 52");
        assertThat(routes.conflict(networks).orElseThrow().text()).isEqualTo(conflict);

        hosts.run("h1", conflict.replaceFirst(".* run: ", ""));
        assertThat(routes.conflict(networks)).isEmpty();
    }

    @Test
    void eachWayOfFlushingTheEnginesRulesIsNoticed() throws IOException {
        var rules = new EngineRules(
                Optional.of(hosts.program("h1", "nft", "nftables")),
                List.of(hosts.program("h1", "iptables-nft", "iptables")));
        hosts.run("h1", """
                iptables-nft -N DOCKER; iptables-nft -t nat -N DOCKER; iptables-nft -A FORWARD -o %1$s -j DOCKER
                iptables-nft -t nat -A POSTROUTING -s 10.7.0.0/24 ! -o %1$s -j MASQUERADE
                """.formatted(BRIDGE));
        assertThat(rules.problem(network(false))).isEmpty();

        hosts.run("h1", "iptables-nft -t nat -F");
        assertThat(rules.problem(network(false)).orElseThrow().text()).contains("NAT rule", "network shop");
        assertThat(rules.problem(network(true))).isEmpty();

        hosts.run("h1", "iptables-nft -F");
        assertThat(rules.problem(network(true)).orElseThrow().text()).contains("FORWARD chain");

        hosts.run("h1", "nft flush ruleset");
        assertThat(rules.problem(List.of()).orElseThrow().text())
                .contains("new networks fail", "restart Docker Engine");

        hosts.run("h1", "nft add table ip docker-bridges");
        assertThat(rules.problem(network(false)))
                .as("with the nftables backend")
                .isEmpty();
    }

    private String forwardingProblem() {
        var forwarding = new PacketForwarding(Optional.of(hosts.program("h1", "nft", "nftables")));
        var problem = new AtomicReference<>("");
        hosts.inside(
                "h1",
                () -> forwarding
                        .problem(List.of(BRIDGE, "vx-absent"), Optional.of("eth0"))
                        .ifPresent(advice -> problem.set(advice.text())));
        return problem.get();
    }

    @Test
    void forwardingIsRepairedOnTheClustersInterfacesAndReportedElsewhere() {
        var own = "/proc/sys/net/ipv4/conf/" + BRIDGE + "/forwarding";
        hosts.run("h1", "echo 0 > " + own);
        assertThat(forwardingProblem()).isEmpty();
        assertThat(hosts.read("h1", "cat " + own)).isEqualTo("1");

        hosts.run("h1", "echo 0 > /proc/sys/net/ipv4/conf/eth0/forwarding");
        assertThat(forwardingProblem()).startsWith("forwarding is off on eth0");

        hosts.run("h1", "echo 0 > /proc/sys/net/ipv4/ip_forward");
        assertThat(forwardingProblem()).startsWith("net.ipv4.ip_forward is off");
        assertThat(hosts.read("h1", "cat /proc/sys/net/ipv4/ip_forward " + own)).isEqualTo("0\n0");
    }

    @Test
    void aChainThatForwardsNoNewConnectionIsNamed() {
        hosts.run("h1", """
                iptables-nft -P FORWARD DROP
                nft 'table inet wall { chain through { type filter hook forward priority 0; policy drop; }; }'
                nft add rule inet wall through ct state established,related accept
                """);
        assertThat(forwardingProblem()).startsWith("chain through of table inet wall drops all forwarded traffic");

        hosts.run("h1", "nft add rule inet wall through iifname 'br-*' accept");
        assertThat(forwardingProblem()).isEmpty();
    }
}
