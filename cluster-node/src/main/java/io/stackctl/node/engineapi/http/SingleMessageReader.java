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
    private final Queue<Object> queue = new ArrayDeque<>();
    private boolean readRequested;
    private boolean delivering;

    @Override
    public void read(ChannelHandlerContext context) {
        readRequested = true;
        deliver(context);
        if (readRequested && queue.isEmpty()) {
            context.read();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        queue.add(message);
        deliver(context);
    }

    /** Reads again if the last read was too short for a complete message. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.fireChannelReadComplete();
        if (readRequested && queue.isEmpty()) {
            context.read();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            queue.add(event);
            deliver(context);
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    /**
     * Delivers queued messages. The next handler may request another read while it handles a message. The loop serves
     * that request, which avoids recursion.
     */
    private void deliver(ChannelHandlerContext context) {
        if (delivering) {
            return;
        }
        delivering = true;
        try {
            while (readRequested || queue.peek() instanceof ChannelInputShutdownEvent) {
                var next = queue.poll();
                if (next == null) {
                    return;
                }
                forward(context, next);
            }
        } finally {
            delivering = false;
        }
    }

    private void forward(ChannelHandlerContext context, Object next) {
        if (next instanceof ChannelInputShutdownEvent) {
            context.fireUserEventTriggered(next);
        } else {
            readRequested = false;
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
            for (var next = queue.poll(); next != null; next = queue.poll()) {
                forward(context, next);
            }
        }
        release();
    }

    private void release() {
        for (var next = queue.poll(); next != null; next = queue.poll()) {
            ReferenceCountUtil.release(next);
        }
    }
}
