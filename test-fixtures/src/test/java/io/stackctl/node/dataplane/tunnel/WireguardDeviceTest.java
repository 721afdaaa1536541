package io.stackctl.node.dataplane.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Namespaces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests that need no WireGuard support in the kernel. {@link EncryptedTunnelTest} has the rest. */
@Tag("e2e")
class WireguardDeviceTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void theInterfaceOfEncryptedPacketsHasNoAddressThatTheNodeHadBefore() throws IOException {
        var script =
                "ip link add wg type bridge; ip address add 192.0.2.5/32 dev wg; ip address add 192.0.2.6/32 dev wg";
        try (var host = Namespaces.open(List.of(), script, directory.resolve("log"))) {
            var start = new ArrayList<>(host.entrance());
            start.add(Commands.path("ip", "iproute2"));
            var ip = HostProgram.of(start);

            WireguardDevice.setAddress(ip, "wg", "192.0.2.7");

            assertThat(ip.run("", "-4", "-o", "address", "show", "dev", "wg").lines())
                    .singleElement()
                    .asString()
                    .contains(" 192.0.2.7/32 ");
        }
    }
}
