package io.stackctl.cli.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.TaskCodec;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.ListNodesReply;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.TaskMessage;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OlderClusterGuardTest {
    /** Not every format adds a field to a request, so a task stands in for one. */
    @Test
    void aFieldThatTheManagersWouldIgnoreIsRefusedBeforeItIsSent() throws Exception {
        int previous = ReaderFormat.NEWEST - 1;
        Node manager = NodeBuilder.withLogFormat(NodeBuilder.node("old", 1, Instant.EPOCH), previous)
                .with(Node.Role.MANAGER, Instant.EPOCH);
        TaskMessage request =
                TaskCodec.toMessage(RandomRecords.full(new Random(1)).next(Task.class));
        var marshaller = ProtoUtils.marshaller(TaskMessage.getDefaultInstance());
        var method = MethodDescriptor.newBuilder(marshaller, marshaller)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("Test/Change")
                .build();
        String name = InProcessServerBuilder.generateName();
        var server = InProcessServerBuilder.forName(name)
                .addService(new ControlGrpc.ControlImplBase() {
                    @Override
                    public void listNodes(ListNodesRequest ignored, StreamObserver<ListNodesReply> to) {
                        to.onNext(ListNodesReply.newBuilder()
                                .addNodes(NodeCodec.toMessage(manager))
                                .build());
                        to.onCompleted();
                    }
                })
                .build()
                .start();
        var channel = InProcessChannelBuilder.forName(name)
                .intercept(new OlderClusterGuard())
                .build();
        try {
            assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request))
                    .hasMessageContaining("manager old is older than this CLI and would ignore "
                            + FieldFormats.pathOfNewerField(request, previous).orElseThrow()
                            + ". Nothing was changed. Upgrade the daemon on all managers, or remove the setting");
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
