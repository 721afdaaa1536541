package io.stackctl.node.io;

import io.stackctl.node.io.Libc.Function;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/*
 * The kernel processes a message during the send, and prepares the next part of a long response during the previous
 * receive. So the data to receive is always ready, and no call ever blocks.
 */
/** A netlink socket in the network namespace of the thread that opens it. Not thread-safe. */
public final class NetlinkSocket implements AutoCloseable {
    /** The netlink protocols. */
    public static final int ROUTE = 0;

    public static final int SOCK_DIAG = 4;

    public static final int NETFILTER = 12;

    private static final int AF_NETLINK = 16;
    private static final int SOCK_RAW = 3;
    private static final int SOCK_NONBLOCK = 0x800;
    private static final int SOCK_CLOEXEC = 0x80000;

    /** The size of {@code sockaddr_nl}, and the place of its multicast groups. */
    private static final int ADDRESS_BYTES = 12;

    private static final int GROUPS_OFFSET = 8;

    /** The maximum size of one part of a kernel response. */
    private static final int BUFFER_BYTES = 32 * 1024;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES).order(ByteOrder.nativeOrder());
    private final long address = MemorySegment.ofBuffer(buffer).address();
    private final long descriptor;

    public NetlinkSocket(int protocol) throws IOException {
        descriptor = call("open", Function.SOCKET, AF_NETLINK, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, protocol);
    }

    /** Sends {@code messages} from its position to its limit. */
    public void send(ByteBuffer messages) throws IOException {
        long length = messages.remaining();
        buffer.clear().put(messages);
        var _ = call("write to", Function.WRITE, descriptor, address, length);
    }

    /** Returns the next part of a response, which holds whole messages. The next call on this socket overwrites it. */
    public ByteBuffer receive() throws IOException {
        long length = call("read from", Function.READ, descriptor, address, BUFFER_BYTES);
        return buffer.clear().limit((int) length);
    }

    /** Sends one request and returns the first message of the response, which the next call on this socket overwrites. */
    public NetlinkMessages.Message exchange(byte[] request) throws IOException {
        send(ByteBuffer.wrap(request));
        return NetlinkMessages.next(receive());
    }

    /** Joins multicast groups. Bit 0 stands for group 1. */
    public void subscribe(int groups) throws IOException {
        buffer.clear()
                .put(new byte[ADDRESS_BYTES])
                .putShort(0, (short) AF_NETLINK)
                .putInt(GROUPS_OFFSET, groups);
        var _ = call("bind", Function.BIND, descriptor, address, ADDRESS_BYTES);
    }

    /** Whether it is certain that no notification has arrived or been lost. Consumes one if there is any. */
    public boolean isQuiet() {
        try (var libc = new Libc()) {
            return libc.attempt(Function.READ, descriptor, address, BUFFER_BYTES) == -Libc.EAGAIN;
        }
    }

    @Override
    public void close() {
        try (var libc = new Libc()) {
            libc.attempt(Function.CLOSE, descriptor);
        }
    }

    private static long call(String action, Function function, long... arguments) throws IOException {
        try (var libc = new Libc()) {
            return libc.call(function, arguments);
        } catch (IOException failure) {
            throw new IOException("cannot " + action + " a netlink socket: " + failure.getMessage(), failure);
        }
    }
}
