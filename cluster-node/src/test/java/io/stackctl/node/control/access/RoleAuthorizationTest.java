package io.stackctl.node.control.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Grant.Role;
import io.stackctl.fixtures.Await;
import io.stackctl.node.trust.Caller;
import io.stackctl.problem.Problem;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.ImageSourceGrpc;
import io.stackctl.wire.proto.ListProblemsRequest;
import io.stackctl.wire.proto.RaftGrpc;
import io.stackctl.wire.proto.RaftRequest;
import io.stackctl.wire.proto.WebhooksGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tries every client call with every role. It fails until a new call is in {@link CallRules} and in {@link CallExamples}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RoleAuthorizationTest {
    /** Not OK, which would need a response message. */
    private static final Status ACCEPTED = Status.ALREADY_EXISTS;

    private TwoStacks cluster;

    @BeforeAll
    void start(@TempDir Path images) throws Exception {
        cluster = new TwoStacks(images);
        cluster.start();
        cluster.admit(new Grant(Role.VIEW, List.of("shop*"), List.of()));
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    /** Every service on the local socket, except those for agents, which no client certificate can reach. */
    private List<ServiceDescriptor> services() {
        return Stream.concat(
                        cluster.manager().services().stream()
                                .map(service -> service.bindService().getServiceDescriptor()),
                        Stream.of(DaemonGrpc.getServiceDescriptor()))
                .filter(service -> !List.of(AgentsGrpc.SERVICE_NAME, ImageSourceGrpc.SERVICE_NAME)
                        .contains(service.getName()))
                .toList();
    }

    @Test
    void everyCallHasAnExample() {
        var served = services().stream()
                .flatMap(service -> service.getMethods().stream())
                .map(MethodDescriptor::getFullMethodName)
                .toList();
        assertThat(CallExamples.of(cluster, "shop").stream()
                        .map(example -> example.method().getFullMethodName())
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(served);
    }

    @ParameterizedTest
    @EnumSource
    void eachRoleMayMakeItsCallsForItsStacksAndNoOthers(Role role) throws Exception {
        var accepting = services().stream().map(this::accepting).toList();
        for (var stack : List.of("shop", "blog")) {
            for (var example : CallExamples.of(cluster, stack)) {
                boolean allowed = role == Role.ADMIN
                        || (role.includes(example.role()) && (stack.equals("shop") || !example.namesStack()));
                assertThat(call(accepting, role, example).getCode())
                        .as("%s calls %s with %s", role, example.method().getFullMethodName(), example.request())
                        .isEqualTo(allowed ? ACCEPTED.getCode() : Status.Code.PERMISSION_DENIED);
            }
        }
    }

    @Test
    void theManagersOwnServicesAreGuarded() throws Exception {

        for (var example : CallExamples.of(cluster, "blog")) {
            boolean refused = example.namesStack() || example.role() != Role.VIEW;
            if (refused && !DaemonGrpc.SERVICE_NAME.equals(example.method().getServiceName())) {
                assertThat(call(cluster.manager().services(), Role.VIEW, example)
                                .getDescription())
                        .as(example.method().getFullMethodName())
                        .startsWith("Permission denied: cert:ci has role view for stacks shop*, ");
            }
        }
    }

    @Test
    void aCallWithoutARuleIsRefusedEvenForAnAdmin() throws Exception {
        var example = new CallExamples.Example<>(
                RaftGrpc.getCallMethod(), Role.ADMIN, RaftRequest.getDefaultInstance(), false);
        var status = call(List.of(accepting(RaftGrpc.getServiceDescriptor())), Role.ADMIN, example);
        assertThat(status.getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(status.getDescription()).endsWith("Raft/Call has no authorization rule");
    }

    @Test
    void aScopedRoleListsOnlyTheProblemsOfItsStacks(@TempDir Path images) throws Exception {
        try (var pending = new TwoStacks(images)) {
            var grant = new Grant(Role.VIEW, List.of("shop*"), List.of());
            pending.start();
            pending.admit(grant);
            pending.skipTime(Duration.ofMinutes(6));
            Await.until(
                    "both services are down",
                    Duration.ofSeconds(30),
                    () -> pending.manager().metrics().problems().get().active().stream()
                            .map(Problem::subject)
                            .toList()
                            .containsAll(List.of("shop_x", "blog_x")));

            var caller = new Caller.Client(pending.client(), "ci", "192.0.2.7", grant);
            try (var server = new ClientServer(pending.manager().services(), caller)) {
                var reply = WebhooksGrpc.newBlockingStub(server.channel())
                        .listProblems(ListProblemsRequest.getDefaultInstance());
                assertThat(reply.toString()).contains("shop_x").doesNotContain("blog");
            }
        }
    }

    /** Returns the guarded service with handlers that accept everything. */
    private BindableService accepting(ServiceDescriptor service) {
        var definition = ServerServiceDefinition.builder(service);
        service.getMethods().forEach(method -> accept(definition, method));
        return CallAuthorizer.guard(definition::build, cluster.manager()::state);
    }

    private static <Q, R> void accept(ServerServiceDefinition.Builder definition, MethodDescriptor<Q, R> method) {
        definition.addMethod(method, (call, _) -> {
            call.request(2);
            return new ServerCall.Listener<>() {
                @Override
                public void onHalfClose() {
                    call.close(ACCEPTED, new Metadata());
                }
            };
        });
    }

    private <Q, R> Status call(List<BindableService> services, Role role, CallExamples.Example<Q, R> example)
            throws Exception {
        var grant = role == Role.ADMIN ? Grant.ADMIN : new Grant(role, List.of("shop*"), List.of());
        try (var server = new ClientServer(services, new Caller.Client(cluster.client(), "ci", "192.0.2.7", grant))) {
            var outcome = new CompletableFuture<Status>();
            var call = server.channel().newCall(example.method(), CallOptions.DEFAULT);
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            outcome.complete(status);
                        }
                    },
                    new Metadata());
            call.request(1);
            call.sendMessage(example.request());
            call.halfClose();
            return outcome.get(30, TimeUnit.SECONDS);
        }
    }
}
