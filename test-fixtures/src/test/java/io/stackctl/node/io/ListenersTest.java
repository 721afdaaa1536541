package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Namespaces;
import io.stackctl.fixtures.lab.NetworkThread;
import io.stackctl.node.io.Listeners.Listener;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists real sockets in a network namespace that has no others. */
@Tag("e2e")
class ListenersTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private Namespaces host;

    @BeforeEach
    void open(@TempDir Path directory) {
        host = Namespaces.open(
                List.of(), Commands.path("ip", "iproute2") + " link set lo up", directory.resolve("log"));
    }

    @AfterEach
    void close() {
        host.close();
    }

    @Test
    void onlyTheListenersOfTheNamespaceAreListed() throws Exception {
        try (var _ = new ServerSocket(0, 1, LOOPBACK)) {
            NetworkThread.run(host.network(), () -> {
                try (var _ = new ServerSocket(80, 1, LOOPBACK);
                        var _ = new Socket(LOOPBACK, 80);
                        var _ = new DatagramSocket(40_053, LOOPBACK);
                        var client = new DatagramSocket(0, LOOPBACK);
                        var sockets = new Listeners()) {
                    client.connect(LOOPBACK, 40_053);

                    assertThat(sockets.tcp()).contains(List.of(new Listener(LOOPBACK, 80, false)));
                    assertThat(sockets.udp()).contains(List.of(new Listener(LOOPBACK, 40_053, false)));
                }
            });
        }
    }

    @Test
    void aListThatNeedsSeveralResponsesIsComplete() {
        NetworkThread.run(host.network(), () -> {
            var servers = new ArrayList<ServerSocket>();
            try (var sockets = new Listeners()) {
                for (int port = 1; port <= 500; port++) {
                    servers.add(new ServerSocket(port));
                }
                assertThat(sockets.tcp().orElseThrow()).hasSize(500).allMatch(Listener::acceptsEveryIpv4Address);
            } finally {
                for (var server : servers) {
                    server.close();
                }
            }
        });
    }

    /** No kernel has a module for this experimental protocol, so it responds as it does without udp_diag. */
    @Test
    void theSocketsOfAProtocolWithoutItsModuleAreUnknown() {
        NetworkThread.run(host.network(), () -> {
            try (var sockets = new Listeners()) {
                assertThat(sockets.list(253, -1)).isEmpty();
                assertThat(sockets.tcp()).contains(List.of());
            }
        });
    }
}
