package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import io.stackctl.node.dataplane.conntrack.ConnectionSelector;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.Ipv6Subnet;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StaleConnectionsTest {
    private static final Target HERE = new Target(Ipv4Address.parse("10.0.0.5").orElseThrow(), 53);
    private static final Target NEXT = new Target(Ipv4Address.parse("10.0.0.6").orElseThrow(), 53);
    private static final Target OTHER_NODE =
            new Target(Ipv4Address.parse("198.19.0.2").orElseThrow(), 1040);

    private static ConnectionSelector datagramsOf(String responding) {
        return ConnectionSelector.udpServedBy(InetAddress.ofLiteral(responding));
    }

    private static NodeRules rules(String protocol, List<Target> requested, List<Target> passed) {
        return new NodeRules(
                Optional.empty(),
                Immutable.sorted(List.<EngineSubnet>of()),
                List.of(),
                0,
                List.of(new PortRules(protocol, Optional.empty(), 8053, true, requested, 1040, passed)),
                Immutable.sorted(List.<Ipv4Address>of()));
    }

    /** The kernel tracks them by their destination port on this node: the published port or the transit port. */
    @Test
    void datagramsLeaveATaskThatLeftWhicheverNodeWasQueried() {
        var before = rules("udp", List.of(HERE, OTHER_NODE), List.of(HERE));
        var after = rules("udp", List.of(NEXT, OTHER_NODE), List.of(NEXT));
        assertThat(StaleConnections.between(before, after))
                .containsExactlyInAnyOrder(
                        datagramsOf("10.0.0.5").sentToPort(8053),
                        datagramsOf("10.0.0.5").sentToPort(1040));
    }

    @Test
    void datagramsLeaveTheOldTargetPortOfATaskThatKeepsRunning() {
        var mistyped = new Target(HERE.address(), 35);
        var before = rules("udp", List.of(mistyped, OTHER_NODE), List.of(mistyped));
        var after = rules("udp", List.of(HERE, OTHER_NODE), List.of(HERE));
        assertThat(StaleConnections.between(before, after))
                .containsExactlyInAnyOrder(
                        datagramsOf("10.0.0.5").sentToPort(8053),
                        datagramsOf("10.0.0.5").sentToPort(1040));
        assertThat(StaleConnections.between(ipv6(35, "fd00::5"), ipv6(53, "fd00::5")))
                .containsExactly(datagramsOf("fd00::5").sentToPort(8053));
    }

    @Test
    void datagramsToOthersAndConnectionsStayWhereTheyAre() {
        var before = rules("udp", List.of(HERE, OTHER_NODE), List.of(HERE));
        assertThat(StaleConnections.between(before, before)).isEmpty();
        assertThat(StaleConnections.between(
                        rules("tcp", List.of(HERE), List.of(HERE)), rules("tcp", List.of(NEXT), List.of(NEXT))))
                .isEmpty();
    }

    /** Resolvers retry a query from the same port, and the kernel would keep routing that flow past the table. */
    @Test
    void queriesForNamesThatCameBeforeTheTableAreForgotten() {
        var gateway = Ipv4Address.parse("10.0.0.1").orElseThrow();
        var rules = new NodeRules(
                Optional.empty(),
                Immutable.sorted(List.<EngineSubnet>of()),
                List.of(new BridgeRules("br-shop", gateway, false, Optional.empty(), Table.empty(), Table.empty())),
                26_353,
                List.of(),
                Immutable.sorted(List.<Ipv4Address>of()));
        assertThat(StaleConnections.unredirectedDnsFlows(rules))
                .containsExactly(datagramsOf("10.0.0.1")
                        .sentTo(InetAddress.ofLiteral("10.0.0.1"))
                        .sentToPort(53));
    }

    private static Ipv6Rules ipv6(String... tasks) {
        return ipv6(53, tasks);
    }

    private static Ipv6Rules ipv6(int targetPort, String... tasks) {
        var addresses = Stream.of(tasks)
                .map(task -> Ipv6Address.parse(task).orElseThrow())
                .toList();
        var services = new TreeMap<>(Map.of(Ipv6Address.parse("fd00::100").orElseThrow(), addresses));
        var targets = addresses.stream()
                .map(task -> new Ipv6Port.Target(task, targetPort))
                .toList();
        return new Ipv6Rules(
                List.of(new Ipv6Bridge(
                        "br-shop", Ipv6Subnet.parse("fd00::/64").orElseThrow(), false, services, Table.empty())),
                Ipv6Rules.NONE.engineBridges(),
                List.of(new Ipv6Port("udp", 8053, targets, false), new Ipv6Port("tcp", 8054, targets, false)),
                Ipv6Rules.NONE.tasks(),
                Ipv6Rules.NONE.boundPorts());
    }

    @Test
    void datagramsOfIpv6LeaveATaskThatLeftAtItsServiceAndItsPort() {
        assertThat(StaleConnections.between(ipv6("fd00::5", "fd00::6"), ipv6("fd00::6")))
                .containsExactlyInAnyOrder(
                        datagramsOf("fd00::5").sentTo(InetAddress.ofLiteral("fd00::100")),
                        datagramsOf("fd00::5").sentToPort(8053));
    }
}
