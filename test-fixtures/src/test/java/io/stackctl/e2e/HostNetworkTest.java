package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Fabric;
import io.stackctl.fixtures.lab.Lab;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Two managers and a spare host, whose routes, firewalls and addresses other programs change. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Execution(ExecutionMode.SAME_THREAD)
class HostNetworkTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String OUTSIDE = Fabric.OUTSIDE + ":9001";

    private final String busybox = Commands.path("busybox", "busybox-static");
    private LabCluster cluster;
    private Member first;
    private Member second;
    private Member spare;

    /** The second host has a VPN that routes the start of the address pool in its own table, as Tailscale does. */
    @BeforeAll
    void found() {
        cluster = new LabCluster(Lab.start(3), 2);
        first = cluster.member(1);
        second = cluster.member(2);
        spare = cluster.member(3);
        second.host().setNetwork("""
                ip link add vpn0 type veth peer name vpn1; ip link set vpn0 up; ip link set vpn1 up
                ip route add 10.0.0.0/16 dev vpn0 table 52; ip rule add priority 5270 lookup 52
                """);
        cluster.members().forEach(Member::startDaemon);
        cluster.members().forEach(Member::awaitDaemon);
        first.good("swarm", "init", "--advertise-addr", first.address());
        cluster.join(first, second);
        Await.until(
                "both nodes are ready",
                LIMIT,
                () -> cluster.nodes(first).values().stream()
                                .filter(LabCluster.NodeLine::ready)
                                .count()
                        == 2);
        cluster.deployed(first, "demo", """
                services:
                  web:
                    image: %s
                    ports: ["8080:80"]
                    deploy: {mode: global, update_config: {monitor: 1s}}
                """.formatted(TestImages.ECHO));
        first.write("index.html", "outside\n");
        var _ = cluster.lab()
                .fabric()
                .startOutside(busybox + " httpd -f -p 9001 -h " + first.host().directory());
    }

    @AfterAll
    void close() {
        cluster.keepLogs("host-network");
        cluster.close();
    }

    private static LabTask task(Member member) {
        return LabTask.of(member, "demo_web");
    }

    private static void awaitOutput(Member member, String command, String text) {
        Await.until(
                command + " on " + member.name() + " reports: " + text,
                LIMIT,
                () -> member.run(command).all().contains(text));
    }

    private void awaitEvent(String pattern) {
        var event = Pattern.compile(pattern);
        Await.until(
                "an event matches " + pattern,
                LIMIT,
                () -> event.matcher(first.good("events", "--since", "1h")).find());
    }

    private static void awaitPath(Member from, Member to) {
        Await.until("a task on " + from.name() + " reaches one on " + to.name(), LIMIT, () -> {
            if (from.tasksRunning().isEmpty() || to.tasksRunning().isEmpty()) {
                return false;
            }
            var target = task(to);
            return task(from).query(target.addresses()).equals(List.of(target.name()));
        });
    }

    @Test
    @Order(1)
    void aNewNetworkAvoidsAVpnRouteInAnotherTableAndALaterRouteIsReported() {
        assertThat(first.good("network", "inspect", "demo_default")).contains("10.1.0.0/24");
        assertThat(cluster.lab()
                        .fabric()
                        .outside("timeout 4 " + busybox + " wget -qO- http://"
                                + second.host().address() + ":8080/version"))
                .containsExactly("1");

        second.host().setNetwork("ip route add 10.1.0.0/16 dev vpn0 table 52");
        try {
            awaitEvent("host2.*routes: .* on vpn0 in table 52 diverts the traffic of network demo_default");
        } finally {
            second.host().setNetwork("ip route del 10.1.0.0/16 dev vpn0 table 52");
        }

        assertThat(first.good("network", "inspect", "demo_default")).contains("10.1.0.0/24");
        awaitPath(first, second);
    }

    @Test
    @Order(2)
    void aFlushOfTheEnginesRulesIsReportedUntilTheEngineRestarts() {
        var problem = "the firewall rules of Docker Engine are gone";
        assertThat(task(second).query(OUTSIDE)).containsExactly("outside");
        assertThat(first.good("events", "--since", "1h")).doesNotContain("firewall", "forwarding");

        second.host().setNetwork("nft flush ruleset");

        awaitEvent("host2.*firewall: " + problem);
        assertThat(first.run("doctor", "-o", "table").out())
                .containsPattern("(?m)^(warn|fail) +node host2 .*" + problem);

        assertThat(task(second).query("web")).as("the daemon's own rules").doesNotContain(LabTask.NOBODY);

        second.host().engine().kill();
        second.host().engine().start();
        second.host().engine().awaitResponse();

        assertThat(task(second).query(OUTSIDE)).containsExactly("outside");
        awaitEvent("condition-cleared.*firewall");
    }

    @Test
    @Order(3)
    void aCloneOfANodeIsSuspendedUntilItLeaves() {
        var suspended = "is connected with the same identity";
        var before = cluster.containers();
        var record = first.good("node", "inspect", "-f", "{{.Description.Hostname}} {{.Status.Addr}}", second.name());
        spare.daemon().kill();
        spare.host()
                .run("rm -rf %2$s; cp -a %1$s %2$s"
                        .formatted(
                                second.host().directory().resolve("data"),
                                spare.host().directory().resolve("data")));

        spare.startDaemon();

        awaitOutput(spare, "info", suspended);
        assertThat(spare.run("doctor").all()).contains(suspended);

        // An operator who takes it for the original while the original still runs.
        spare.good("swarm", "update", "--advertise-addr", second.address());
        Await.until(
                "the clone is suspended again",
                LIMIT,
                () -> linesOf(spare.log()).stream()
                                .filter(line -> line.contains("This node is suspended") && line.contains(suspended))
                                .count()
                        == 2);

        spare.restartDaemon();
        spare.awaitDaemon();
        assertThat(spare.run("swarm", "init").err()).contains(suspended, "swarm leave --force");
        spare.good("swarm", "leave", "--force");

        assertThat(spare.good("info")).contains("Swarm: inactive").doesNotContain(suspended);
        assertThat(first.good("node", "inspect", "-f", "{{.Description.Hostname}} {{.Status.Addr}}", second.name()))
                .isEqualTo(record);
        assertThat(cluster.containers()).isEqualTo(before);
    }

    /** The spare host moves to a private network, and its former address becomes that of the router. */
    @Test
    @Order(4)
    void aWorkerBehindNatIsWarnedUntilItsPortsAreForwarded() {
        var fabric = cluster.lab().fabric();
        var outer = spare.host().address();
        spare.host().setNetwork("""
                ip address flush dev eth0; ip address add 10.2.5.7/24 dev eth0; ip route add default via 10.2.5.1
                """);
        // A real interface completes checksums before a router sees them. A veth pair does not, and NAT then corrupts
        // the checksum of a tunnel packet.
        spare.host().setNetwork(Commands.path("ethtool", "ethtool") + " -K eth0 tx off");
        assertThat(fabric.outside("""
                        set -e
                        ip link set host3 nomaster; ip address add 10.2.5.1/24 dev host3; ip address add %1$s/32 dev lab0
                        echo 1 > /proc/sys/net/ipv4/ip_forward
                        nft 'table ip router { chain out { type nat hook postrouting priority 100; ip saddr 10.2.5.7 snat to %1$s; }; }'
                        nft 'table ip router { chain in { type nat hook prerouting priority -100; }; }'
                        nft 'table ip router { chain own { type filter hook input priority 0; ip daddr %1$s ct state new drop; }; }'
                        echo done
                        """.formatted(outer))).containsExactly("done");
        var token = first.good("swarm", "join-token", "-q", "worker").strip();

        var joined = spare.run(
                "swarm",
                "join",
                "--advertise-addr",
                outer,
                "--data-path-addr",
                outer,
                "--token",
                token,
                first.address());

        assertThat(joined.all()).contains("joined a swarm as a worker", "traffic does not pass", "Behind NAT, forward");
        assertThat(first.run(PrintedCommand.in(joined.all(), "doctor")).out().lines())
                .anyMatch(line -> line.contains("UDP port 4789") && line.contains(spare.name()));

        fabric.outside(
                "nft 'add rule ip router in ip daddr %s th dport { 2377, 4789 } dnat to 10.2.5.7'".formatted(outer));

        awaitPath(first, spare);
        awaitPath(spare, second);
        assertThat(spare.good("info")).doesNotContain("Error:");
    }

    @Test
    @Order(5)
    void aManagerThatLosesItsAddressNamesTheCommandThatRestoresTheQuorum() {
        var problem = "no longer has its advertised address " + first.host().address();

        first.host().takeAddress(101);

        awaitOutput(first, "info", problem);
        first.good("swarm", "update", "--advertise-addr", first.host().address());
        assertThat(first.good("info")).doesNotContain(problem);
        Await.until(
                "the other manager knows the new address",
                LIMIT,
                () -> second.run("node", "inspect", first.name()).out().contains(first.address()));
        awaitPath(second, first);
    }

    /** The kernel sends from an interface's first address, which the other nodes no longer accept. */
    @Test
    @Order(6)
    void aNodeCanAdvertiseTheSecondAddressOfItsInterface() {
        var original = second.host().address();
        var added = original.replaceFirst("[0-9]+$", "102");
        second.host().setNetwork("""
                echo 1 > /proc/sys/net/ipv4/conf/eth0/promote_secondaries
                ip address add %s/24 dev eth0
                """.formatted(added));

        second.good("swarm", "update", "--advertise-addr", added);

        Await.until("the other manager sends to the new address", LIMIT, () -> sendsTo(first, added));
        awaitPath(first, second);
        awaitPath(second, first);
        assertThat(first.run("doctor").out()).doesNotContain("UDP port 4789");

        second.host().setNetwork("ip address del %s/24 dev eth0".formatted(original));

        awaitPath(first, second);
        awaitPath(second, first);
    }

    private static boolean sendsTo(Member member, String address) {
        var listing = member.host().directory().resolve("forwarding-entries");
        member.host().run(Commands.path("bridge", "iproute2") + " fdb show dev vx-transit > " + listing);
        return linesOf(listing).stream().anyMatch(line -> line.contains("dst " + address + " "));
    }
}
