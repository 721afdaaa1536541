package io.stackctl.node.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class NetworkPathProbeTest {
    private static final int HEADERS = 28;
    private static final int CARD = 9000;

    /** Each lost packet costs a timeout, so a search in small steps would take longer than a manager waits. */
    private static final int PACKETS_MOST = 250;

    @ParameterizedTest
    @ValueSource(ints = {8990, 1450, 1390, 110, 100})
    void whatAPathTakesIsFoundWithFewPackets(int takes) throws IOException {
        var came = new AtomicInteger();
        try (var echo = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            Thread.startVirtualThread(() -> sendBack(echo, takes, came));
            var probe = new NetworkPathProbe(InetAddress.getLoopbackAddress(), new byte[] {1}, CARD);

            assertThat(probe.pathMtu(new InetSocketAddress(InetAddress.getLoopbackAddress(), echo.getLocalPort())))
                    .isEqualTo(takes);
        }
        assertThat(came).hasValueLessThan(PACKETS_MOST);
    }

    private static void sendBack(DatagramSocket echo, int takes, AtomicInteger came) {
        try {
            var packet = new DatagramPacket(new byte[CARD], CARD);
            while (true) {
                packet.setLength(CARD);
                echo.receive(packet);
                came.incrementAndGet();
                if (packet.getLength() + HEADERS <= takes) {
                    echo.send(packet);
                }
            }
        } catch (IOException _) {
            // The test is over.
        }
    }
}
