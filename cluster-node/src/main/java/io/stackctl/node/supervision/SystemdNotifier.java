package io.stackctl.node.supervision;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.stackctl.node.io.EventLoops;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends readiness and watchdog notifications to systemd, if systemd started the daemon. When watchdog notifications
 * stop, systemd restarts the daemon; containers keep running.
 */
final class SystemdNotifier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);
    private static final Duration FINAL_MESSAGE_TIMEOUT = Duration.ofSeconds(1);

    /** The unit's {@code TimeoutStopSec}. */
    private static final Duration USUAL_STOP_TIMEOUT = Duration.ofSeconds(30);

    private static final String SOCKET = "NOTIFY_SOCKET";
    private static final String WATCHDOG_MICROSECONDS = "WATCHDOG_USEC";
    private static final String WATCHDOG_PROCESS = "WATCHDOG_PID";

    private final Channel channel;
    private final Thread watchdogThread;

    private SystemdNotifier(Channel channel, Optional<Duration> timeout, BooleanSupplier alive) {
        this.channel = channel;
        this.watchdogThread = Thread.ofVirtual()
                .name("systemd-watchdog")
                .unstarted(() -> timeout.ifPresent(time -> pingWatchdog(time, alive)));
    }

    /**
     * Reports that the daemon is ready, then sends watchdog notifications as often as the supervisor requires. Returns
     * empty if there is no supervisor.
     *
     * @param environment the process environment, which names the supervisor's socket
     * @param alive whether the daemon is responsive
     */
    static Optional<SystemdNotifier> start(Map<String, String> environment, EventLoops loops, BooleanSupplier alive) {
        var socket = environment.getOrDefault(SOCKET, "");
        if (socket.isEmpty() || !loops.isEpoll()) {
            return Optional.empty();
        }
        var connected = new Bootstrap()
                .group(loops.group())
                .channel(EpollDomainDatagramChannel.class)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(new DomainSocketAddress(path(socket)))
                .awaitUninterruptibly();
        if (!connected.isSuccess()) {
            LOG.warn("cannot send the readiness notification to {}: {}", socket, String.valueOf(connected.cause()));
            return Optional.empty();
        }
        var supervisor = new SystemdNotifier(connected.channel(), watchdogTimeout(environment), alive);
        var _ = supervisor.send("READY=1");
        supervisor.watchdogThread.start();
        return Optional.of(supervisor);
    }

    /** A leading at sign denotes a socket in the abstract namespace. */
    private static String path(String socket) {
        return socket.startsWith("@") ? "\0" + socket.substring(1) : socket;
    }

    /** Returns the watchdog timeout, or empty if the watchdog is not enabled for this process. */
    private static Optional<Duration> watchdogTimeout(Map<String, String> environment) {
        var process = environment.getOrDefault(WATCHDOG_PROCESS, "");
        long ownPid = ProcessHandle.current().pid();
        return Optional.ofNullable(environment.get(WATCHDOG_MICROSECONDS))
                .filter(_ -> process.isEmpty() || process.equals(Long.toString(ownPid)))
                .filter(text -> text.matches("[1-9][0-9]{0,17}"))
                .map(text -> Duration.of(Long.parseLong(text), ChronoUnit.MICROS));
    }

    private void pingWatchdog(Duration timeout, BooleanSupplier alive) {
        try {
            while (true) {
                if (alive.getAsBoolean()) {
                    var _ = send("WATCHDOG=1");
                } else {
                    LOG.error("the daemon's event loop threads are not responding");
                }
                TimeUnit.NANOSECONDS.sleep(timeout.dividedBy(3).toNanos());
            }
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    void extendStopTimeout(Duration extra) {
        var _ = send("EXTEND_TIMEOUT_USEC=" + TimeUnit.MICROSECONDS.convert(USUAL_STOP_TIMEOUT.plus(extra)));
    }

    private ChannelFuture send(String message) {
        return channel.writeAndFlush(Unpooled.copiedBuffer(message, StandardCharsets.US_ASCII));
    }

    /** Reports that the daemon is stopping, and waits briefly in case the supervisor is slow to read. */
    @Override
    public void close() {
        watchdogThread.interrupt();
        boolean _ = send("STOPPING=1").awaitUninterruptibly(FINAL_MESSAGE_TIMEOUT.toMillis());
        var _ = channel.close();
    }
}
