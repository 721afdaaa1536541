package io.stackctl.node.control.api;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.release.RollbackIntent;
import io.stackctl.release.RollbackPurpose;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.wire.proto.AwaitRevisionReply;
import io.stackctl.wire.proto.AwaitRevisionRequest;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.DescribeRevisionRequest;
import io.stackctl.wire.proto.ListNodesReply;
import io.stackctl.wire.proto.ListNodesRequest;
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
import io.stackctl.wire.proto.RollbackStackRequest;
import io.stackctl.wire.proto.StackPhaseMessage;
import io.stackctl.wire.proto.StackSpecMessage;
import io.stackctl.wire.proto.StackStatusMessage;
import io.stackctl.wire.proto.WatchStackRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Serves a simulated cluster to the real CLI. A watch plays the next minutes at once, so no command waits for a timer. */
public final class SimulatedManager extends ControlGrpc.ControlImplBase implements AutoCloseable {
    /** The behavior of a container that is stopped because it fails its health check. */
    public static final String UNHEALTHY = "broken-check";

    private static final Duration WATCHED_TIME = Duration.ofMinutes(12);
    private static final Duration TIME_BEFORE_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration TIME_AFTER_ROLLOUT = Duration.ofMinutes(1);
    private static final Duration STEP = Duration.ofMillis(100);

    private final World world;
    private final Handlers handlers;
    private final String name = UUID.randomUUID().toString();
    private final Server server;
    private List<String> log = List.of();
    private boolean onlyLastStatus;

    public SimulatedManager(World world) throws IOException {
        this.world = world;
        this.handlers = new Handlers(world);
        this.server = InProcessServerBuilder.forName(name)
                .directExecutor()
                .addService(this)
                .build()
                .start();
    }

    public ManagedChannel channel() {
        return InProcessChannelBuilder.forName(name).directExecutor().build();
    }

    /** Sets the log of every task. */
    public void writeLog(String... lines) {
        log = List.of(lines);
    }

    /** A command with a short timeout is certain to read one status, but no more. */
    public void sendOnlyLastStatus() {
        onlyLastStatus = true;
    }

    @Override
    public void lockStacks(LockStacksRequest request, StreamObserver<LockStacksReply> observer) {
        observer.onNext(LockStacksReply.newBuilder().setHeld(true).build());
    }

    @Override
    public void deploy(DeployRequest request, StreamObserver<DeployReply> observer) {
        var deployed = handlers.queryOnce(RequestReader.read(request, world.state))
                .orElseThrow(() -> new AssertionError(handlers.refusal()));
        world.settle(STEP);
        DeployReply reply = DeployReplies.reply(deployed, request.getStack().getName(), world.state);
        Replies.respond(
                observer, () -> atCurrentRevision(DeployReplies.withDowntime(reply, deployed, new PlanRehearsals())));
    }

    /** Unlike a manager, the simulation makes no transaction for a request that changes nothing. */
    private DeployReply atCurrentRevision(DeployReply reply) {
        return reply.toBuilder()
                .setRevision(
                        Math.min(reply.getRevision(), world.state.revision().value()))
                .build();
    }

    @Override
    public void deployCanary(DeployRequest request, StreamObserver<DeployReply> observer) {
        deploy(request, observer);
    }

    @Override
    public void rollbackStack(RollbackStackRequest message, StreamObserver<DeployReply> observer) {
        var request = new StackRequests.Rollback(
                handlers.id(),
                message.getName(),
                new RollbackIntent.BackFrom(message.getSeenRevision(), message.getSeenUnfinished()),
                message.getAuthor(),
                message.getMessage(),
                new RollbackOptions(
                        message.getAllowPending(),
                        message.getKeepSecrets(),
                        message.getAcceptList(),
                        new RollbackPurpose.Latest()));
        var begun = handlers.query(request).orElseThrow(() -> new AssertionError(handlers.refusal()));
        world.settle(STEP);
        Replies.respond(
                observer,
                () -> atCurrentRevision(DeployReplies.ofRollback(begun, request, world.state, new PlanRehearsals())));
    }

