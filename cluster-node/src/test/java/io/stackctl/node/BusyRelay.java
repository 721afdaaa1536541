package io.stackctl.node;

import io.stackctl.node.trust.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Resets the first connections, as a manager does whose handshake queue is too long, and forwards the later ones. */
final class ResettingRelay implements AutoCloseable {
    private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    ResettingRelay(PeerAddress target, int resets) throws IOException {
        Thread.ofVirtual().start(() -> serve(target, resets));
    }

    PeerAddress address() {
        return new PeerAddress("127.0.0.1", port.getLocalPort());
    }

    private void serve(PeerAddress target, int resets) {
        try {
            for (int count = 0; count < resets; count++) {
                try (var client = port.accept()) {
                    var _ = client.getInputStream().read();
                    client.setSoLinger(true, 0);
                }
            }
            while (true) {
                var client = port.accept();
                var server = new Socket(target.host(), target.port());
                Thread.ofVirtual().start(() -> copy(client, server));
                Thread.ofVirtual().start(() -> copy(server, client));
            }
        } catch (IOException _) {
            // The relay was closed.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // The other direction closed both sockets.
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
