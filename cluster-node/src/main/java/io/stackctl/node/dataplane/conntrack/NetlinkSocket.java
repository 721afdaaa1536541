package io.stackctl.node.dataplane.conntrack;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/*
 * The kernel processes a message during the send, and prepares the next part of a long response during the previous
 * receive. So the data to receive is always ready, and no call ever blocks.
 */
/** A netfilter netlink socket in the network namespace of the thread that opens it. Not thread-safe. */
final class NetlinkSocket implements AutoCloseable {
    private static final int AF_NETLINK = 16;
    private static final int SOCK_RAW = 3;
    private static final int SOCK_NONBLOCK = 0x800;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int NETLINK_NETFILTER = 12;

    /** The maximum size of one part of a kernel response. */
    private static final int BUFFER_BYTES = 32 * 1024;

    private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
    private static final FunctionDescriptor TRANSFER = FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle SOCKET =
            function("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle WRITE = function("write", TRANSFER);
    private static final MethodHandle READ = function("read", TRANSFER);
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private final MemorySegment state = Arena.ofAuto().allocate(Linker.Option.captureStateLayout());
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES).order(ByteOrder.nativeOrder());
    private final MemorySegment memory = MemorySegment.ofBuffer(buffer);
    private final int descriptor;

    NetlinkSocket() throws IOException {
        descriptor = (int) checked("socket", () -> (int)
                SOCKET.invokeExact(state, AF_NETLINK, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, NETLINK_NETFILTER));
    }

    @SuppressWarnings("restricted") // The daemon is started with native access.
    private static MethodHandle function(String name, FunctionDescriptor signature) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, ERRNO);
    }

    /** Sends {@code messages} from its position to its limit. */
    void send(ByteBuffer messages) throws IOException {
        long length = messages.remaining();
        buffer.clear().put(messages);
        var _ = checked("write", () -> (long) WRITE.invokeExact(state, descriptor, memory, length));
    }

    /** Returns the next part of a response, which holds whole messages. The next call on this socket overwrites it. */
    ByteBuffer receive() throws IOException {
        long length = checked("read", () -> (long) READ.invokeExact(state, descriptor, memory, (long) BUFFER_BYTES));
        return buffer.clear().limit((int) length);
    }

    @Override
    public void close() {
        var _ = invoke(() -> (int) CLOSE.invokeExact(state, descriptor));
    }

    private interface Call {
        long call() throws Throwable;
    }

    private long checked(String name, Call call) throws IOException {
        long result = invoke(call);
        if (result < 0) {
            long errno = Linker.Option.captureStateLayout().byteOffset(PathElement.groupElement("errno"));
            throw new IOException(name + " on a netlink socket failed with errno " + state.get(JAVA_INT, errno));
        }
        return result;
    }

    private static long invoke(Call call) {
        try {
            return call.call();
        } catch (RuntimeException | Error unchecked) {
            throw unchecked;
        } catch (Throwable impossible) {
            throw new IllegalStateException("unexpected exception from a native call", impossible);
        }
    }
}
