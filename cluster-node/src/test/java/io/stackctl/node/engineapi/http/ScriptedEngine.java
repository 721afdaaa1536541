package io.stackctl.node.engineapi.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** A fake engine that runs a test's script on each connection. */
final class ScriptedEngine implements AutoCloseable {
    private final ServerSocketChannel socket;
    private final Path path;

    interface Conversation {
        void with(Wire client) throws IOException;
    }

    ScriptedEngine(Path path, Conversation conversation) throws IOException {
        this.path = path;
        socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        socket.bind(UnixDomainSocketAddress.of(path));
        Thread.ofVirtual().start(() -> accept(conversation));
    }

    EngineAddress address() {
        return new EngineAddress("unix://" + path);
    }

    private void accept(Conversation conversation) {
        try {
            while (true) {
                SocketChannel client = socket.accept();
                Thread.ofPlatform().daemon().start(() -> serve(client, conversation));
            }
        } catch (IOException _) {
            // The test is over.
        }
    }

    private static void serve(SocketChannel client, Conversation conversation) {
        try (var wire = new Wire(client)) {
            conversation.with(wire);
        } catch (IOException _) {
            // The client disconnected; tests assert on what the client saw.
        }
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
