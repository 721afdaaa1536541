package io.stackctl.node.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import io.stackctl.node.io.EventLoops;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdNotifierTest {
    private final EventLoops loops = EventLoops.start(1);
    private final LinkedBlockingQueue<String> received = new LinkedBlockingQueue<>();

    @TempDir
    Path directory;

    private String socket = "";

    @BeforeEach
    void listen() {
        socket = directory.resolve("notify").toString();
        var bound = new Bootstrap()
                .group(loops.group())
                .channel(EpollDomainDatagramChannel.class)
                .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
                        received.add(packet.content().toString(StandardCharsets.US_ASCII));
                    }
                })
                .bind(new DomainSocketAddress(socket))
                .awaitUninterruptibly();
        assertThat(bound.cause()).isNull();
    }

    @AfterEach
    void end() {
        loops.close();
    }

    private String next() throws InterruptedException {
        return String.valueOf(received.poll(1, TimeUnit.MINUTES));
    }

    @Test
    void theSupervisorLearnsThatTheDaemonIsUpAndLives() throws InterruptedException {
        var environment = Map.of("NOTIFY_SOCKET", socket, "WATCHDOG_USEC", "30000");
        try (var supervisor =
                SystemdNotifier.start(environment, loops, () -> true).orElseThrow()) {
            assertThat(supervisor).isNotNull();
            assertThat(next()).isEqualTo("READY=1");
            assertThat(next()).isEqualTo("WATCHDOG=1");
            assertThat(next()).isEqualTo("WATCHDOG=1");
        }
        var last = next();
        while (last.equals("WATCHDOG=1")) {
            last = next();
        }
        assertThat(last).isEqualTo("STOPPING=1");
    }

    @Test
    void aDaemonThatHangsGivesNoSignOfLife() throws InterruptedException {
        var requested = new LinkedBlockingQueue<Boolean>();
        var hangs = new AtomicBoolean(true);
        var environment = Map.of("NOTIFY_SOCKET", socket, "WATCHDOG_USEC", "3000");
        try (var supervisor = SystemdNotifier.start(environment, loops, () -> {
                    boolean alive = !hangs.get();
                    requested.add(alive);
                    return alive;
                })
                .orElseThrow()) {
            assertThat(supervisor).isNotNull();
            assertThat(next()).isEqualTo("READY=1");
            for (int checks = 0; checks < 3; checks++) {
                assertThat(requested.poll(1, TimeUnit.MINUTES)).isFalse();
            }
            assertThat(received).isEmpty();
            hangs.set(false);
            assertThat(next()).isEqualTo("WATCHDOG=1");
        }
    }

    @Test
    void withoutASupervisorNothingIsReported() {
        assertThat(SystemdNotifier.start(Map.of(), loops, () -> true)).isEmpty();
        assertThat(SystemdNotifier.start(
                        Map.of("NOTIFY_SOCKET", directory.resolve("nobody").toString()), loops, () -> true))
                .isEmpty();
    }
}
