package io.stackctl.node.io;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.stackctl.wire.retry.Deadline;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The threads, buffers and socket types behind every socket in the daemon. Uses epoll if Netty's native library loads,
 * and the JDK's selectors otherwise. One instance serves the whole process.
 */
public final class EventLoops implements AutoCloseable {
    private final boolean epoll;
    private final EventLoopGroup group;
    private final ByteBufAllocator allocator;

    private EventLoops(int threads, boolean epoll) {
        this.epoll = epoll;
        IoHandlerFactory io = epoll ? HalfCloseSafeEpoll.newFactory() : NioIoHandler.newFactory();
        this.group = new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory("event-loop", true), io);
        // One arena of each kind with 64 KiB chunks, because Netty's defaults allocate megabytes per thread up front.
        this.allocator = new PooledByteBufAllocator(true, 1, 1, 8192, 3, 256, 64, false);
    }

    /** Starts event loops on the best transport available on this host. */
    public static EventLoops start(int threads) {
        return new EventLoops(threads, Epoll.isAvailable());
    }

    /** Starts event loops on the JDK's selectors, which are available everywhere. */
    public static EventLoops startPortable(int threads) {
        return new EventLoops(threads, false);
    }

    public EventLoopGroup group() {
        return group;
    }

    public ByteBufAllocator allocator() {
        return allocator;
    }

    /** Whether the sockets use epoll and so support its extra options. */
    public boolean isEpoll() {
        return epoll;
    }

    /** Returns the class of TCP connections, for builders that create their own. */
    public Class<? extends SocketChannel> socketType() {
        return epoll ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /**
     * Creates a listening TCP socket for the address's family, or for all of the kernel's families if no address is
     * given.
     */
    public ServerSocketChannel newServerSocket(Optional<InetAddress> address) {
        if (address.isEmpty()) {
            return epoll ? new EpollServerSocketChannel() : new NioServerSocketChannel();
        }
        SocketProtocolFamily family = family(address.get());
        return epoll
                ? new EpollServerSocketChannel(family)
                : new NioServerSocketChannel(SelectorProvider.provider(), family);
    }

    /** Creates a TCP socket for connecting to the address. */
    public SocketChannel newSocket(InetAddress address) {
        SocketProtocolFamily family = family(address);
        return epoll ? new EpollSocketChannel(family) : new NioSocketChannel(SelectorProvider.provider(), family);
    }

    /** Creates a UDP socket for the address's family, or for all families if no address is given. */
    public DatagramChannel newDatagram(Optional<InetAddress> address) {
        if (address.isEmpty()) {
            return epoll ? new EpollDatagramChannel() : new NioDatagramChannel();
        }
        SocketProtocolFamily family = family(address.get());
        return epoll ? new EpollDatagramChannel(family) : new NioDatagramChannel(SelectorProvider.provider(), family);
    }

    private static SocketProtocolFamily family(InetAddress address) {
        return address instanceof Inet4Address ? SocketProtocolFamily.INET : SocketProtocolFamily.INET6;
    }

    /** Whether every event loop runs a new task within the time limit. */
    public boolean isResponsive(Duration timeout) throws InterruptedException {
        var deadline = Deadline.after(timeout);
        for (var loop : group) {
            if (!loop.submit(() -> {}).await(deadline.remainingNanos(), TimeUnit.NANOSECONDS)) {
                return false;
            }
        }
        return true;
    }

    /** Stops the threads and closes all sockets that are still open. */
    @Override
    public void close() {
        group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
