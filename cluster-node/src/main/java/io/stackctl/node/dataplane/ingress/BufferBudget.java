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
            new AdaptiveRecvByteBufAllocator(1024, 4096, IngressLimits.READ_BYTES);
    private final AtomicLong held = new AtomicLong();
    private final long limit;

    public BufferBudget(long limit) {
        this.limit = limit;
    }

    void take(int bytes) {
        held.addAndGet(bytes);
    }

    void giveBack(int bytes) {
        held.addAndGet(-bytes);
    }

    long held() {
        return held.get();
    }

    /** Returns how many bytes one direction of a connection may currently buffer before reading pauses. */
    int allowance() {
        return isSpent() ? 0 : IngressLimits.BUFFER_BYTES;
    }

    private boolean isSpent() {
        return held.get() > limit;
    }

    @Override
    @SuppressWarnings("deprecation") // The interface requires this type, and Netty's transports accept no other.
    public Handle newHandle() {
        return new SmallWhenSpent((ExtendedHandle) reads.newHandle());
    }

    private final class SmallWhenSpent extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle extended;

        SmallWhenSpent(ExtendedHandle extended) {
            super(extended);
            this.extended = extended;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return isSpent() ? allocator.ioBuffer(SMALL_READ_BYTES) : extended.allocate(allocator);
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMore) {
            return extended.continueReading(maybeMore);
        }
    }
}
