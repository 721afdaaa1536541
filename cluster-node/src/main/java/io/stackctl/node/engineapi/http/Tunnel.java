package io.stackctl.node.engineapi.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpServerCodec;
import io.stackctl.node.dataplane.ingress.BufferBudget;
import io.stackctl.node.dataplane.ingress.RelayEnd;

/** Joins two hijacked connections. Raw bytes flow in both directions, and each direction can close independently. */
final class Tunnel {
    private Tunnel() {}

    static void open(ClientConnection client, DuplexChannel engine, BufferBudget budget) {
        var clientEnd = new RelayEnd(client.channel(), budget);
        var engineEnd = new RelayEnd(engine, budget);
        relay(client.channel(), clientEnd);
        relay(engine, engineEnd);
        RelayEnd.join(clientEnd, engineEnd);
        if (client.isInputEnded()) {
            client.channel().pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    /**
     * Replaces the channel's HTTP handlers with the raw relay. As each handler is removed, it passes its buffered data
     * to the next handler in order.
     */
    private static void relay(Channel channel, RelayEnd end) {
        var pipeline = channel.pipeline();
        pipeline.removeLast();
        pipeline.addLast(new ContentUnwrapper(), end);
        if (pipeline.get(HttpServerCodec.class) != null) {
            pipeline.remove(HttpServerCodec.class);
        } else {
            pipeline.remove(HttpClientCodec.class);
        }
        pipeline.remove(SingleMessageReader.class);
    }

    /** Unwraps the bytes that the HTTP codec had already decoded. */
    private static final class ContentUnwrapper extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            context.fireChannelRead(message instanceof HttpContent chunk ? chunk.content() : message);
        }
    }
}
