package io.stackctl.node.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.wire.proto.EncryptedWayMessage;
import io.stackctl.wire.proto.NodeWayMessage;
import io.stackctl.wire.proto.ProbeEnd;
import io.stackctl.wire.proto.ProbeListen;
import io.stackctl.wire.proto.ProbeReport;
import io.stackctl.wire.proto.ProbeRequest;
import io.stackctl.wire.proto.ProbeTargetMessage;
import io.stackctl.wire.proto.ProbeWays;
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
    private static final int STRANGER = 127 << 24 | 9;

    private final ConnectivityProber one = new ConnectivityProber(new NodeId("one"), 0);
    private final ConnectivityProber other = new ConnectivityProber(new NodeId("other"), 0);

    private static ProbeRequest.Builder request(int own) {
        return ProbeRequest.newBuilder().setId("probe-of-the-test").setOwn(own);
    }

    private ProbeReport listening(int... members) {
        var listen = ProbeListen.newBuilder();
        for (int member : members) {
            listen.addMembers(member);
        }
        return other.answer(request(HERE).setListen(listen).build());
    }

    private NodeWayMessage way(ProbeTargetMessage.Builder target) {
        var ways = ProbeWays.newBuilder().addTargets(target.setNodeId("other").setAddress(HERE));
        return one.answer(request(HERE).setWays(ways).build()).getWays(0);
    }

    @Test
    void whatIsSentComesBackAndBothSidesSaySo() throws Exception {
        var door = listening(HERE);
        try (var daemon = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var way = way(ProbeTargetMessage.newBuilder()
                    .setDaemon("127.0.0.1:" + daemon.getLocalPort())
                    .setUdpPort(door.getUdpPort())
                    .setTcpPort(door.getTcpPort()));

            assertThat(way.getDaemonProblem()).isEmpty();
            assertThat(way.getTunnel()).isTrue();
            assertThat(way.getDatagrams()).isTrue();
            assertThat(way.getPasses()).isEqualTo(ProbeLimits.PACKET);
            assertThat(way.getStreamProblem()).isEmpty();
        }
        var end =
                other.answer(request(HERE).setEnd(ProbeEnd.getDefaultInstance()).build());
        assertThat(end.getHeardList()).containsExactly(HERE);
        assertThat(way(ProbeTargetMessage.newBuilder()
                                .setUdpPort(door.getUdpPort())
                                .setTcpPort(door.getTcpPort()))
                        .getDatagrams())
                .isFalse();
    }

    @Test
    void whoeverIsNotNamedGetsNoAnswer() {
        var door = listening(STRANGER);
        var way = way(ProbeTargetMessage.newBuilder()
                .setDaemon("127.0.0.1:1")
                .setUdpPort(door.getUdpPort())
                .setTcpPort(door.getTcpPort()));

        assertThat(way.getDaemonProblem()).isEqualTo("127.0.0.1:1 refused the connection");
        assertThat(way.getTunnel()).isTrue();
        assertThat(way.getDatagrams()).isFalse();
        assertThat(other.answer(request(HERE)
                                .setEnd(ProbeEnd.getDefaultInstance())
                                .build())
                        .getHeardList())
                .isEmpty();
    }

    /** Otherwise the timeouts of several faults on one path would add up, and the node would count as unresponsive. */
    @Test
    void theAnswerToEncryptedPacketsIsAwaitedBesideTheOtherTries() throws Exception {
        var door = listening(HERE);
        var asked = new CountDownLatch(1);
        var prober = new ConnectivityProber(new NodeId("one"), 0, _ -> {
            asked.countDown();
            return Optional.of(true);
        });
        try (var echo = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            Thread.startVirtualThread(() -> sendBackOnceAsked(asked, echo));
            var target = ProbeTargetMessage.newBuilder()
                    .setNodeId("other")
                    .setAddress(HERE)
                    .setUdpPort(echo.getLocalPort())
                    .setTcpPort(door.getTcpPort());
            var report = prober.answer(request(HERE)
                    .setWays(ProbeWays.newBuilder().addTargets(target))
                    .build());

            assertThat(report.getWays(0).getDatagrams()).isTrue();
            assertThat(report.getWays(0).getEncrypted()).isEqualTo(EncryptedWayMessage.ENCRYPTED_WAY_ANSWERS);
        }
    }

    private static void sendBackOnceAsked(CountDownLatch asked, DatagramSocket echo) {
        try {
            asked.await();
            var packet = new DatagramPacket(new byte[ProbeLimits.PACKET], ProbeLimits.PACKET);
            while (true) {
                packet.setLength(ProbeLimits.PACKET);
                echo.receive(packet);
                echo.send(packet);
            }
        } catch (IOException | InterruptedException _) {
            // The test is over.
        }
    }

    @Test
    void aNodeWithoutAnAddressBetweenNodesSaysSo() {
        var absent = 192 << 24 | 2 << 8 | 250;
        var report = other.answer(
                request(absent).setListen(ProbeListen.getDefaultInstance()).build());
        assertThat(report.getProblem()).startsWith("it cannot listen on its overlay address: ");
    }
}
