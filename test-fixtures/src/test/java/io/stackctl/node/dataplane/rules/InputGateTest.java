package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.lab.PackageLayer;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Host 1 has a task, and a server on port 8080 in place of the proxy. Hosts 8 and 9 are clients. */
@Tag("e2e")
class InputGateTest {
    private static final String HOST = "192.0.2.1";
    private static final String TASK = "task 10.5.0.241";
    private static final List<PortRules> PORTS =
            List.of(port(Optional.empty(), 8080), port(Ipv4Address.parse(HOST), 8081));

    private final SimulatedHosts hosts = SimulatedHosts.of("""
            for n in 1 8 9; do host $n; done
            bridge 1 br-0123456789ab 10.5.0
            container 1 br-0123456789ab 10.5.0.2 task
            container 1 br-0123456789ab 10.5.0.3 neighbor
            ip netns exec h1 sh -ec 'echo 1 > /proc/sys/net/ipv4/conf/all/rp_filter
              iptables -P FORWARD DROP
              iptables -A FORWARD -m connmark --mark 0x4a530000/0xffff0000 -j ACCEPT'
            """);
    private final HostProgram nft = hosts.program("h1", "nft", "nftables");
    private final InputGate gate =
            new InputGate(nft, hosts.program("h1", "ip", "iproute2"), "stackctl-test-gate", Optional.empty());

    private static PortRules port(Optional<Ipv4Address> host, int number) {
        return new PortRules(
                "tcp",
                host,
                number,
                true,
                List.of(new Target(Ipv4Address.parse("10.5.0.2").orElseThrow(), 80)),
                number,
                List.of());
    }

    @BeforeEach
    void open() {
        hosts.serve("h1", "proxy", 8080, "");
        hosts.inside("h1", () -> gate.apply(PORTS));
    }

    @AfterEach
    void close() {
        hosts.close();
    }

    private String query(String client, int port) {
        return hosts.query(client, "tcp", HOST, port, 1).getFirst();
    }

    private List<String> advice() {
        var commands = new ArrayList<String>();
        var port = new PortSpec(
                80,
                Optional.of(8080),
                PortSpec.Protocol.TCP,
                PortSpec.PublishMode.INGRESS,
                Optional.empty(),
                Optional.empty(),
                false);
        hosts.inside(
                "h1",
                () -> BlockedPort.find(FilterHook.read(nft, FilterHook.INPUT), List.of(port), Optional.of("eth0"))
                        .forEach(blocked -> commands.add(blocked.command())));
        return commands;
    }

    private void withUfw(Path directory, String lines) {
        hosts.run("h1", PackageLayer.with("ufw").within(directory, lines));
        hosts.inside("h1", gate::check);
    }

    @Test
    @Tag("downloads")
    void ufwDecidesWhoConnects(@TempDir Path directory) {
        withUfw(directory, "ufw --force enable");
        assertThat(query("h9", 8080)).isEqualTo("timeout");
        assertThat(advice()).containsExactly("ufw allow 8080/tcp");

        withUfw(directory, "ufw allow in on eth0 from 192.0.2.9 to any port 8080 proto tcp\nufw limit 8081/tcp");
        assertThat(advice()).isEmpty();
        assertThat(query("h8", 8080)).isEqualTo("timeout");
        assertThat(hosts.query("h8", "tcp", HOST, 8081, 6))
                .map(TASK::equals)
                .containsExactly(true, true, true, true, true, false);

        try (var open = hosts.talk("h9", "tcp", HOST, 8080)) {
            assertThat(open.send()).isEqualTo(TASK);
            withUfw(directory, "ufw prepend deny 8080\nufw reload");
            assertThat(query("h9", 8080)).isEqualTo("timeout");
            assertThat(query("h9", 8081)).isEqualTo(TASK);
            assertThat(open.send()).isEqualTo(TASK);
        }
        assertThat(advice()).containsExactly("ufw delete DENYING_RULE && ufw allow 8080/tcp");
    }

