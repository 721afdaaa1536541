package io.stackctl.node.trust;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {
    private static final Duration SLOT = Duration.ofSeconds(1);

    private final HandshakeQueue queue = new HandshakeQueue(1, SLOT);
    private final EmbeddedChannel listener = new EmbeddedChannel(queue);

    @BeforeEach
    void freezeTime() {
        listener.freezeTime();
    }

    private Channel accept(int port) {
        var connection = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return InetSocketAddress.createUnresolved("client", port);
            }
        };
        listener.writeInbound(connection);
        return connection;
    }

    private Iterable<Object> admitted() {
        listener.runPendingTasks();
        return listener.inboundMessages();
    }

    @Test
    void aFinishedHandshakeAdmitsTheNewestConnection() {
        var first = accept(1);
        var older = accept(2);
        var newest = accept(3);
        assertThat(admitted()).containsExactly(first);

        queue.completionFilter()
                .transportReady(Attributes.newBuilder()
                        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, first.remoteAddress())
                        .build());
        assertThat(admitted()).containsExactly(first, newest);

        // The first connection has already returned its slot.
        first.close().syncUninterruptibly();
        assertThat(admitted()).containsExactly(first, newest);

        newest.close().syncUninterruptibly();
        assertThat(admitted()).containsExactly(first, newest, older);
    }

    @Test
    void aSilentClientLosesItsSlotButNotItsConnection() {
        var silent = accept(1);
        var next = accept(2);

        listener.advanceTimeBy(SLOT.toNanos(), TimeUnit.NANOSECONDS);
        listener.runScheduledPendingTasks();

        assertThat(admitted()).containsExactly(silent, next);
        assertThat(silent.isOpen()).isTrue();
    }

    @Test
    void theOldestConnectionIsClosedWhenTooManyWait() {
        accept(0);
        var waiting = IntStream.rangeClosed(1, TrustLimits.MAX_QUEUED_HANDSHAKES + 1)
                .mapToObj(this::accept)
                .toList();

        assertThat(waiting.getFirst().isOpen()).isFalse();
        assertThat(waiting.getLast().isOpen()).isTrue();
    }

    @Test
    void closingThePortClosesTheWaitingConnections() {
        accept(1);
        var waiting = accept(2);

        listener.close().syncUninterruptibly();

        assertThat(waiting.isOpen()).isFalse();
    }
}
