package io.stackctl.node.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.wire.proto.EncryptedPathMessage;
import io.stackctl.wire.proto.NodePathMessage;
import io.stackctl.wire.proto.ProbeEnd;
import io.stackctl.wire.proto.ProbeListen;
import io.stackctl.wire.proto.ProbePaths;
import io.stackctl.wire.proto.ProbeReport;
import io.stackctl.wire.proto.ProbeRequest;
import io.stackctl.wire.proto.ProbeTargetMessage;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Two nodes on one local address, with no firewall between them. */
class ConnectivityProberTest {
    private static final int HERE = 127 << 24 | 1;
    private static final int UNKNOWN = 127 << 24 | 9;

    private final ConnectivityProber one = new ConnectivityProber(new NodeId("one"), 0, _ -> Optional.empty());
    private final ConnectivityProber other = new ConnectivityProber(new NodeId("other"), 0, _ -> Optional.empty());

    private static ProbeRequest.Builder request(int own) {
        return ProbeRequest.newBuilder().setId("probe-of-the-test").setOwn(own);
    }

    private ProbeReport listening(int... members) {
        var listen = ProbeListen.newBuilder();
        for (int member : members) {
            listen.addMembers(member);
        }
        return other.probe(request(HERE).setListen(listen).build());
    }

    private NodePathMessage path(ProbeTargetMessage.Builder target) {
        var paths = ProbePaths.newBuilder().addTargets(target.setNodeId("other").setAddress(HERE));
        return one.probe(request(HERE).setPaths(paths).build()).getPaths(0);
    }

    @Test
    void whatIsSentComesBackAndBothSidesReportIt() throws Exception {
        var responder = listening(HERE);
        try (var daemon = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var path = path(ProbeTargetMessage.newBuilder()
                    .setDaemon("127.0.0.1:" + daemon.getLocalPort())
                    .setUdpPort(responder.getUdpPort())
                    .setTcpPort(responder.getTcpPort()));

            assertThat(path.getDaemonProblem()).isEmpty();
            assertThat(path.getTunnel()).isTrue();
            assertThat(path.getDatagrams()).isTrue();
            assertThat(path.getPasses()).isEqualTo(ProbeLimits.MAX_PACKET_BYTES);
            assertThat(path.getStreamProblem()).isEmpty();
        }
        var end =
                other.probe(request(HERE).setEnd(ProbeEnd.getDefaultInstance()).build());
        assertThat(end.getSendersList()).containsExactly(HERE);
        assertThat(path(ProbeTargetMessage.newBuilder()
                                .setUdpPort(responder.getUdpPort())
                                .setTcpPort(responder.getTcpPort()))
                        .getDatagrams())
                .isFalse();
    }

    @Test
    void aClientThatIsNotNamedGetsNoResponse() {
        var responder = listening(UNKNOWN);
        var path = path(ProbeTargetMessage.newBuilder()
                .setDaemon("127.0.0.1:1")
                .setUdpPort(responder.getUdpPort())
                .setTcpPort(responder.getTcpPort()));

        assertThat(path.getDaemonProblem()).isEqualTo("127.0.0.1:1 refused the connection");
        assertThat(path.getTunnel()).isTrue();
        assertThat(path.getDatagrams()).isFalse();
        assertThat(other.probe(request(HERE)
                                .setEnd(ProbeEnd.getDefaultInstance())
                                .build())
                        .getSendersList())
                .isEmpty();
    }

    /** Otherwise the timeouts of several faults on one path would add up, and the node would count as unresponsive. */
    @Test
    void theResponseToEncryptedPacketsIsAwaitedBesideTheOtherTries() throws Exception {
        var responder = listening(HERE);
        var requested = new CountDownLatch(1);
        var prober = new ConnectivityProber(new NodeId("one"), 0, _ -> {
            requested.countDown();
            return Optional.of(true);
        });
        try (var echo = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            Thread.startVirtualThread(() -> sendBackOnceQueried(requested, echo));
            var target = ProbeTargetMessage.newBuilder()
                    .setNodeId("other")
                    .setAddress(HERE)
                    .setUdpPort(echo.getLocalPort())
                    .setTcpPort(responder.getTcpPort());
            var report = prober.probe(request(HERE)
                    .setPaths(ProbePaths.newBuilder().addTargets(target))
                    .build());

            assertThat(report.getPaths(0).getDatagrams()).isTrue();
            assertThat(report.getPaths(0).getEncrypted()).isEqualTo(EncryptedPathMessage.ENCRYPTED_PATH_RESPONDS);
        }
    }

    private static void sendBackOnceQueried(CountDownLatch requested, DatagramSocket echo) {
        try {
            requested.await();
            var packet = new DatagramPacket(new byte[ProbeLimits.MAX_PACKET_BYTES], ProbeLimits.MAX_PACKET_BYTES);
            while (true) {
                packet.setLength(ProbeLimits.MAX_PACKET_BYTES);
                echo.receive(packet);
                echo.send(packet);
            }
        } catch (IOException | InterruptedException _) {
            // The test is over.
        }
    }

    @Test
    void aNodeWithoutAnAddressBetweenNodesReportsIt() {
        var absent = 192 << 24 | 2 << 8 | 250;
        var report = other.probe(
                request(absent).setListen(ProbeListen.getDefaultInstance()).build());
        assertThat(report.getProblem()).startsWith("it cannot listen on its overlay address: ");
    }
}
