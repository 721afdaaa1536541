package io.stackctl.node.dataplane.ingress;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Relays datagrams between one client and one backend. The socket is connected, so the kernel delivers only the
 * backend's datagrams and reports when the backend stops listening. The flow then ends, and the client's next datagram
 * goes to another backend.
 */
final class UdpFlow {
    private final Backend backend;
    private final EventLoop loop;
    private final Consumer<ByteBuf> reply;
    private final ChannelFuture connected;
    private final OpenConnections.Entry entry;
    private Runnable onEnd = () -> {};
    private long lastActivity = System.nanoTime();

    /** Connects the socket, which sends no packet. The receiver of a reply must release its buffer. */
    UdpFlow(ProxyContext proxy, Backend backend, EventLoop loop, Consumer<ByteBuf> reply) {
        this.backend = backend;
        this.loop = loop;
        this.reply = reply;
        this.entry = proxy.openConnections().addFlow(backend.id(), () -> loop.execute(this::close));
        this.connected = new Bootstrap()
                .group(loop)
                .channelFactory(() ->
                        proxy.loops().newDatagram(Optional.of(backend.address().getAddress())))
                .option(ChannelOption.ALLOCATOR, proxy.loops().allocator())
                .option(ChannelOption.RECVBUF_ALLOCATOR, UdpFlows.DATAGRAM_ALLOCATOR)
                .handler(new Replies())
                .connect(backend.address());
    }

    /** Sets the action to run on the event loop when the flow ends. */
    void onEnd(Runnable action) {
        onEnd = action;
    }

    Backend backend() {
        return backend;
    }

    boolean isIdleFor(long nanos) {
        return System.nanoTime() - lastActivity >= nanos;
    }

    /** Forwards a client's datagram, or drops it if the socket is full, as any other hop would. */
    void send(ByteBuf content) {
        lastActivity = System.nanoTime();
        if (connected.isSuccess()) {
            write(content.retain());
            return;
        }
        ByteBuf retained = content.retain();
        connected.addListener(_ -> {
            if (connected.isSuccess()) {
                write(retained);
            } else {
                retained.release();
                loop.execute(this::close);
            }
        });
    }

    private void write(ByteBuf content) {
        if (connected.channel().isWritable()) {
            var _ = connected.channel().writeAndFlush(content);
        } else {
            content.release();
        }
    }

    void close() {
        entry.end();
        onEnd.run();
        if (connected.channel().isRegistered()) {
            var _ = connected.channel().close();
        }
    }

    private final class Replies extends SimpleChannelInboundHandler<DatagramPacket> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            lastActivity = System.nanoTime();
            reply.accept(packet.content().retain());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            close();
            if (!(cause instanceof IOException)) {
                context.fireExceptionCaught(cause);
            }
        }
    }
}
