package io.stackctl.node.dataplane.ingress;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the total data that all connections buffer between reading and writing, so that a thousand slow downloads
 * cannot exhaust the daemon's memory. Thread-safe.
 */
public final class BufferBudget implements RecvByteBufAllocator {
    /** The read size while the budget is exhausted, which is also what each connection may buffer then. */
    private static final int SMALL_READ_BYTES = 2048;

    private final AdaptiveRecvByteBufAllocator reads =
            new AdaptiveRecvByteBufAllocator(1024, 4096, IngressLimits.MAX_READ_BYTES);
    private final AtomicLong usedBytes = new AtomicLong();
    private final long limit;

    public BufferBudget(long limit) {
        this.limit = limit;
    }

    void acquire(int bytes) {
        usedBytes.addAndGet(bytes);
    }

    void release(int bytes) {
        usedBytes.addAndGet(-bytes);
    }

    long usedBytes() {
        return usedBytes.get();
    }

    /** Returns how many bytes one direction of a connection may currently buffer before reading pauses. */
    int allowance() {
        return isExhausted() ? 0 : IngressLimits.MAX_BUFFER_BYTES;
    }

    private boolean isExhausted() {
        return usedBytes.get() > limit;
    }

    @Override
    @SuppressWarnings("deprecation") // The interface requires this type, and Netty's transports accept no other.
    public Handle newHandle() {
        return new ThrottledHandle((ExtendedHandle) reads.newHandle());
    }

    private final class ThrottledHandle extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle extended;

        ThrottledHandle(ExtendedHandle extended) {
            super(extended);
            this.extended = extended;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return isExhausted() ? allocator.ioBuffer(SMALL_READ_BYTES) : extended.allocate(allocator);
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMore) {
            return extended.continueReading(maybeMore);
        }
    }
}
