package io.stackctl.node.engineapi.http;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Passes exactly one message to the next handler per read, however many were decoded at once, and the end of input
 * after the last message. When removed from the pipeline, it flushes its queue to the next handler.
 */
final class SingleMessageReader extends ChannelDuplexHandler {
    private final Queue<Object> waiting = new ArrayDeque<>();
    private boolean wanted;
    private boolean giving;

    @Override
    public void read(ChannelHandlerContext context) {
        wanted = true;
        give(context);
        if (wanted && waiting.isEmpty()) {
            context.read();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        waiting.add(message);
        give(context);
    }

    /** Reads again if the last read was too short for a complete message. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.fireChannelReadComplete();
        if (wanted && waiting.isEmpty()) {
            context.read();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            waiting.add(event);
            give(context);
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    /**
     * The next handler may request more while it handles a message. The loop serves that request, which avoids
     * recursion.
     */
    private void give(ChannelHandlerContext context) {
        if (giving) {
            return;
        }
        giving = true;
        try {
            while (wanted || waiting.peek() instanceof ChannelInputShutdownEvent) {
                var next = waiting.poll();
                if (next == null) {
                    return;
                }
                pass(context, next);
            }
        } finally {
            giving = false;
        }
    }

    private void pass(ChannelHandlerContext context, Object next) {
        if (next instanceof ChannelInputShutdownEvent) {
            context.fireUserEventTriggered(next);
        } else {
            wanted = false;
            context.fireChannelRead(next);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        release();
        context.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (context.channel().isActive()) {
            for (var next = waiting.poll(); next != null; next = waiting.poll()) {
                pass(context, next);
            }
        }
        release();
    }

    private void release() {
        for (var next = waiting.poll(); next != null; next = waiting.poll()) {
            ReferenceCountUtil.release(next);
        }
    }
}
