package io.stackctl.node.dataplane.dns;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.timeout.IdleStateHandler;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.limits.FairLimit;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Opens the UDP and TCP sockets for one address. */
final class DnsListener {
    private final EventLoops loops;
    private final Responder responder;
    private final ConnectionLimiter connections = new ConnectionLimiter();

    DnsListener(EventLoops loops, Responder responder) {
        this.loops = loops;
        this.responder = responder;
    }

    /** The result of an attempt to listen. */
    sealed interface Outcome permits Bound, Failed {}

    record Failed(String reason) implements Outcome {}

    record Bound(int port, Channel udp, Channel tcp) implements Outcome {
        boolean isOpenOn(int wanted) {
            return port == wanted && udp.isOpen() && tcp.isOpen();
        }

        void close() {
            udp.close().awaitUninterruptibly();
            tcp.close().awaitUninterruptibly();
        }
    }

    /** Binds both sockets or neither. */
    Outcome bind(InetAddress address, int port) {
        ChannelFuture udp = bindUdp(address, port).awaitUninterruptibly();
        if (!udp.isSuccess()) {
            return new Failed("udp port " + port + ": " + udp.cause().getMessage());
        }
        ChannelFuture tcp = bindTcp(address, port).awaitUninterruptibly();
        if (!tcp.isSuccess()) {
            udp.channel().close().awaitUninterruptibly();
            return new Failed("tcp port " + port + ": " + tcp.cause().getMessage());
        }
        return new Bound(port, udp.channel(), tcp.channel());
    }

    private ChannelFuture bindUdp(InetAddress address, int port) {
        return new Bootstrap()
                .group(loops.group())
                .channelFactory(() -> loops.newDatagram(Optional.of(address)))
                .option(ChannelOption.ALLOCATOR, loops.allocator())
                .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(DnsLimits.MAX_QUERY_BYTES))
                .handler(new UdpQueries(responder))
                .bind(address, port);
    }

    private ChannelFuture bindTcp(InetAddress address, int port) {
        return new ServerBootstrap()
                .group(loops.group())
                .channelFactory(() -> loops.newServerSocket(Optional.of(address)))
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.ALLOCATOR, loops.allocator())
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        long idle = DnsLimits.IDLE_TIMEOUT.toNanos();
                        channel.pipeline()
                                .addLast(connections)
                                .addLast(new IdleStateHandler(idle, 0, 0, TimeUnit.NANOSECONDS))
                                .addLast(new LengthFieldBasedFrameDecoder(DnsLimits.MAX_QUERY_BYTES, 0, 2, 0, 2))
                                .addLast(new LengthFieldPrepender(2))
                                .addLast(new TcpQueries(responder));
                    }
                })
                .bind(address, port);
    }

    /** Closes new connections once the limit is reached. */
    @Sharable
    private final class ConnectionLimiter extends ChannelInboundHandlerAdapter {
        private final FairLimit limit = new FairLimit(DnsLimits.MAX_CONNECTIONS);

        @Override
        public void channelActive(ChannelHandlerContext context) {
            var permit = context.channel().remoteAddress() instanceof InetSocketAddress client
                    ? limit.tryAcquire(responder.fairShareKey(client.getAddress()), client.getAddress())
                    : Optional.<FairLimit.Permit>empty();
            if (permit.isEmpty()) {
                var _ = context.close();
                return;
            }
            context.channel().closeFuture().addListener(_ -> permit.get().close());
            context.fireChannelActive();
        }
    }
}
