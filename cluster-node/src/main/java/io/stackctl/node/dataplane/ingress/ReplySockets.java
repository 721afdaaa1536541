package io.stackctl.node.dataplane.ingress;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.stackctl.node.io.EventLoops;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The reply sockets of a UDP port bound to all addresses. On a wildcard socket the kernel picks the source address by
 * route, and a client that contacted a different address drops the reply. So each local address gets its own socket on
 * first use, and the kernel then delivers that address's datagrams there too.
 *
 * <p>Only epoll reports the destination address, and only for IPv4. Otherwise replies come from the address that the
 * kernel picks.
 */
final class ReplySockets {
    private final EventLoops loops;
    private final PublishedPort port;
    private final EventLoop loop;
    private final Supplier<ChannelHandler> handlers;
    private final Map<InetAddress, Channel> byAddress = new HashMap<>();
    private int pendingBinds;

    ReplySockets(EventLoops loops, PublishedPort port, EventLoop loop, Supplier<ChannelHandler> handlers) {
        this.loops = loops;
        this.port = port;
        this.loop = loop;
        this.handlers = handlers;
    }

    /**
     * Returns the socket for replying to a datagram that arrived on {@code socket} for this address. It is inactive if
     * it could not be bound.
     */
    Channel socketFor(Channel socket, InetAddress destination) {
        boolean isWildcard =
                ((InetSocketAddress) socket.localAddress()).getAddress().isAnyLocalAddress();
        if (!isWildcard || destination.isAnyLocalAddress() || byAddress.size() >= IngressLimits.MAX_REPLY_ADDRESSES) {
            return byAddress.getOrDefault(destination, socket);
        }
        return byAddress.computeIfAbsent(destination, _ -> isLocal(destination) ? open(socket, destination) : socket);
    }

    private Channel open(Channel wildcardSocket, InetAddress destination) {
        // Both sockets need SO_REUSEADDR, but only during the bind. Otherwise any program could bind the port too, and
        // a conflict with another program would go undetected.
        pendingBinds++;
        wildcardSocket.config().setOption(ChannelOption.SO_REUSEADDR, true);
        ChannelFuture bound = new Bootstrap()
                .group(loop)
                .channelFactory(() -> loops.newDatagram(Optional.of(destination)))
                .option(ChannelOption.ALLOCATOR, loops.allocator())
                .option(ChannelOption.RECVBUF_ALLOCATOR, UdpFlows.DATAGRAM_ALLOCATOR)
                .option(ChannelOption.SO_REUSEADDR, true)
                .handler(handlers.get())
                .bind(destination, port.port());
        bound.addListener(_ -> loop.execute(() -> {
            stopSharing(bound.channel());
            if (--pendingBinds == 0) {
                stopSharing(wildcardSocket);
            }
        }));
        return bound.channel();
    }

    private static void stopSharing(Channel socket) {
        if (socket.isOpen()) {
            socket.config().setOption(ChannelOption.SO_REUSEADDR, false);
        }
    }

    /**
     * Whether the address is one of the host's own. Broadcasts also arrive on the wildcard socket, and a broadcast
     * address cannot be the source of a reply.
     */
    private static boolean isLocal(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException _) {
            return false;
        }
    }

    void close() {
        for (Channel channel : byAddress.values()) {
            if (channel.isRegistered()) {
                var _ = channel.close();
            }
        }
        byAddress.clear();
    }
}
