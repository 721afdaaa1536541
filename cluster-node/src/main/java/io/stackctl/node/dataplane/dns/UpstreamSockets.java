package io.stackctl.node.dataplane.dns;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.stackctl.node.io.EventLoops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Opens the socket for one upstream query. It exchanges whole messages and reports a broken connection. */
final class UpstreamSockets {
    private static final int TCP_MESSAGE_BYTES = 0xFFFF;

    private UpstreamSockets() {}

    static ChannelFuture connectUdp(
            EventLoops loops,
            EventLoop loop,
            InetSocketAddress server,
            BiConsumer<Channel, byte[]> onMessage,
            Consumer<Channel> onFailure) {
        return new Bootstrap()
                .group(loop)
                .channelFactory(() -> loops.newDatagram(Optional.of(server.getAddress())))
                .option(ChannelOption.ALLOCATOR, loops.allocator())
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new FixedRecvByteBufAllocator(DnsLimits.MAX_UDP_RESPONSE_BYTES).maxMessagesPerRead(1))
                .handler(new Inbound(onMessage, onFailure))
                .connect(server);
    }

    static ChannelFuture connectTcp(
            EventLoops loops,
            EventLoop loop,
            InetSocketAddress server,
            BiConsumer<Channel, byte[]> onMessage,
            Consumer<Channel> onFailure) {
        return new Bootstrap()
                .group(loop)
                .channelFactory(() -> loops.newSocket(server.getAddress()))
                .option(ChannelOption.ALLOCATOR, loops.allocator())
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(new LengthFieldBasedFrameDecoder(TCP_MESSAGE_BYTES + 2, 0, 2, 0, 2))
                                .addLast(new LengthFieldPrepender(2))
                                .addLast(new Inbound(onMessage, onFailure));
                    }
                })
                .connect(server);
    }

    private static final class Inbound extends SimpleChannelInboundHandler<Object> {
        private final BiConsumer<Channel, byte[]> onMessage;
        private final Consumer<Channel> onFailure;

        Inbound(BiConsumer<Channel, byte[]> onMessage, Consumer<Channel> onFailure) {
            this.onMessage = onMessage;
            this.onFailure = onFailure;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = message instanceof DatagramPacket packet ? packet.content() : (ByteBuf) message;
            onMessage.accept(context.channel(), ByteBufUtil.getBytes(bytes));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            onFailure.accept(context.channel());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            // ICMP "port unreachable" and malformed frames both arrive here.
            onFailure.accept(context.channel());
            if (!(cause instanceof IOException)) {
                context.fireExceptionCaught(cause);
            }
        }
    }
}
