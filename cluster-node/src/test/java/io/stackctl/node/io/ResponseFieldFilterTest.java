package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.spec.Platform;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.ListServicesReply;
import io.stackctl.wire.proto.ListServicesRequest;
import io.stackctl.wire.proto.ServiceStateMessage;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** An older CLI gets responses that it can read, and a current CLI gets all fields. */
class ResponseFieldFilterTest {
    private static final class Answering extends ControlGrpc.ControlImplBase {
        @Override
        public void listServices(ListServicesRequest request, StreamObserver<ListServicesReply> to) {
            var spec = SpecBuilder.service("web").build();
            var learned =
                    spec.withPlacement(spec.placement().withImagePlatforms(List.of(new Platform("linux", "arm64"))));
            to.onNext(ListServicesReply.newBuilder()
                    .addServices(ServiceStateMessage.newBuilder().setSpec(SpecCodec.toMessage(learned)))
                    .build());
            to.onCompleted();
        }
    }

    @Test
    void aClientThatDoesNotReportWhatItKnowsGetsWhatClientsKnewAtFirst() throws Exception {
        var name = UUID.randomUUID().toString();
        var server = InProcessServerBuilder.forName(name)
                .intercept(new ResponseFieldFilter())
                .addService(new Answering())
                .build()
                .start();
        var channel = InProcessChannelBuilder.forName(name).build();
        try {
            var old = ControlGrpc.newBlockingStub((io.grpc.Channel) channel);
            assertThat(platforms(old)).isZero();
            assertThat(platforms(old.withInterceptors(ReaderFormat.announcer())))
                    .isEqualTo(1);
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    private static int platforms(ControlGrpc.ControlBlockingStub control) {
        return control.listServices(ListServicesRequest.getDefaultInstance())
                .getServices(0)
                .getSpec()
                .getPlacement()
                .getImagePlatformsCount();
    }
}
