package io.stackctl.node.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.FreePorts;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Reads the open ports of the test's own process from the kernel. */
class OpenPortsTest {
    private static final Path SELF = Path.of("/proc/self");

    @Test
    void portsThatOthersReachAreDistinguishedFromThoseOnTheLoopback() throws IOException {
        try (var outside = new ServerSocket(0);
                var inside = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            var open = OpenPorts.of(SELF);
            assertThat(open.external()).contains(outside.getLocalPort()).doesNotContain(inside.getLocalPort());
            assertThat(open.loopback()).contains(inside.getLocalPort()).doesNotContain(outside.getLocalPort());
        }
    }

    @Test
    void aUdpSocketListensUnlessItIsConnected() throws IOException {
        var loopback = InetAddress.ofLiteral("127.0.0.1");
        try (var server = new DatagramSocket(0, loopback);
                var client = new DatagramSocket(0, loopback)) {
            client.connect(server.getLocalSocketAddress());
            assertThat(OpenPorts.of(SELF).udp()).contains(server.getLocalPort()).doesNotContain(client.getLocalPort());
        }
    }

    @Test
    void aPortWithoutAListenerIsNotOpen() throws IOException {
        int port = FreePorts.next();
        new ServerSocket(port).close();
        var open = OpenPorts.of(SELF);
        assertThat(open.external()).doesNotContain(port);
        assertThat(open.loopback()).doesNotContain(port);
    }
}
