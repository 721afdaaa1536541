package io.stackctl.cli.client.training;

import static io.stackctl.cli.client.training.SampleMessages.NAME;
import static io.stackctl.cli.client.training.SampleMessages.filled;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.stackctl.cli.client.connection.UnixConnection;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.proto.CommandStartMessage;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusReply;
import io.stackctl.wire.proto.DaemonStatusRequest;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.DescribeStackRequest;
import io.stackctl.wire.proto.DesiredMessage;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.ListNodesReply;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.ListProblemsReply;
import io.stackctl.wire.proto.ListProblemsRequest;
import io.stackctl.wire.proto.ListServicesReply;
import io.stackctl.wire.proto.ListServicesRequest;
import io.stackctl.wire.proto.ListStackLocksReply;
import io.stackctl.wire.proto.ListStackLocksRequest;
import io.stackctl.wire.proto.ListStacksReply;
import io.stackctl.wire.proto.ListStacksRequest;
import io.stackctl.wire.proto.ListTasksReply;
import io.stackctl.wire.proto.ListTasksRequest;
import io.stackctl.wire.proto.LockStacksReply;
import io.stackctl.wire.proto.LockStacksRequest;
import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.LogsRequest;
import io.stackctl.wire.proto.NodeMessage;
import io.stackctl.wire.proto.NodeStateMessage;
import io.stackctl.wire.proto.NodeStatusMessage;
import io.stackctl.wire.proto.PhaseMessage;
import io.stackctl.wire.proto.PlanMessage;
import io.stackctl.wire.proto.RemoveStacksReply;
import io.stackctl.wire.proto.RemoveStacksRequest;
import io.stackctl.wire.proto.ServiceSpecMessage;
import io.stackctl.wire.proto.ServiceStateMessage;
import io.stackctl.wire.proto.StackPhaseMessage;
import io.stackctl.wire.proto.StackResultMessage;
import io.stackctl.wire.proto.StackRevisionMessage;
import io.stackctl.wire.proto.StackSpecMessage;
import io.stackctl.wire.proto.StackStatusMessage;
import io.stackctl.wire.proto.WatchStackRequest;
import io.stackctl.wire.proto.WebhooksGrpc;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Answers the calls of the common commands with sample data, so that the CLI loads the classes that it needs for a real cluster. */
final class TrainingDaemon implements AutoCloseable {
    private static final ByteString LINE = ByteString.copyFromUtf8(NAME + "\n");

    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Server server;

    TrainingDaemon(Path socket) throws IOException {
        // gRPC logs a stack trace if a command exits before its response is written.
        UnixConnection.silenceLoggers();
        server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .channelType(NioServerDomainSocketChannel.class)
                .bossEventLoopGroup(threads)
                .workerEventLoopGroup(threads)
                // A Unix socket has no keepalive, and Netty would warn about it.
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .addService(new SampleDaemon())
                .addService(new SampleControl())
                .addService(new SampleCommands())
                .addService(new SampleWebhooks())
                .build()
                .start();
    }

