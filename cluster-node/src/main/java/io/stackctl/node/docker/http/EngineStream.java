package io.stackctl.node.docker.http;

import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RuntimeFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/*
 * docker-java's transport is not used here, because it cannot close the input while the output stays open, and a
 * command such as cat waits for EOF.
 */
/** A connection to the engine that carries raw bytes in both directions once the engine has accepted the request. */
public final class EngineStream implements AutoCloseable {
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d{1,9})");

    private final SocketChannel channel;
    private final ByteBuffer readBuffer =
            ByteBuffer.allocate(EngineLimits.STREAM_BYTES).flip();

    private EngineStream(SocketChannel channel) {
        this.channel = channel;
    }

    /** {@code target} is the path and query; {@code body} is JSON or empty. */
    public static EngineStream open(URI engine, String target, String body) throws IOException, RuntimeFailure {
        byte[] content = body.getBytes(StandardCharsets.UTF_8);
        var head = "POST " + target + " HTTP/1.1\r\nHost: docker\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n"
                + "Content-Type: application/json\r\nContent-Length: " + content.length + "\r\n\r\n";
        return open(engine, head, content);
    }

    /**
     * Starts a chunked upload. The engine accepts or rejects the request before the first chunk, and sends its final
     * response after the last.
     */
    public static EngineStream upload(URI engine, String target) throws IOException, RuntimeFailure {
        var head = "PUT " + target + " HTTP/1.1\r\nHost: docker\r\nExpect: 100-continue\r\n"
                + "Content-Type: application/x-tar\r\nTransfer-Encoding: chunked\r\n\r\n";
        return open(engine, head, new byte[0]);
    }

    /** Like {@link #upload}, for a POST request whose response ends with the connection. */
    public static EngineStream post(URI engine, String target) throws IOException, RuntimeFailure {
        var head = "POST " + target + " HTTP/1.1\r\nHost: docker\r\nExpect: 100-continue\r\nConnection: close\r\n"
                + "Content-Type: application/x-tar\r\nTransfer-Encoding: chunked\r\n\r\n";
        return open(engine, head, new byte[0]);
    }

    private static EngineStream open(URI engine, String head, byte[] content) throws IOException, RuntimeFailure {
        boolean unix = "unix".equals(engine.getScheme());
        SocketAddress address = unix
                ? UnixDomainSocketAddress.of(engine.getPath())
                : new InetSocketAddress(engine.getHost(), engine.getPort());
        var channel = unix ? SocketChannel.open(StandardProtocolFamily.UNIX) : SocketChannel.open();
        var stream = new EngineStream(channel);
        try {
            channel.connect(address);
            stream.write(head.getBytes(StandardCharsets.US_ASCII));
            stream.write(content);
            stream.requireSuccess();
            return stream;
        } catch (IOException | RuntimeFailure failure) {
            stream.close();
            throw failure;
        }
    }

    /** Writes one chunk of the body. An empty chunk ends the body. */
    public void writeChunk(byte[] bytes) throws IOException {
        write((Integer.toHexString(bytes.length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
        write(bytes);
        write("\r\n".getBytes(StandardCharsets.US_ASCII));
    }

    /** Reads the response headers, and throws with the response body if the status is an error. */
    public void requireSuccess() throws IOException, RuntimeFailure {
        var head = new ByteArrayOutputStream();
        while (!head.toString(StandardCharsets.ISO_8859_1).endsWith("\r\n\r\n")) {
            int next = read();
            if (next < 0 || head.size() > EngineLimits.MAX_HEADER_BYTES) {
                throw new IOException("the engine's response headers are incomplete or too long");
            }
            head.write(next);
        }
        var text = head.toString(StandardCharsets.ISO_8859_1);
        var status = text.split(" ", 3);
        int code = status.length > 1 && status[1].matches("\\d{3}") ? Integer.parseInt(status[1]) : 500;
        if (code == 100 || code == 101 || code == 200) {
            return;
        }
        var length = LENGTH.matcher(text);
        var message = new ByteArrayOutputStream();
        int size = length.find() ? Math.min(Integer.parseInt(length.group(1)), EngineLimits.MAX_ERROR_BYTES) : 0;
        for (int next = size > 0 ? read() : -1;
                next >= 0 && message.size() < size;
                next = message.size() < size ? read() : -1) {
            message.write(next);
        }
        throw new RuntimeFailure(
                EngineHttp.kind(code), EngineHttp.message(message.toString(StandardCharsets.UTF_8), code));
    }

    /** Returns the next byte, or -1 at the end. */
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(readBuffer.get()) : -1;
    }

    /** Reads up to {@code maxBytes} bytes, blocking until one is available. Returns no bytes at the end. */
    public byte[] read(int maxBytes) throws IOException {
        if (maxBytes == 0 || !fill()) {
            return new byte[0];
        }
        var bytes = new byte[Math.min(maxBytes, readBuffer.remaining())];
        readBuffer.get(bytes);
        return bytes;
    }

    private boolean fill() throws IOException {
        if (!readBuffer.hasRemaining()) {
            readBuffer.clear();
            int read = channel.read(readBuffer);
            readBuffer.flip();
            return read > 0;
        }
        return true;
    }

    public void write(byte[] bytes) throws IOException {
        var buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
    }

    /** Sends EOF to the engine. Its output can still be read. */
    public void endOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException _) {
            // The connection is no longer in use.
        }
    }
}
