package io.stackctl.cli.client.local;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A socket for HTTP/2 frames, used by one thread, that never blocks past the call's deadline. */
final class FrameSocket implements AutoCloseable {
    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RESET = 3;
    static final int SETTINGS = 4;
    static final int PING = 6;
    static final int GO_AWAY = 7;
    static final int WINDOW_UPDATE = 8;
    static final int CONTINUATION = 9;

    /** The default maximum frame size of HTTP/2. */
    static final int MAX_PAYLOAD_BYTES = 16 << 10;

    private static final int HEADER_BYTES = 9;
    private static final int LENGTH_BYTES = 3;

    private final SocketChannel socket;
    private final Selector selector;
    private final SelectionKey key;
    private final TimeBudget timeout;
    private final ByteBuffer received = ByteBuffer.allocate(64 << 10).flip();

    /** @param stream the stream ID; 0 for the connection itself */
    record Frame(int type, int flags, int stream, ByteBuffer body) {
        boolean has(int flag) {
            return (flags & flag) != 0;
        }
    }

    /** Supplies the time that a call may still wait. */
    interface TimeBudget {
        /** Returns the remaining time in nanoseconds, or throws if the call has ended. */
        long remainingNanos() throws CallEndedException;
    }

    private FrameSocket(SocketChannel socket, Selector selector, SelectionKey key, TimeBudget timeout) {
        this.socket = socket;
        this.selector = selector;
        this.key = key;
        this.timeout = timeout;
    }

    static FrameSocket open(Path path, TimeBudget timeout) throws IOException {
        var socket = SocketChannel.open(UnixDomainSocketAddress.of(path));
        try {
            socket.configureBlocking(false);
            var selector = socket.provider().openSelector();
            return new FrameSocket(socket, selector, socket.register(selector, SelectionKey.OP_READ), timeout);
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }

    static void put(ByteArrayOutputStream out, int type, int flags, int stream, byte[] body, int from, int length) {
        out.writeBytes(ByteBuffer.allocate(HEADER_BYTES)
                .put((byte) (length >> 16))
                .putShort((short) length)
                .put((byte) type)
                .put((byte) flags)
                .putInt(stream)
                .array());
        out.write(body, from, length);
    }

    void write(ByteArrayOutputStream frames) throws IOException, CallEndedException {
        var pending = ByteBuffer.wrap(frames.toByteArray());
        while (socket.write(pending) >= 0 && pending.hasRemaining()) {
            await(SelectionKey.OP_WRITE);
        }
    }

    Frame read() throws IOException, CallEndedException {
        Optional<Frame> frame;
        do {
            frame = poll();
        } while (frame.isEmpty());
        return frame.get();
    }

    /** Returns the next frame, or empty if the thread was woken before the frame was complete. */
    Optional<Frame> poll() throws IOException, CallEndedException {
        while (received.remaining() < HEADER_BYTES || received.remaining() < HEADER_BYTES + length()) {
            received.compact();
            int count = socket.read(received);
            received.flip();
            if (count < 0) {
                throw new EOFException("the daemon closed the connection");
            }
            if (count == 0 && !await(SelectionKey.OP_READ)) {
                return Optional.empty();
            }
        }
        var body = new byte[length()];
        received.position(received.position() + LENGTH_BYTES);
        int type = received.get();
        int flags = received.get();
        int stream = received.getInt() & Integer.MAX_VALUE;
        received.get(body);
        return Optional.of(new Frame(type, flags, stream, ByteBuffer.wrap(body)));
    }

    /** Returns the payload length of the frame at the start of the buffer. */
    private int length() throws IOException {
        int length = received.getInt(received.position()) >>> Byte.SIZE;
        if (length > MAX_PAYLOAD_BYTES) {
            throw new IOException("received an HTTP/2 frame of " + length + " bytes, which exceeds the limit of "
                    + MAX_PAYLOAD_BYTES);
        }
        return length;
    }

    /** Waits until the socket is ready. Returns false if the thread was woken. */
    private boolean await(int operation) throws IOException, CallEndedException {
        key.interestOps(operation);
        // Rounded up, because a timeout of 0 would block forever.
        int ready = selector.select(TimeUnit.NANOSECONDS.toMillis(timeout.remainingNanos()) + 1);
        selector.selectedKeys().clear();
        // A cancellation or timeout during the wait ends the call even if the socket is ready.
        timeout.remainingNanos();
        return ready > 0;
    }

    /** Wakes the waiting thread so that it rechecks the remaining time. */
    void wake() {
        selector.wakeup();
    }

    @Override
    public void close() {
        try (socket;
                selector) {
            // The block only closes the resources.
        } catch (IOException _) {
            // The socket is unusable either way.
        }
    }
}
