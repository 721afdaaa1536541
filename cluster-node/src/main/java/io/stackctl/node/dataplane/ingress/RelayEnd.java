package io.stackctl.node.dataplane.ingress;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/**
 * One of the two sockets of a relayed connection. It forwards data, half-close and reset to its peer, the other of the
 * two, so that each side sees what it would see on a direct connection. Reading pauses while the peer has too much left
 * to write. Both ends run on the same event loop.
 */
public final class RelayEnd extends ChannelInboundHandlerAdapter {
    private final DuplexChannel channel;
    private final BufferBudget budget;

    /** Data read before there was a peer. At end of input, Netty reads everything even while reading is paused. */
    private final Queue<ByteBuf> earlyData = new ArrayDeque<>();

    private Optional<RelayEnd> peer = Optional.empty();

    /** Bytes read here that the peer has not written yet. */
    private int inFlight;

    private volatile boolean inputEnded;
    private boolean outputEnded;

    public RelayEnd(DuplexChannel channel, BufferBudget budget) {
        this.channel = channel;
        this.budget = budget;
    }

    /** Starts relaying between the two ends. */
    public static void join(RelayEnd first, RelayEnd second) {
        first.peer = Optional.of(second);
        second.peer = Optional.of(first);
        first.begin(second);
        second.begin(first);
    }

    private void begin(RelayEnd other) {
        for (ByteBuf bytes = earlyData.poll(); bytes != null; bytes = earlyData.poll()) {
            write(other, bytes);
        }
        other.channel.flush();
        if (inputEnded) {
            other.endOutput(this);
        } else {
            channel.config().setAutoRead(inFlight <= budget.allowance());
        }
    }

    DuplexChannel channel() {
        return channel;
    }

    /** Whether the remote side has closed its output. May be called from any thread. */
    boolean inputEnded() {
        return inputEnded;
    }

    /** Closes with a reset, so that the remote side sees a failure instead of a normal close. */
    void reset() {
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            var _ = channel.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var bytes = (ByteBuf) message;
        budget.acquire(bytes.readableBytes());
        inFlight += bytes.readableBytes();
        if (peer.isPresent()) {
            write(peer.get(), bytes);
        } else {
            earlyData.add(bytes);
        }
        if (inFlight > budget.allowance()) {
            channel.config().setAutoRead(false);
        }
    }

    private void write(RelayEnd other, ByteBuf bytes) {
        int size = bytes.readableBytes();
        other.channel.write(bytes).addListener(written -> {
            releaseBudget(size);
            if (!written.isSuccess()) {
                reset();
                other.reset();
            } else if (!inputEnded && peer.isPresent() && inFlight <= budget.allowance() / 2) {
                channel.config().setAutoRead(true);
            }
        });
    }

    private void releaseBudget(int size) {
        inFlight -= size;
        budget.release(size);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        peer.ifPresent(other -> other.channel.flush());
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded = true;
            peer.ifPresent(other -> other.endOutput(this));
        }
    }

    /** Half-closes this socket once all of the source's data has been written. */
    private void endOutput(RelayEnd source) {
        ChannelFuture last = channel.writeAndFlush(Unpooled.EMPTY_BUFFER);
        last.addListener(_ -> channel.shutdownOutput().addListener(_ -> {
            outputEnded = true;
            if (source.outputEnded) {
                var _ = channel.close();
                var _ = source.channel.close();
            }
        }));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        for (ByteBuf bytes = earlyData.poll(); bytes != null; bytes = earlyData.poll()) {
            releaseBudget(bytes.readableBytes());
            bytes.release();
        }
        peer.ifPresent(RelayEnd::closeWhenWritten);
    }

    private void closeWhenWritten() {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> {
            var _ = channel.close();
        });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        reset();
        peer.ifPresent(RelayEnd::reset);
        if (!(cause instanceof IOException)) {
            context.fireExceptionCaught(cause);
        }
    }
}