    @Test
    void everyTableMustAcceptAndThePrintedCommandOpensThePort() {
        hosts.run("h1", """
                iptables -A INPUT -p tcp -j REJECT --reject-with tcp-reset
                nft 'table inet own { set open { type inet_service; elements = { 22, 8081 }; }
                  chain late { type filter hook input priority 100000; tcp dport @open accept; reject with tcp reset; }; }'
                """);
        var commands = advice().getFirst().split(" && ", -1);
        assertThat(commands).hasSize(2);
        for (var command : commands) {
            assertThat(query("h9", 8080)).isEqualTo("refused");
            hosts.run("h1", command);
        }
        assertThat(query("h9", 8080)).isEqualTo(TASK);
        assertThat(query("neighbor", 8080)).isEqualTo(TASK);
        assertThat(advice()).isEmpty();
    }

    @Test
    void theProxyGetsAConnectionWhoseCopyIsLost() {
        hosts.run("h1", "iptables -A OUTPUT -o vx-gate -j DROP");
        assertThat(query("h9", 8080)).startsWith("proxy");
        hosts.run("h1", "iptables -F OUTPUT; iptables -t raw -A PREROUTING -i vx-gated -j DROP");
        try (var retransmitting = hosts.talk("h9", "tcp", HOST, 8080)) {
            assertThat(retransmitting.send()).startsWith("proxy");
        }
        hosts.run("h1", "iptables -t raw -F");
        for (var damage :
                List.of("ip link del vx-gate", "ip link set vx-gated down", "nft delete table ip stackctl-test-gate")) {
            hosts.run("h1", damage);
            try (var client = hosts.talk("h8", "tcp", HOST, 8080)) {
                assertThat(client.send()).as(damage).startsWith("proxy");
            }
            hosts.inside("h1", gate::check);
            assertThat(query("h8", 8080)).as(damage).isEqualTo(TASK);
        }
    }

    @Test
    void theProxyServesAHostOnWhichForwardingCouldFail() {
        Map.of(
                        "iptables -I FORWARD -i eth0 -j DROP",
                        "iptables -D FORWARD 1",
                        "ip rule add from 192.0.2.1 lookup 7",
                        "ip rule del lookup 7",
                        "echo 0 > /proc/sys/net/ipv4/conf/eth0/forwarding",
                        "echo 1 > /proc/sys/net/ipv4/conf/eth0/forwarding")
                .forEach((change, undo) -> {
                    hosts.run("h1", change);
                    hosts.inside("h1", gate::check);
                    assertThat(query("h9", 8080)).as(change).startsWith("proxy");
                    hosts.run("h1", undo);
                    hosts.inside("h1", gate::check);
                    assertThat(query("h9", 8080)).as(undo).isEqualTo(TASK);
                });
        hosts.inside("h1", () -> gate.apply(List.of()));
        assertThat(query("h9", 8080)).startsWith("proxy");
    }

    @Test
    void aStandbyRoutesForADaemonWithoutAGateAndLetsOtherClientsWait() {
        hosts.inside("h1", () -> {
            gate.remove();
            try (var standby = new StandbyRules(new NodeId("test"), Duration.ofMinutes(5))) {
                standby.routeAccepted(PORTS);
                standby.routeAccepted(PORTS);
                standby.suppressRefusals(
                        List.of(new StandbyRules.BoundPort("tcp", 8081), new StandbyRules.BoundPort("udp", 8081)));
                assertThat(query("h9", 8081)).isEqualTo(TASK);
                assertThat(hosts.query("h1", "tcp", "::1", 8081, 1)).containsExactly("timeout");
                assertThat(hosts.query("h9", "udp", HOST, 8081, 1)).containsExactly("silence");
                assertThat(query("h9", 8082)).isEqualTo("refused");
            }
            assertThat(query("h9", 8081)).isEqualTo("refused");
        });
    }
}
