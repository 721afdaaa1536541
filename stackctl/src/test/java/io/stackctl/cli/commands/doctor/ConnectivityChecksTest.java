package io.stackctl.cli.commands.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.state.NetworkPaths;
import io.stackctl.cli.client.state.NetworkPaths.NetworkPath;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.spec.Platform;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Checks that a connectivity problem of one of three nodes is reported once and names that node. */
class ConnectivityChecksTest {
    private static final List<String> HOSTS = List.of("m1", "m2", "m3");

    private static Node node(String name) {
        return new Node(
                new NodeId("id-" + name),
                1,
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                new TreeMap<>(),
                new Node.Description(name, new Platform("linux", "x86_64"), 1, 1, new TreeMap<>(), 2, Optional.empty()),
                new Node.NodeStatus(Node.State.READY, "", "192.0.2." + name.charAt(1) + ":2377"),
                Instant.EPOCH,
                Instant.EPOCH);
    }

    private static List<Finding> found(UnaryOperator<NetworkPath> change) {
        var paths = new ArrayList<NetworkPath>();
        for (var from : HOSTS) {
            for (var to : HOSTS) {
                if (!from.equals(to)) {
                    paths.add(change.apply(
                            new NetworkPath("id-" + from, "id-" + to, "", true, true, true, 1450, 1450, "", false)));
                }
            }
        }
        var members = HOSTS.stream()
                .map(name -> new NetworkPaths.Member("id-" + name, ""))
                .toList();
        return new ConnectivityChecks(
                        HOSTS.stream().map(ConnectivityChecksTest::node).toList(),
                        new NetworkPaths(members, paths, 4789, 4788))
                .run();
    }

    private static boolean touches(NetworkPath path, String name) {
        return path.from().equals("id-" + name) || path.to().equals("id-" + name);
    }

    private static NetworkPath lost(NetworkPath path, boolean arrives) {
        return new NetworkPath(path.from(), path.to(), "", true, arrives, false, 1450, 0, "", false);
    }

    @Test
    void whereEverythingPassesThatIsReported() {
        assertThat(found(path -> path))
                .containsExactly(Finding.ok(
                        "packets between containers", "packets, including large ones, pass on all 6 network paths"));
    }

    @Test
    void aClosedPortIsReportedForTheHostThatHasIt() {
        assertThat(found(path -> touches(path, "m2") ? lost(path, path.from().equals("id-m2")) : path))
                .containsExactly(Finding.fail(
                                "packets between containers",
                                "packets from m1, m3 to UDP port 4789 of m2 do not arrive",
                                "open the port on m2 to 192.0.2.1, 192.0.2.3, in both the host's and the provider's firewall")
                        .withUnreachable("m2"));
        assertThat(found(path -> touches(path, "m3") ? lost(path, path.to().equals("id-m3")) : path))
                .singleElement()
                .extracting(Finding::text)
                .isEqualTo("packets from m3 to UDP port 4789 of m1, m2 do not arrive");
        assertThat(found(path -> touches(path, "m3") ? lost(path, false) : path))
                .singleElement()
                .extracting(Finding::text)
                .isEqualTo("UDP port 4789 is closed between m3 and m1, m2");
    }

    @Test
    void aPortOfEncryptedNetworksThatIsClosedOrTakenIsReportedOnce() {
        assertThat(found(path -> touches(path, "m2")
                        ? new NetworkPath(path.from(), path.to(), "", true, true, true, 1450, 1450, "", true)
                        : path))
                .singleElement()
                .extracting(Finding::text)
                .isEqualTo(
                        "no traffic passes between m2 and m1, m3: UDP port 4788 is closed between them, or another program is using it");
    }

    @Test
    void aPathThatTakesLessThanTheInterfacesIsReportedWithWhatItTakes() {
        assertThat(found(path -> touches(path, "m2")
                        ? new NetworkPath(
                                path.from(),
                                path.to(),
                                "",
                                true,
                                true,
                                true,
                                1450,
                                1350,
                                "the data transfer timed out",
                                false)
                        : path))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.text())
                            .isEqualTo(
                                    "packets larger than 1350 bytes are lost between m2 and m1, m3, so connections hang");
                    assertThat(finding.remedy())
                            .contains("the path MTU is only 1400 bytes")
                            .contains("com.docker.network.driver.mtu: \"1350\"");
                });
    }

    @Test
    void tcpThatHangsWhereDatagramsPassIsReportedForTheCardThatWritesWrongChecksums() {
        assertThat(found(path -> touches(path, "m1")
                        ? new NetworkPath(
                                path.from(),
                                path.to(),
                                "",
                                true,
                                true,
                                true,
                                1450,
                                1450,
                                "the data transfer timed out",
                                false)
                        : path))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.text()).startsWith("UDP works between m1 and m2, m3, but TCP does not");
                    assertThat(finding.remedy()).contains("on m1: ethtool -K");
                });
    }

    @Test
    void aDaemonThatIsNotReachedIsReportedWithThoseThatTried() {
        assertThat(found(path -> path.to().equals("id-m1")
                        ? new NetworkPath(
                                path.from(),
                                path.to(),
                                "192.0.2.1:2377 does not respond",
                                true,
                                true,
                                true,
                                9,
                                9,
                                "",
                                false)
                        : path))
                .containsExactly(Finding.fail(
                                "daemon of m1",
                                "192.0.2.1:2377 does not respond, as seen from m2, m3",
                                "open that TCP port on m1 to the other nodes")
                        .withUnreachable("m1"));
    }
}