    @Override
    public void listStackLocks(ListStackLocksRequest request, StreamObserver<ListStackLocksReply> observer) {
        respond(observer, ListStackLocksReply.getDefaultInstance());
    }

    @Override
    public void watchStack(WatchStackRequest request, StreamObserver<StackStatusMessage> observer) {
        var statuses = new ArrayList<StackStatusMessage>();
        Instant end = world.now.plus(onlyLastStatus ? TIME_BEFORE_TIMEOUT : WATCHED_TIME);
        Revision sent = Revision.ZERO;
        while (world.now.isBefore(end)) {
            if (!world.state.revision().equals(sent)) {
                sent = world.state.revision();
                statuses.add(listings().status(request.getName(), false));
                Instant soon = world.now.plus(TIME_AFTER_ROLLOUT);
                if (statuses.getLast().getPhase() != StackPhaseMessage.STACK_PHASE_ROLLING && soon.isBefore(end)) {
                    end = soon;
                }
            }
            world.runUntil(world.now.plus(STEP));
        }
        if (onlyLastStatus) {
            observer.onNext(statuses.getLast());
            return;
        }
        statuses.forEach(observer::onNext);
        observer.onError(io.grpc.Status.FAILED_PRECONDITION
                .withDescription("the command still waits")
                .asException());
    }

    @Override
    public void awaitRevision(AwaitRevisionRequest request, StreamObserver<AwaitRevisionReply> observer) {
        respond(
                observer,
                AwaitRevisionReply.newBuilder()
                        .setRevision(world.state.revision().value())
                        .build());
    }

    @Override
    public void listStacks(ListStacksRequest request, StreamObserver<ListStacksReply> observer) {
        respond(observer, listings().stacks());
    }

    @Override
    public void listServices(ListServicesRequest request, StreamObserver<ListServicesReply> observer) {
        respond(observer, listings().services(request));
    }

    @Override
    public void listTasks(ListTasksRequest request, StreamObserver<ListTasksReply> observer) {
        respond(observer, listings().tasks(request, world.state));
    }

    @Override
    public void describeRevision(DescribeRevisionRequest request, StreamObserver<StackSpecMessage> observer) {
        Replies.respond(observer, () -> StackDescriptions.reply(world.state, request));
    }

    @Override
    public void listNodes(ListNodesRequest request, StreamObserver<ListNodesReply> observer) {
        respond(observer, listings().nodes("m1", "m1", List.of()));
    }

    @Override
    public void logs(LogsRequest request, StreamObserver<LogLine> observer) {
        log.forEach(line -> observer.onNext(
                LogLine.newBuilder().setText(ByteString.copyFromUtf8(line)).build()));
        observer.onCompleted();
    }

    private Listings listings() {
        ClusterState state = world.state;
        return new Listings(state.with(world.tasks().stream()
                .filter(task -> task.phase().failure())
                .<Change>map(task -> new Change.PutTask(task.reporting(withError(task))))
                .toList()));
    }

    /** A simulated agent reports only the phase, so this adds what a real agent reports with it. */
    private Status withError(Task task) {
        Status status = task.status();
        var spec = world.state.spec(task.spec());
        boolean ran = task.phase() != Phase.REJECTED;
        TaskError error;
        if (status.typedError().isPresent()) {
            error = status.typedError().get();
        } else if (!ran) {
            error = new TaskError.Other("No such image: " + spec.container().image());
        } else if (Images.behavior(spec).equals(UNHEALTHY)) {
            error = new TaskError.StoppedUnhealthy(137, "/bin/sh: curl: not found");
        } else {
            error = new TaskError.Exited(3, "");
        }
        var reported = new Status(
                status.phase(),
                status.at(),
                status.activity(),
                Optional.of(error),
                Optional.empty(),
                ran ? Optional.of("container") : Optional.empty(),
                status.runningSince(),
                status.hostPorts(),
                status.processExited(),
                status.typedWarnings(),
                status.anonymousVolumes());
        return status.failureIgnored() ? reported.withFailureIgnored() : reported;
    }

    private static <T> void respond(StreamObserver<T> observer, T message) {
        observer.onNext(message);
        observer.onCompleted();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
