package io.stackctl.node.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.Context;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.member.ClusterServiceRouter;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.trust.Principal;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.CreateContentReply;
import io.stackctl.wire.proto.CreateContentRequest;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.ProblemKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectChannelTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final EventLoops loops = EventLoops.start(1);
    private final ClusterServiceRouter router = new ClusterServiceRouter();
    private final List<String> events = new ArrayList<>();
    private final LocalServer server;

    DirectChannelTest(@TempDir Path directory) throws StoreException {
        server = LocalServer.start(directory.resolve("socket"), loops, new DaemonGrpc.DaemonImplBase() {}, router);
    }

    @AfterEach
    void close() {
        server.close();
        loops.close();
    }

    @Test
    void theHandlerRunsOnTheCallersThreadAndKnowsThePrincipal() throws Exception {
        var caller = Thread.currentThread();
        serve(ServerCalls.asyncUnaryCall((request, replies) -> {
            assertThat(Thread.currentThread()).isSameAs(caller);
            assertThat(Caller.current()).isInstanceOf(Caller.Local.class);
            replies.onNext(CreateContentReply.newBuilder()
                    .setId(request.getName() + " by " + Principal.current().name())
                    .build());
            replies.onCompleted();
        }));

        assertThat(Principal.withName(Context.ROOT, "cert:ann").call(() -> create(LIMIT)))
                .isEqualTo("site by cert:ann");
    }

    @Test
    void aManagerThatShutsDownTellsCallersToRetry() {
        router.open(List.of());
        router.rejectAsStopping();

        assertThat(failure(LIMIT).getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void aRefusalKeepsItsKind() {
        router.rejectAsWorker();

        assertThat(ProblemTrailer.kind(failure(LIMIT))).isEqualTo(ProblemKind.PROBLEM_KIND_NOT_A_MANAGER);
    }

    @Test
    void anotherThreadMayEndTheCall() {
        serve(ServerCalls.asyncUnaryCall(
                (_, replies) -> Thread.startVirtualThread(() -> replies.onError(Status.NOT_FOUND.asException()))));

        assertThat(failure(LIMIT).getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
    }

    /** A follower requests the message only once it knows a leader. */
    @Test
    void theDeadlineCancelsACallWhoseMessageWasNeverRequested() {
        serve((_, _) -> new Unresponsive());

        assertThat(failure(Duration.ofMillis(10)).getStatus().getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
        assertThat(events).containsExactly("canceled");
    }

    @Test
    void theDeadlineCancelsACallWithoutAResponse() {
        serve((call, _) -> {
            call.request(1);
            return new Unresponsive();
        });

        assertThat(failure(Duration.ofMillis(10)).getStatus().getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
        assertThat(events).containsExactly("site", "canceled");
    }

    @Test
    void anInterruptCancelsTheCall() {
        serve((_, _) -> {
            Thread.currentThread().interrupt();
            return new Unresponsive();
        });

        var status = failure(LIMIT).getStatus();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(status.getCode()).isEqualTo(Status.Code.CANCELLED);
        assertThat(events).containsExactly("canceled");
    }

    private void serve(ServerCallHandler<CreateContentRequest, CreateContentReply> handler) {
        router.open(List.of(() -> ServerServiceDefinition.builder(ControlGrpc.SERVICE_NAME)
                .addMethod(ControlGrpc.getCreateConfigMethod(), handler)
                .build()));
    }

    private String create(Duration timeout) {
        return ControlGrpc.newBlockingStub(server.direct())
                .withDeadlineAfter(timeout)
                .createConfig(CreateContentRequest.newBuilder().setName("site").build())
                .getId();
    }

    private StatusRuntimeException failure(Duration timeout) {
        return catchThrowableOfType(StatusRuntimeException.class, () -> create(timeout));
    }

    private final class Unresponsive extends ServerCall.Listener<CreateContentRequest> {
        @Override
        public void onMessage(CreateContentRequest request) {
            events.add(request.getName());
        }

        @Override
        public void onCancel() {
            events.add("canceled");
        }
    }
}
