package io.stackctl.node.engineapi.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;

/**
 * Signals the end of a client's input exactly once. Over TLS, the client sends close_notify and may keep reading, for
 * example when piping a file into a container; the TCP connection closes later.
 */
final class EndOfInput extends ChannelInboundHandlerAdapter {
    private boolean ended;

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        boolean isEnd = event instanceof ChannelInputShutdownEvent
                || (event instanceof SslCloseCompletionEvent closeEvent && closeEvent.isSuccess());
        if (!isEnd) {
            context.fireUserEventTriggered(event);
        } else if (!ended) {
            ended = true;
            context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }
}
