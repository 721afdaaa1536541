package io.stackctl.node.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.Commands;
import io.stackctl.fixtures.lab.EmulatedMachine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The kernel of the machine that tests may have no WireGuard. So two nodes' data paths run in an emulated one, with the distribution's own
 * kernel: {@code encrypted.sh} sends a text from one to the other, listens on the cable between them, and looks for it there.
 */
@Tag("cluster")
class EncryptedTunnelTest {
    @Test
    void nobodyBetweenTwoNodesReadsWhatTheirContainersSay() {
        Commands.path("wg", "wireguard-tools");
        Commands.path("tcpdump", "tcpdump");
        var command = new ArrayList<>(List.of("sh", "src/test/resources/tunnel/encrypted.sh"));
        command.addAll(Commands.java(EncryptedNode.class));

        var said = EmulatedMachine.LINUX_6_1.run(command);

        assertThat(said).contains("RESULT ok");
    }
}
