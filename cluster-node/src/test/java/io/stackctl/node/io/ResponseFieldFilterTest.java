package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.TaskCodec;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusReply;
import io.stackctl.wire.proto.DaemonStatusRequest;
import io.stackctl.wire.proto.ListTasksReply;
import io.stackctl.wire.proto.ListTasksRequest;
import io.stackctl.wire.proto.ServiceStateMessage;
import java.io.IOException;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The 2.0.0 CLI gets responses that it can read, a current CLI gets all fields, and an older one is refused. */
class ResponseFieldFilterTest {
    private static final ListTasksReply TASKS = ListTasksReply.newBuilder()
            .addServices(ServiceStateMessage.newBuilder()
                    .addTasks(TaskCodec.toMessage(
                            RandomRecords.full(new Random(1)).next(Task.class))))
            .build();

    private final Server server;
    private final ManagedChannel channel;

    ResponseFieldFilterTest() throws IOException {
        var name = UUID.randomUUID().toString();
        server = InProcessServerBuilder.forName(name)
                .intercept(new ResponseFieldFilter())
                .addService(new ControlGrpc.ControlImplBase() {
                    @Override
                    public void listTasks(ListTasksRequest request, StreamObserver<ListTasksReply> to) {
                        to.onNext(TASKS);
                        to.onCompleted();
                    }
                })
                .addService(new DaemonGrpc.DaemonImplBase() {
                    @Override
                    public void status(DaemonStatusRequest request, StreamObserver<DaemonStatusReply> to) {
                        to.onNext(DaemonStatusReply.newBuilder()
                                .setVersion("3.0.0")
                                .build());
                        to.onCompleted();
                    }
                })
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).build();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    @Test
    void aClientGetsTheFieldsOfItsFormat() {
        assertThat(tasks(reading(ReaderFormat.NEWEST))).isEqualTo(TASKS);
        assertThat(tasks(reading(14))).isNotEqualTo(TASKS).isEqualTo(FieldFormats.withoutNewerFields(TASKS, 14));
        assertThat(tasks(channel)).isEqualTo(tasks(reading(14)));
    }

    @Test
    void anOlderCliGetsOnlyTheDaemonsStatus() {
        assertThatThrownBy(() -> tasks(reading(13)))
                .hasMessageContaining("FAILED_PRECONDITION: this CLI is older than 2.0.0");
        assertThat(DaemonGrpc.newBlockingStub(reading(13))
                        .status(DaemonStatusRequest.getDefaultInstance())
                        .getVersion())
                .isEqualTo("3.0.0");
    }

    private Channel reading(int format) {
        var headers = new Metadata();
        headers.put(
                Metadata.Key.of("stackctl-reads-format", Metadata.ASCII_STRING_MARSHALLER), Integer.toString(format));
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static ListTasksReply tasks(Channel channel) {
        return ControlGrpc.newBlockingStub(channel).listTasks(ListTasksRequest.getDefaultInstance());
    }
}