    @Override
    public void close() {
        server.shutdownNow();
        var _ = threads.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    private static <T> void respond(StreamObserver<T> to, T reply) {
        to.onNext(reply);
        to.onCompleted();
    }

    private static final class SampleDaemon extends DaemonGrpc.DaemonImplBase {
        @Override
        public void status(DaemonStatusRequest request, StreamObserver<DaemonStatusReply> to) {
            var status = DaemonStatusReply.newBuilder()
                    .setState("active")
                    .setManager(true)
                    .setNodeId(NAME)
                    .setClusterId(NAME)
                    .setReadsFormat(ReaderFormat.NEWEST);
            respond(to, status.build());
        }
    }

    /** Every command prints a line and succeeds. */
    private static final class SampleCommands extends CommandsGrpc.CommandsImplBase {
        @Override
        public StreamObserver<ExecInput> exec(StreamObserver<ExecOutput> to) {
            return new StreamObserver<>() {
                @Override
                public void onNext(ExecInput input) {
                    if (input.hasStart()) {
                        to.onNext(ExecOutput.newBuilder().setOutput(LINE).build());
                        respond(to, ExecOutput.newBuilder().setExitCode(0).build());
                    }
                }

                @Override
                public void onError(Throwable failure) {
                    // The CLI has ended the call.
                }

                @Override
                public void onCompleted() {
                    // The response is complete already.
                }
            };
        }
    }

    private static final class SampleWebhooks extends WebhooksGrpc.WebhooksImplBase {
        @Override
        public void listProblems(ListProblemsRequest request, StreamObserver<ListProblemsReply> to) {
            respond(to, ListProblemsReply.getDefaultInstance());
        }
    }

    /** Lists the services of the last deploy, with one running task each. */
    private static final class SampleControl extends ControlGrpc.ControlImplBase {
        private final NodeMessage node = filled(NodeMessage.newBuilder())
                .setStatus(NodeStatusMessage.newBuilder().setState(NodeStateMessage.NODE_STATE_READY))
                .build();
        private volatile List<ServiceSpecMessage> specs = List.of();

        @Override
        public void lockStacks(LockStacksRequest request, StreamObserver<LockStacksReply> to) {
            to.onNext(LockStacksReply.newBuilder().setHeld(true).build());
        }

        @Override
        public void listStackLocks(ListStackLocksRequest request, StreamObserver<ListStackLocksReply> to) {
            respond(
                    to,
                    ListStackLocksReply.newBuilder()
                            .setCommandStart(CommandStartMessage.getDefaultInstance())
                            .build());
        }

        @Override
        public void planStack(DeployRequest request, StreamObserver<PlanMessage> to) {
            respond(to, PlanMessage.newBuilder().setStack(NAME).setId(NAME).build());
        }

        @Override
        public void deploy(DeployRequest request, StreamObserver<DeployReply> to) {
            specs = request.getStack().getServicesList();
            respond(to, filled(DeployReply.newBuilder()).setChanged(true).build());
        }

        @Override
        public void listStacks(ListStacksRequest request, StreamObserver<ListStacksReply> to) {
            var reply = ListStacksReply.newBuilder();
            if (!specs.isEmpty()) {
                filled(reply.addStacksBuilder())
                        .getStackBuilder()
                        .addRevisions(filled(StackRevisionMessage.newBuilder())
                                .setResult(StackResultMessage.STACK_RESULT_SETTLED));
            }
            respond(to, reply.build());
        }

        @Override
        public void listServices(ListServicesRequest request, StreamObserver<ListServicesReply> to) {
            respond(
                    to,
                    ListServicesReply.newBuilder()
                            .addAllServices(services())
                            .addNodes(node)
                            .build());
        }

        @Override
        public void listTasks(ListTasksRequest request, StreamObserver<ListTasksReply> to) {
            var reply = ListTasksReply.newBuilder().addAllServices(services()).addNodes(node);
            for (var spec : specs) {
                reply.addSpecsBuilder()
                        .setServiceId(spec.getName())
                        .setVersion(1)
                        .setSpec(spec);
            }
            respond(to, reply.build());
        }

        @Override
        public void listNodes(ListNodesRequest request, StreamObserver<ListNodesReply> to) {
            var reply = ListNodesReply.newBuilder();
            filled(reply.addNodesBuilder());
            respond(to, reply.build());
        }

        @Override
        public void watchStack(WatchStackRequest request, StreamObserver<StackStatusMessage> to) {
            to.onNext(status());
        }

        @Override
        public void logs(LogsRequest request, StreamObserver<LogLine> to) {
            respond(
                    to,
                    filled(LogLine.newBuilder())
                            .clearWarning()
                            .clearAttributes()
                            .setServiceId(specs.getFirst().getName())
                            .setText(LINE)
                            .build());
        }

        @Override
        public void describeStack(DescribeStackRequest request, StreamObserver<StackSpecMessage> to) {
            respond(
                    to,
                    StackSpecMessage.newBuilder()
                            .setName(NAME)
                            .addAllServices(specs)
                            .build());
        }

        @Override
        public void removeStacks(RemoveStacksRequest request, StreamObserver<RemoveStacksReply> to) {
            specs = List.of();
            respond(to, filled(RemoveStacksReply.newBuilder()).build());
        }

        private StackStatusMessage status() {
            return filled(StackStatusMessage.newBuilder())
                    .setPhase(
                            specs.isEmpty()
                                    ? StackPhaseMessage.STACK_PHASE_ABSENT
                                    : StackPhaseMessage.STACK_PHASE_SETTLED)
                    .addAllServices(services())
                    .addNodes(node)
                    .build();
        }

        private List<ServiceStateMessage> services() {
            return specs.stream().map(SampleControl::service).toList();
        }

        private static ServiceStateMessage service(ServiceSpecMessage spec) {
            var state = ServiceStateMessage.newBuilder().setSpec(spec).setStackName(NAME);
            filled(state.getServiceBuilder())
                    .setId(spec.getName())
                    .setName(spec.getName())
                    .setStack(NAME);
            var task = filled(state.addTasksBuilder()).setNode(NAME).setDesired(DesiredMessage.DESIRED_RUNNING);
            task.getKeyBuilder().setService(spec.getName());
            task.getStatusBuilder().setPhase(PhaseMessage.PHASE_RUNNING);
            filled(task.getServingBuilder().getInBuilder());
            return state.build();
        }
    }
}
