package io.stackctl.node.dataplane.ingress;

import io.stackctl.node.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A fake task behind a published port that runs a test's script on each connection. */
final class TestService implements AutoCloseable {
    private final ServerSocket socket;
    private final Backend backend;

    interface Conversation {
        void with(Socket client) throws IOException;
    }

    TestService(String id, Conversation conversation) throws IOException {
        socket = new ServerSocket(0, 200, InetAddress.ofLiteral("127.0.0.1"));
        backend = new Backend(id, (InetSocketAddress) socket.getLocalSocketAddress());
        Thread.ofVirtual().start(() -> accept(conversation));
    }

    /** Responds to each line with its own ID and the line. */
    static TestService echo(String id) throws IOException {
        return new TestService(id, client -> {
            var in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                client.getOutputStream().write((id + " " + line + "\n").getBytes(StandardCharsets.US_ASCII));
            }
        });
    }

    /** Returns a backend at an address with no listener. */
    static Backend absent(String id) {
        return new Backend(id, new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), FreePorts.next()));
    }

    private void accept(Conversation conversation) {
        try {
            while (true) {
                Socket client = socket.accept();
                Thread.ofVirtual().start(() -> serve(client, conversation));
            }
        } catch (IOException _) {
            // The test is over.
        }
    }

    private static void serve(Socket client, Conversation conversation) {
        try (client) {
            conversation.with(client);
        } catch (IOException _) {
            // The client disconnected; tests assert on what the client saw.
        }
    }

    Backend backend() {
        return backend;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
