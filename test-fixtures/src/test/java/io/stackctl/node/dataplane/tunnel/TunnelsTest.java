package io.stackctl.node.dataplane.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("e2e")
class TunnelsTest {
    /** Runs the program in its own network namespace and returns its output. */
    private static List<String> inOwnNetwork(Class<?> program, String... arguments) {
        var command = new ArrayList<>(List.of(
                "./own-network",
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
        command.addAll(List.of(arguments));
        return Commands.output(command.toArray(String[]::new));
    }

    @Test
    void anEncryptedNetworkThatCannotBeHadKeepsNoOtherFromBeingFollowed() {
        var output = String.join("\n", inOwnNetwork(NodeWithoutWireguard.class));

        assertThat(output)
                .as("a saved address is not used until a manager confirms it")
                .contains("kept: no interface has 172.31.0.1, this node's last known address")
                .containsPattern("told: (WireGuard is not available on this node|another daemon on this host)");
        assertThat(output).contains("10.50.0.2 dev vx-").contains("inet 198.19.0.1/16");
        assertThat(output)
                .as("an interface that was removed together with another causes no warning")
                .contains("left: []")
                .doesNotContain("cannot remove the interface");
    }

    @Test
    void aNodeDoesNotConfirmWhatItsTunnelsRefuseButDoesWithoutOneThatCannotBeCreated() {
        var output = inOwnNetwork(NodeWithRefusedEntries.class);

        assertThat(output)
                .containsSubsequence(
                        "without its encrypted network: follows",
                        "a container that the kernel refuses: does not follow",
                        "without that container: follows",
                        "its neighbour entry is gone",
                        "a node that the kernel refuses: does not follow",
                        "without that node: follows");
    }

    @Test
    void theMtuIsThatOfTheInterfaceBetweenNodes() {
        assertThat(inOwnNetwork(VpnNode.class))
                .containsSubsequence(
                        "advertises its VPN address: 1280",
                        "joined over the VPN: 1280",
                        "advertises a host name: 1280",
                        "advertises its public address: 1492",
                        "advertises loopback: 1492",
                        "has a data path address: 1492");
    }

    @Test
    void tunnelsHaveAFixedSourceOnlyWhileTheKernelWouldChooseAnother() {
        assertThat(inOwnNetwork(NodeWithSeveralAddresses.class))
                .containsSubsequence(
                        "behind NAT: 0 fixed",
                        "a secondary address: 2 fixed",
                        "a restart of the daemon: kept",
                        "the only address: 0 fixed",
                        "an alias of the router's public address: routed");
    }

    @Test
    void theReturnRoutesToOtherNodesAreRestoredWhicheverPartIsTaken() {
        var output = inOwnNetwork(
                NodeLosingRoutes.class,
                "rule del pref 4153",
                "rule del pref 4154",
                "rule del pref 4155",
                "rule del pref 4153\nrule del pref 4154\nrule del pref 4155",
                "route del default table " + (ConnectionMark.OURS + 2));

        assertThat(output).containsExactly("back", "back", "back", "back", "back", "removed");
    }
}
