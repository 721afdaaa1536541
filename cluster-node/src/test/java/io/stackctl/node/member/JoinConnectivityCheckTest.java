package io.stackctl.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.agent.link.ManagerChannels;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.NodeWayMessage;
import io.stackctl.wire.proto.ProbeNodesReply;
import io.stackctl.wire.proto.ProbeOwnWaysRequest;
import io.stackctl.wire.proto.ProbedNodeMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Checks what {@code swarm join} reports about the network paths that a manager tested for it. */
class JoinConnectivityCheckTest {
    private static final String SELF = "new";

    private final AtomicInteger asked = new AtomicInteger();

    @Test
    void theWarningNamesEachMachineToOrFromWhichPacketsAreLost() throws Exception {
        var reply = reply(
                way("a", SELF).setDatagrams(false),
                way(SELF, "b").setPasses(1350),
                way(SELF, "c").setStreamProblem("no answer"),
                way(SELF, "d"),
                way(SELF, "e").setTunnel(false).setDatagrams(false));

        assertThat(warning(true, reply).orElseThrow())
                .contains("between this node and host-a, host-b, host-c. Open UDP port 7789 ", "--data-path-addr");
    }

    @Test
    void othersThatHearOfTheMachineLateAreNoReasonToWarn() throws Exception {
        assertThat(warning(true, reply(), reply(way(SELF, "a").setDatagrams(false)), reply(way(SELF, "a"))))
                .isEmpty();
        assertThat(asked).hasValue(3);
    }

    @Test
    void anOlderManagerIsAskedOnce() throws Exception {
        assertThat(warning(true)).isEmpty();
        assertThat(asked).hasValue(1);
    }

    @Test
    void nobodyIsAskedWhereNoTunnelLeadsAnywhere() throws Exception {
        assertThat(warning(false, reply(way(SELF, "a").setDatagrams(false)))).isEmpty();
        assertThat(asked).hasValue(0);
    }

    private static NodeWayMessage.Builder way(String from, String to) {
        return NodeWayMessage.newBuilder()
                .setFrom(from)
                .setTo(to)
                .setTunnel(true)
                .setDatagrams(true)
                .setMtu(1450)
                .setPasses(1450);
    }

    private static ProbeNodesReply reply(NodeWayMessage.Builder... ways) {
        var reply = ProbeNodesReply.newBuilder().setPort(7789);
        for (var node : List.of(SELF, "e", "d", "c", "b", "a")) {
            reply.addNodes(ProbedNodeMessage.newBuilder().setNodeId(node).setHostname("host-" + node));
        }
        List.of(ways).forEach(reply::addWays);
        return reply.build();
    }

    /**
     * The manager sends {@code replies} in order and then repeats the last one. Without any, it does not implement the
     * RPC.
     */
    private Optional<String> warning(boolean others, ProbeNodesReply... replies) throws Exception {
        var manager = new AgentsGrpc.AgentsImplBase() {
            @Override
            public void probeOwnWays(ProbeOwnWaysRequest request, StreamObserver<ProbeNodesReply> answer) {
                int turn = asked.getAndIncrement();
                if (replies.length == 0) {
                    answer.onError(Status.UNIMPLEMENTED.asException());
                } else {
                    answer.onNext(replies[Math.min(turn, replies.length - 1)]);
                    answer.onCompleted();
                }
            }
        };
        var name = InProcessServerBuilder.generateName();
        var server =
                InProcessServerBuilder.forName(name).addService(manager).build().start();
        var channel = InProcessChannelBuilder.forName(name).build();
        try {
            return new JoinConnectivityCheck(
                            new NodeId(SELF), ManagerChannels.always(() -> channel), () -> Optional.of(others))
                    .warning();
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
