package io.stackctl.node.dataplane.rules;

import static io.stackctl.node.dataplane.rules.VirtualIpRulesTest.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Subnet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts 1 and 2 are nodes; host 9 is on the same network but outside the cluster. */
@Tag("e2e")
class NonMemberTrafficTest {
    private static final String BRIDGE = "br-0123456789ab";
    private static final int ENCRYPTED = 9_000_100;
    private static final Pattern DROPPED = Pattern.compile("counter packets (\\d+) bytes \\d+ drop");

    private static SimulatedHosts hosts;

    @BeforeAll
    static void wire() throws IOException {
        hosts = SimulatedHosts.of("""
                for n in 1 2 9; do host $n; done
                transit 1
                bridge 1 %1$s 10.5.0
                container 1 %1$s 10.5.0.2 one
                ip -n h2 link add card type veth peer name eth1 netns h1
                ip -n h2 address add 203.0.113.2/24 dev card
                ip -n h2 link set card up
                ip -n h1 address add 203.0.113.1/24 dev eth1
                ip -n h1 link set eth1 up
                """.formatted(BRIDGE));
        new KernelTable(hosts.program("h1", "nft", "nftables"), "test", "vx-transit", _ -> 0).apply(rules());
    }

    @AfterAll
    static void end() {
        hosts.close();
    }

    private static NodeRules rules() {
        var nodes = new TreeMap<>(
                Map.of(address("198.19.0.1"), address("192.0.2.1"), address("198.19.0.2"), address("192.0.2.2")));
        var own = List.of(new Target(address("10.5.0.2"), 80));
        return new NodeRules(
                Optional.of(new OverlayPaths(
                        4789, address("198.19.0.1"), nodes, 4788, Immutable.sorted(List.of(ENCRYPTED, ENCRYPTED + 1)))),
                Immutable.sorted(List.of(
                        new EngineSubnet(BRIDGE, Subnet.parse("10.5.0.0/24").orElseThrow()))),
                List.of(new BridgeRules(
                        BRIDGE, address("10.5.0.241"), false, Optional.empty(), Table.empty(), Table.empty())),
                0,
                List.of(new PortRules("tcp", Optional.empty(), 8080, true, own, 2000, own)),
                Immutable.sorted(List.of(address("10.5.0.2"))));
    }

    private static int dropped(String chain) {
        return DROPPED.matcher(hosts.read("h1", "nft list chain ip test " + chain))
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .sum();
    }

    private static int droppedOf(String from, String to, String source, int vxlan) {
        int before = dropped("tunnel");
        // Send one datagram with a VXLAN header that has the given ID.
        hosts.run(from, """
                perl -MIO::Socket::INET -e '
                  IO::Socket::INET->new(Proto => "udp", PeerAddr => "%s:4789", LocalAddr => "%s")
                    ->send(pack("NN", 0x08000000, %d << 8))'
                """.formatted(to, source.isEmpty() ? "0.0.0.0" : source, vxlan));
        return dropped("tunnel") - before;
    }

    @Test
    void onlyNodesTalkToTheTunnelsOfNodes() {
        assertThat(droppedOf("h9", "192.0.2.1", "", 9_000_000)).isEqualTo(1);
        assertThat(droppedOf("h2", "192.0.2.1", "", 9_000_000)).isZero();
    }

    /** A packet with a node's source address does not prove that a node sent it. */
    @Test
    void whatIsForAnEncryptedNetworkIsTakenFromWireguardAlone() {
        assertThat(droppedOf("h2", "192.0.2.1", "", ENCRYPTED)).isEqualTo(1);
        hosts.run("h1", "ip link add vx-wireguard type veth peer name eth2 netns h2");
        hosts.run("h1", "ip address add 192.0.0.8/32 dev vx-wireguard && ip link set vx-wireguard up");
        hosts.run("h2", "ip address add 192.0.0.9/32 dev eth2 && ip link set eth2 up");
        hosts.run("h2", "ip route add 192.0.2.1/32 dev eth2 src 192.0.2.2");
        try {
            assertThat(droppedOf("h2", "192.0.2.1", "192.0.2.2", ENCRYPTED)).isZero();
        } finally {
            hosts.run("h1", "ip link del vx-wireguard");
        }
    }

    @Test
    void nothingOfAnEncryptedNetworkLeavesByAnotherInterface() {
        int before = dropped("sent");
        hosts.run("h1", """
                perl -MIO::Socket::INET -e '
                  IO::Socket::INET->new(Proto => "udp", PeerAddr => "192.0.2.2:4789")
                    ->send(pack("NN", 0x08000000, %d << 8))' || true
                """.formatted(ENCRYPTED));
        assertThat(dropped("sent") - before).isEqualTo(1);
    }

    @Test
    void aContainerTalksToNoNodesTunnels() {
        assertThat(droppedOf("one", "10.5.0.241", "", 9_000_000)).isEqualTo(1);
        assertThat(droppedOf("one", "192.0.2.1", "", 9_000_000)).isEqualTo(1);
        assertThat(droppedOf("one", "192.0.2.2", "", 9_000_000)).isEqualTo(1);
    }

    @Test
    void aSwarmBesideUsKeepsItsOverlayOnTheSamePort() {
        assertThat(droppedOf("h9", "192.0.2.1", "", 4100)).isZero();
    }

    @Test
    void aNodeIsKnownByItsAddressWhateverCardItsPacketsTake() {
        hosts.run("h2", "ip route add 192.0.2.1/32 dev card src 192.0.2.2");
        try {
            assertThat(droppedOf("h2", "192.0.2.1", "192.0.2.2", 9_000_000)).isZero();
        } finally {
            hosts.run("h2", "ip route del 192.0.2.1/32 dev card");
        }
    }

    @Test
    void nothingButANodeReachesATransitAddress() {
        hosts.run("h9", "ip route add 198.19.0.1/32 via 192.0.2.1");
        int before = dropped("guard");
        assertThat(hosts.query("h9", "tcp", "198.19.0.1", 8080, 1)).containsExactly("timeout");
        assertThat(hosts.query("one", "tcp", "198.19.0.1", 8080, 1)).containsExactly("timeout");
        assertThat(dropped("guard")).isGreaterThan(before + 1);
    }

    /** The guard rules match the nodes' addresses, not the whole range. */
    @Test
    void aClientWhoseOwnAddressLiesInTheRangeOfTheTransitIsServed() {
        hosts.run("h9", "ip address add 198.19.77.7/32 dev lo");
        hosts.run("h1", "ip route add 198.19.77.7/32 via 192.0.2.9");
        hosts.run("h9", "ip route add 192.0.2.1/32 dev eth0 src 198.19.77.7");
        assertThat(hosts.query("h9", "tcp", "192.0.2.1", 8080, 1)).containsExactly("one 198.19.77.7");
    }
}
