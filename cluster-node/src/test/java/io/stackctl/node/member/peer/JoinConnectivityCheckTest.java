package io.stackctl.node.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.agent.link.ManagerChannels;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.NodePathMessage;
import io.stackctl.wire.proto.ProbeNodesReply;
import io.stackctl.wire.proto.ProbeOwnPathsRequest;
import io.stackctl.wire.proto.ProbedNodeMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks what {@code swarm join} reports about the network paths that a manager tested for it. */
@Tag("slow")
class JoinConnectivityCheckTest {
    private static final String SELF = "new";

    private final AtomicInteger requested = new AtomicInteger();

    @Test
    void theWarningNamesEachHostToOrFromWhichPacketsAreLost() throws Exception {
        var reply = reply(
                path("a", SELF).setDatagrams(false),
                path(SELF, "b").setPasses(1350),
                path(SELF, "c").setStreamProblem("no answer"),
                path(SELF, "d"),
                path(SELF, "e").setTunnel(false).setDatagrams(false));

        assertThat(warning(true, reply).orElseThrow())
                .contains("between this node and host-a, host-b, host-c. Open UDP port 7789 ", "--data-path-addr");
    }

    @Test
    void othersThatLearnOfTheHostLateAreNoReasonToWarn() throws Exception {
        assertThat(warning(true, reply(), reply(path(SELF, "a").setDatagrams(false)), reply(path(SELF, "a"))))
                .isEmpty();
        assertThat(requested).hasValue(3);
    }

    @Test
    void aSlowNodeIsCheckedOnceItKnowsTheOtherNodes() throws Exception {
        var polls = new AtomicInteger();

        var _ = warning(() -> Optional.of(true).filter(_ -> polls.incrementAndGet() > 15), reply(path(SELF, "a")));

        assertThat(requested).hasValue(1);
    }

    @Test
    void nothingIsQueriedWhereNoTunnelRoutesAnywhere() throws Exception {
        assertThat(warning(false, reply(path(SELF, "a").setDatagrams(false)))).isEmpty();
        assertThat(requested).hasValue(0);
    }

    private static NodePathMessage.Builder path(String from, String to) {
        return NodePathMessage.newBuilder()
                .setFrom(from)
                .setTo(to)
                .setTunnel(true)
                .setDatagrams(true)
                .setMtu(1450)
                .setPasses(1450);
    }

    private static ProbeNodesReply reply(NodePathMessage.Builder... paths) {
        var reply = ProbeNodesReply.newBuilder().setPort(7789);
        for (var node : List.of(SELF, "e", "d", "c", "b", "a")) {
            reply.addNodes(ProbedNodeMessage.newBuilder().setNodeId(node).setHostname("host-" + node));
        }
        List.of(paths).forEach(reply::addPaths);
        return reply.build();
    }

    private Optional<String> warning(boolean others, ProbeNodesReply... replies) throws Exception {
        return warning(() -> Optional.of(others), replies);
    }

    /**
     * The manager sends {@code replies} in order and then repeats the last one. Without any, it does not implement the
     * RPC.
     */
    private Optional<String> warning(Supplier<Optional<Boolean>> others, ProbeNodesReply... replies) throws Exception {
        var manager = new AgentsGrpc.AgentsImplBase() {
            @Override
            public void probeOwnWays(ProbeOwnPathsRequest request, StreamObserver<ProbeNodesReply> response) {
                int turn = requested.getAndIncrement();
                if (replies.length == 0) {
                    response.onError(Status.UNIMPLEMENTED.asException());
                } else {
                    response.onNext(replies[Math.min(turn, replies.length - 1)]);
                    response.onCompleted();
                }
            }
        };
        var name = InProcessServerBuilder.generateName();
        var server =
                InProcessServerBuilder.forName(name).addService(manager).build().start();
        var channel = InProcessChannelBuilder.forName(name).build();
        try {
            return new JoinConnectivityCheck(new NodeId(SELF), ManagerChannels.fixed(() -> channel), others).warning();
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
