package io.stackctl.node.trust;

import io.grpc.ConnectivityState;
import io.grpc.netty.NettyServerBuilder;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.Await;
import io.stackctl.node.io.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DialerTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final Duration LIMIT = Duration.ofSeconds(45);

    private volatile boolean poweredOff;

    /** Otherwise the next call would fail on that connection, however long the host has been back. */
    @Test
    void anIdleConnectionToAHostThatLostPowerIsDropped() throws Exception {
        var credentials = managerCredentials();
        var server = NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0))
                .sslContext(credentials.serverContext())
                .build()
                .start();
        try (var loops = EventLoops.start(1);
                var link = new ServerSocket(0, 0, LOOPBACK)) {
            var channel = new Dialer(loops, credentials).dial(new PeerAddress("127.0.0.1", link.getLocalPort()));
            var _ = channel.getState(true);
            try (var near = link.accept();
                    var far = new Socket(LOOPBACK, server.getPort())) {
                Thread.ofVirtual().start(() -> forward(near, far));
                Thread.ofVirtual().start(() -> forward(far, near));
                Await.until("it is connected", LIMIT, () -> channel.getState(false) == ConnectivityState.READY);

                poweredOff = true;

                Await.until("it is disconnected", LIMIT, () -> channel.getState(false) == ConnectivityState.IDLE);
            } finally {
                channel.shutdownNow();
            }
        } finally {
            server.shutdownNow();
        }
    }

    private void forward(Socket from, Socket to) {
        var buffer = new byte[4096];
        try {
            var in = from.getInputStream();
            for (int count = in.read(buffer); count >= 0 && !poweredOff; count = in.read(buffer)) {
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException _) {
            // The test has closed the sockets.
        }
    }

    private static NodeCredentials managerCredentials() throws Exception {
        var authority = Authority.create(Instant.now());
        var request = SigningRequest.create();
        var chain = authority.issue(
                request.encoded(),
                new Subject(new NodeId("m1"), Node.Role.MANAGER, new ClusterId("c1")),
                Trust.CERTIFICATE_LIFE,
                Instant.now());
        return NodeCredentials.of(
                request.withCertificate(chain),
                authority.trust(Trust.CERTIFICATE_LIFE).root());
    }
}
