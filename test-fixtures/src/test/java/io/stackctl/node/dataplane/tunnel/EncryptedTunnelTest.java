package io.stackctl.node.dataplane.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.EmulatedMachine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The test host's kernel may lack WireGuard, so the data paths of two nodes run in an emulated machine with the
 * distribution's kernel. {@code encrypted.sh} sends a text from one node to the other, captures the traffic between
 * them, and searches it for the text.
 */
@Tag("cluster")
class EncryptedTunnelTest {
    @Test
    void nothingBetweenTwoNodesReadsWhatTheirContainersSend() {
        Commands.path("wg", "wireguard-tools");
        Commands.path("tcpdump", "tcpdump");
        var command = new ArrayList<>(List.of("sh", "src/test/resources/tunnel/encrypted.sh"));
        command.addAll(EmulatedMachine.java(EncryptedNode.class));

        var output = EmulatedMachine.LINUX_6_1.run(command);

        assertThat(output).contains("RESULT ok");
    }
}
