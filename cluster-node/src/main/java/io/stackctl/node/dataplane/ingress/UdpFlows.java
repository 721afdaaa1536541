package io.stackctl.node.dataplane.ingress;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A published UDP port. Tracks each client's backend and relays the replies. A client keeps its backend while that
 * backend is in the load balancer and the flow is not idle. All state except the backends is confined to one event
 * loop.
 */
final class UdpFlows implements Acceptor {
    /** The kernel truncates a datagram that does not fit its buffer, so every buffer has the maximum size. */
    static final FixedRecvByteBufAllocator DATAGRAM_ALLOCATOR = new FixedRecvByteBufAllocator(0xFFFF);

    private final ProxyContext proxy;
    private final BackendLists backendLists;
    private final EventLoop loop;
    private final ReplySockets replySockets;
    private final ScheduledFuture<?> sweep;

    /** Ordered with the longest idle flow first. */
    private final LinkedHashMap<FlowKey, UdpFlow> flows = new LinkedHashMap<>(16, 0.75f, true);

    /** A client and the local address that it sends to, from which replies must come. */
    private record FlowKey(InetSocketAddress client, InetAddress destination) {}

    UdpFlows(ProxyContext proxy, BackendLists backendLists, PublishedPort port, EventLoop loop) {
        this.proxy = proxy;
        this.backendLists = backendLists;
        this.loop = loop;
        this.replySockets = new ReplySockets(proxy.loops(), port, loop, this::newHandler);
        long period = Math.max(1, proxy.settings().flowIdleTimeout().toNanos() / 4);
        this.sweep = loop.scheduleWithFixedDelay(this::closeIdleFlows, period, period, TimeUnit.NANOSECONDS);
    }

    /** Returns a handler that reads datagrams from one of this port's sockets. */
    ChannelHandler newHandler() {
        return new Datagrams();
    }

    private void received(Channel socket, DatagramPacket packet) {
        var key = new FlowKey(packet.sender(), packet.recipient().getAddress());
        var found = backendLists.select(key.destination(), packet.sender().getAddress());
        if (found.isEmpty()) {
            return;
        }
        var backends = found.get();
        @Nullable UdpFlow existing = flows.get(key);
        if (existing != null && backends.contains(existing.backend())) {
            existing.send(packet.content());
            return;
        }
        if (existing != null) {
            existing.close();
        }
        // Without a backend the datagram is dropped, as if the host were still starting, and the client retries.
        backends.next(Set.of()).ifPresent(backend -> open(socket, key, backend).send(packet.content()));
    }

    private UdpFlow open(Channel socket, FlowKey key, Backend backend) {
        if (flows.size() >= proxy.settings().maxFlowsPerPort()) {
            flows.firstEntry().getValue().close();
        }
        Channel replySocket = replySockets.socketFor(socket, key.destination());
        var flow = new UdpFlow(proxy, backend, loop, reply -> {
            Channel from = replySocket.isActive() ? replySocket : socket;
            var _ = from.writeAndFlush(new DatagramPacket(reply, key.client()));
        });
        flows.put(key, flow);
        flow.onEnd(() -> flows.remove(key, flow));
        return flow;
    }

    private void closeIdleFlows() {
        long idle = proxy.settings().flowIdleTimeout().toNanos();
        List.copyOf(flows.values()).stream()
                .filter(flow -> flow.isIdleFor(idle))
                .forEach(UdpFlow::close);
    }

    @Override
    public void use(Frontend frontend) {
        backendLists.use(frontend);
    }

    @Override
    public void onClosed() {
        sweep.cancel(false);
        loop.execute(() -> {
            List.copyOf(flows.values()).forEach(UdpFlow::close);
            replySockets.close();
        });
    }

    private final class Datagrams extends SimpleChannelInboundHandler<DatagramPacket> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            received(context.channel(), packet);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            // An ICMP error from a client that went away must not close the port for other clients.
            if (!(cause instanceof IOException)) {
                context.fireExceptionCaught(cause);
            }
        }
    }
}
