package io.stackctl.node;

import io.stackctl.node.trust.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Fails the first connections as a busy manager does, and forwards the later ones. */
final class BusyRelay implements AutoCloseable {
    private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    enum Failure {
        /** The manager's handshake queue is too long. */
        RESET,
        /** The manager gets too little CPU time to complete the handshake. */
        SILENCE
    }

    BusyRelay(PeerAddress target, Failure failure, int failures) throws IOException {
        Thread.ofVirtual().start(() -> serve(target, failure, failures));
    }

    PeerAddress address() {
        return new PeerAddress("127.0.0.1", port.getLocalPort());
    }

    private void serve(PeerAddress target, Failure failure, int failures) {
        try {
            for (int count = 0; count < failures; count++) {
                try (var client = port.accept()) {
                    var _ = switch (failure) {
                        case RESET -> client.getInputStream().read();
                        case SILENCE -> client.getInputStream().readAllBytes().length;
                    };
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
