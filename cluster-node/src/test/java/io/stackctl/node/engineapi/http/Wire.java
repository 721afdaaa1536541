package io.stackctl.node.engineapi.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** One end of a connection, byte by byte. */
final class Wire implements AutoCloseable {
    private final SocketChannel channel;
    private final InputStream in;
    private final OutputStream out;

    Wire(SocketChannel channel) {
        this.channel = channel;
        this.in = Channels.newInputStream(channel);
        this.out = Channels.newOutputStream(channel);
    }

    static Wire to(Path socket) throws IOException {
        return new Wire(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
    }

    /** Sends the text with each line feed converted to CRLF. */
    void send(String text) throws IOException {
        send(text.replace("\n", "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    void send(byte[] bytes) throws IOException {
        out.write(bytes);
    }

    /** Reads until the given text arrives, and returns everything up to and including it. */
    String receive(String end) throws IOException {
        var wanted = end.replace("\n", "\r\n");
        var received = new ByteArrayOutputStream();
        while (!received.toString(StandardCharsets.ISO_8859_1).endsWith(wanted)) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the stream ended after " + received.toString(StandardCharsets.ISO_8859_1));
            }
            received.write(next);
        }
        return received.toString(StandardCharsets.ISO_8859_1).replace("\r\n", "\n");
    }

    byte[] receive(int bytes) throws IOException {
        return in.readNBytes(bytes);
    }

    /** Reads until the other side closes its output. */
    String rest() throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).replace("\r\n", "\n");
    }

    void endInput() throws IOException {
        channel.shutdownInput();
    }

    void endOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
