package io.stackctl.cli.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cluster.Grant;
import io.stackctl.wire.TrustCodec;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DiagnoseReply;
import io.stackctl.wire.proto.DiagnoseRequest;
import io.stackctl.wire.proto.ListNodesReply;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.ListStacksReply;
import io.stackctl.wire.proto.ListStacksRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class WaitNoticeTest {
    /** Holds a call until the client has polled twice, so that its first poll is complete. */
    private static final class SlowManager extends ControlGrpc.ControlImplBase {
        final AtomicInteger diagnoses = new AtomicInteger();
        private final AtomicInteger polls = new AtomicInteger();
        private final CompletableFuture<StreamObserver<ListStacksReply>> held = new CompletableFuture<>();
        private final Grant grant;

        SlowManager(Grant grant) {
            this.grant = grant;
        }

        @Override
        public void listStacks(ListStacksRequest request, StreamObserver<ListStacksReply> observer) {
            held.complete(observer);
        }

        @Override
        public void listNodes(ListNodesRequest request, StreamObserver<ListNodesReply> observer) {
            var reply = ListNodesReply.newBuilder();
            respond(observer, (grant.isAdmin() ? reply : reply.setCallerGrant(TrustCodec.toMessage(grant))).build());
            if (polls.incrementAndGet() == 2) {
                respond(held.join(), ListStacksReply.getDefaultInstance());
            }
        }

        @Override
        public void diagnose(DiagnoseRequest request, StreamObserver<DiagnoseReply> observer) {
            diagnoses.incrementAndGet();
            respond(observer, DiagnoseReply.getDefaultInstance());
        }

        private static <T> void respond(StreamObserver<T> observer, T reply) {
            observer.onNext(reply);
            observer.onCompleted();
        }
    }

    @ParameterizedTest
    @CsvSource({"ADMIN, true", "DEPLOY, false"})
    void aWaitingClientRequestsADiagnosisOnlyIfItsRolePermitsIt(Grant.Role role, boolean requests) throws Exception {
        var manager = new SlowManager(new Grant(role, List.of(), List.of()));
        var name = InProcessServerBuilder.generateName();
        var server =
                InProcessServerBuilder.forName(name).addService(manager).build().start();
        try (var client =
                ClusterClient.over(InProcessChannelBuilder.forName(name).build())) {
            assertThat(client.withWaitNotices(_ -> {}).stacks()).isEmpty();
            assertThat(manager.diagnoses.get() > 0).isEqualTo(requests);
        } finally {
            server.shutdownNow();
        }
    }
}
