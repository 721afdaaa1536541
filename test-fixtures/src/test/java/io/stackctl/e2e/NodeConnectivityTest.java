package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Network misconfigurations between nodes are detected and reported with the affected node's name. */
@Tag("cluster")
@Tag(SharedLab.TAG)
class NodeConnectivityTest {
    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private LabCluster cluster;

    @BeforeEach
    void take() {
        cluster = LAB.cluster();
    }

    private String doctor() {
        return cluster.member(1).run("doctor").out();
    }

    @Test
    @Tag("e2e")
    void aDataPortThatOneHostForgotToOpenIsNamedWithTheHost() {
        Await.until(
                "packets pass between all nodes",
                LabCluster.LIMIT,
                () -> doctor().contains("packets, including large ones, pass on all 20 network paths"));

        cluster.lab().fabric().closeUdp(cluster.member(4).host(), ClusterSettings.DATA_PATH_PORT);

        // An earlier test may have changed a node's address.
        var others = IntStream.of(1, 2, 3, 5)
                .mapToObj(number -> cluster.member(number).host().address())
                .collect(Collectors.joining(", "));
        // A single check may miss a node that responds slowly.
        Await.until("all network paths to the node are reported", LabCluster.LIMIT, () -> {
            var found = doctor();
            return found.contains("packets from host1, host2, host3, host5 to UDP port 4789 of host4 do not arrive")
                    && found.contains("open the port on host4 to " + others);
        });
    }

    @Test
    void aPathThatLosesLargePacketsIsNamedWithWhatPasses() {
        cluster.lab().fabric().narrow(cluster.member(5).host(), 1400);

        assertThat(doctor())
                .contains("packets larger than 1350 bytes are lost between host5 and host1, host2, host3, host4")
                .contains("com.docker.network.driver.mtu: \"1350\"");
    }

    /**
     * The kernel drops TCP segments with bad checksums. The lab's interfaces produce none, so a rule drops the segments
     * instead.
     */
    @Test
    void tcpThatIsLostInTheTunnelWhileDatagramsPassIsReportedForTheHostsCard() {
        var host = cluster.member(5).host();
        var nft = Commands.path("nft", "nftables");
        host.run(nft + """
                 -f - <<END
                table ip card {
                  chain lost {
                    type filter hook prerouting priority -400; iifname "vx-transit" meta l4proto tcp drop
                  }
                }
                END
                """);
        try {
            Await.until("all network paths of the node are reported", LabCluster.LIMIT, () -> {
                var found = doctor();
                return found.contains("UDP works between host5 and host1, host2, host3, host4, but TCP does not")
                        && found.contains("try this on host5: ethtool -K DEVICE tx-checksum-ip-generic off");
            });
        } finally {
            host.run(nft + " delete table ip card");
        }
    }

    /** Network management daemons can delete interfaces that are not in their own configuration. */
    @Test
    void whatRoutesToOtherHostsComesBackWhenSomethingRemovesIt() {
        var member = cluster.member(2);
        var line = Commands.path("ip", "iproute2") + " link del vx-transit && exec sleep 600";
        var log = member.host().directory().resolve("taken.log");
        var thief = member.host().start(List.of("/bin/sh", "-c", line), Map.of(), log);
        Await.until(
                "the daemon restores the interface",
                LabCluster.LIMIT,
                () -> output(member.log()).contains("another program changed the overlay network interfaces"));
        thief.kill();

        Await.until(
                "packets pass again",
                LabCluster.LIMIT,
                () -> doctor().contains("packets, including large ones, pass on all 20 network paths"));
    }

    /** The kernel rejects changes to a table that another process owns. */
    @Test
    void aNodeWhoseRulesCannotFollowIsNamedAndHoldsUpNoDeploy() {
        var manager = cluster.member(1);
        var stalled = cluster.member(5);
        var release = stalled.host().directory().resolve("release");
        var lines = """
                table=$(%1$s list tables ip | grep stackctl-)
                { echo "delete $table; add $table { flags owner; }"; cat %2$s; } | %1$s -i
                """.formatted(Commands.path("nft", "nftables"), release);

        stalled.host().run("mkfifo " + release);
        var _ = stalled.host().start(List.of("/bin/sh", "-c", lines), Map.of(), release.resolveSibling("owner.log"));
        try {
            Await.until(
                    "another process owns the node's table",
                    LabCluster.LIMIT,
                    () -> output(stalled.log()).contains("cannot restore the nftables table"));

            var deploy = cluster.deploy(manager, "demo", """
                    services:
                      web:
                        image: %s
                        stop_grace_period: 1s
                        ports: ["8080:80"]
                        deploy: {replicas: 5}
                    """.formatted(TestImages.ECHO));

            assertThat(deploy.code()).as(deploy.all()).isZero();
            assertThat(cluster.runningByHost(manager, "demo")).doesNotContainKey("host5");
            assertThat(List.of(deploy, manager.run("ps", "demo"), manager.run("node", "ls")))
                    .allSatisfy(run -> assertThat(run.all()).contains("node host5 is out of sync"));
            assertThat(doctor()).containsPattern("node host5 +out of sync");
        } finally {
            stalled.host().run(": > " + release + "; rm " + release);
        }
        Await.until(
                "the node is back in sync",
                LabCluster.LIMIT,
                () -> !manager.run("node", "ls").all().contains("out of sync"));
    }

    private static String output(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
