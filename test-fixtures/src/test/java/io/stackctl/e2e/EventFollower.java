package io.stackctl.e2e;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A client that follows the events of the Engine API, as {@code docker events} does. */
public final class EventFollower implements AutoCloseable {
    private final SocketChannel channel;
    private final List<String> lines = new CopyOnWriteArrayList<>();

    private EventFollower(SocketChannel channel) {
        this.channel = channel;
    }

    /** Returns once the stream has started. */
    public static EventFollower of(Path socket) throws IOException {
        var channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        channel.connect(UnixDomainSocketAddress.of(socket));
        channel.write(
                ByteBuffer.wrap("GET /events HTTP/1.1\r\nHost: docker\r\n\r\n".getBytes(StandardCharsets.US_ASCII)));
        var reader =
                new BufferedReader(new InputStreamReader(Channels.newInputStream(channel), StandardCharsets.UTF_8));
        var status = String.valueOf(reader.readLine());
        if (!status.contains(" 200 ")) {
            channel.close();
            throw new IOException("no events: " + status);
        }
        var follower = new EventFollower(channel);
        Thread.ofVirtual().start(() -> follower.read(reader));
        return follower;
    }

    private void read(BufferedReader reader) {
        try {
            for (var line = reader.readLine(); line != null; line = reader.readLine()) {
                if (line.startsWith("{")) {
                    lines.add(line);
                }
            }
        } catch (ClosedChannelException closed) {
            // The test closed the stream.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether any event contained the text. */
    public boolean received(String word) {
        return lines.stream().anyMatch(line -> line.contains(word));
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
