package io.stackctl.cli;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Hazard;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.HazardCodec;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.ServiceCodec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.StackCodec;
import io.stackctl.wire.TaskCodec;
import io.stackctl.wire.proto.BackupPart;
import io.stackctl.wire.proto.BackupRequest;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.ContentSummaryMessage;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.CreateContentReply;
import io.stackctl.wire.proto.CreateContentRequest;
import io.stackctl.wire.proto.CreateServiceRequest;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.DescribeStackRequest;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.ListContentsReply;
import io.stackctl.wire.proto.ListContentsRequest;
import io.stackctl.wire.proto.ListNetworksReply;
import io.stackctl.wire.proto.ListNetworksRequest;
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
import io.stackctl.wire.proto.LockHolderMessage;
import io.stackctl.wire.proto.LockStacksReply;
import io.stackctl.wire.proto.LockStacksRequest;
import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.LogsRequest;
import io.stackctl.wire.proto.NetworkSummaryMessage;
import io.stackctl.wire.proto.PlanMessage;
import io.stackctl.wire.proto.Problem;
import io.stackctl.wire.proto.ProblemKind;
import io.stackctl.wire.proto.RemoveContentsReply;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemoveNodeReply;
import io.stackctl.wire.proto.RemoveNodeRequest;
import io.stackctl.wire.proto.RemoveStacksReply;
import io.stackctl.wire.proto.RemoveStacksRequest;
import io.stackctl.wire.proto.RemovedContentMessage;
import io.stackctl.wire.proto.RollbackStackRequest;
import io.stackctl.wire.proto.ServiceReply;
import io.stackctl.wire.proto.ServiceStateMessage;
import io.stackctl.wire.proto.StackPhaseMessage;
import io.stackctl.wire.proto.StackSpecMessage;
import io.stackctl.wire.proto.StackStatusMessage;
import io.stackctl.wire.proto.StackSummaryMessage;
import io.stackctl.wire.proto.UpdateNodeReply;
import io.stackctl.wire.proto.UpdateNodeRequest;
import io.stackctl.wire.proto.UpdateServiceRequest;
import io.stackctl.wire.proto.WatchEventsRequest;
import io.stackctl.wire.proto.WatchStackRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A fake manager that serves test-supplied responses over an in-process channel. */
public final class FakeCluster implements AutoCloseable {
    /** Errors that Deploy calls return, in order, before one succeeds. */
    public final List<Status> deployFailures = new CopyOnWriteArrayList<>();

    /** The plan IDs for which a deploy is refused. */
    final List<String> stalePlans = new CopyOnWriteArrayList<>();

    volatile Optional<Status> planFailure = Optional.empty();

    /** Errors that UpdateNode calls return, in order, before one succeeds. */
    final List<StatusException> nodeUpdateFailures = new CopyOnWriteArrayList<>();

    public final List<DeployRequest> deploys = new CopyOnWriteArrayList<>();
    final List<CreateContentRequest> created = new CopyOnWriteArrayList<>();
    public final List<StackStatus> states = new CopyOnWriteArrayList<>();
    public final List<ServiceState> services = new CopyOnWriteArrayList<>();

    /** Whether clients check their requests against the managers' log format, as on a real connection. */
    volatile boolean guarded;

    /** Simulates another client that removes each service as soon as it is created. */
    volatile boolean losesServices;

    final List<UpdateServiceRequest> updates = new CopyOnWriteArrayList<>();
    final List<String> removedServices = new CopyOnWriteArrayList<>();

    /** The event watch requests received. The first one fails as if its manager were lost. */
    final List<WatchEventsRequest> eventsRequested = new CopyOnWriteArrayList<>();

    final List<ContentSummaryMessage> contents = new CopyOnWriteArrayList<>();
    public final List<LogLine> lines = new CopyOnWriteArrayList<>();
    final List<LogsRequest> logsRequested = new CopyOnWriteArrayList<>();
    final List<String> stacks = new CopyOnWriteArrayList<>(List.of("demo"));
    public volatile DeployReply deployed = DeployReply.newBuilder()
            .setRevision(100)
            .setStackRevision(43)
            .setChanged(true)
            .build();
    final List<RollbackStackRequest> rollbacks = new CopyOnWriteArrayList<>();
    public final List<StackRevision> revisions = new CopyOnWriteArrayList<>();
    volatile PlanMessage plan = PlanMessage.getDefaultInstance();
    public volatile List<String> unplaceable = List.of();
    final List<LockStacksRequest> locks = new CopyOnWriteArrayList<>();
    /** The lock holders reported, in order, before the lock is granted. */
    final List<LockHolderMessage> holders = new CopyOnWriteArrayList<>();

    /** The lock tokens sent with write requests. */
    public final List<String> tokens = new CopyOnWriteArrayList<>();

    /** Whether the last holder keeps the lock forever. */
    volatile boolean held;

    /** The number of Exec calls, all of which fail. */
    final AtomicInteger execCalls = new AtomicInteger();

    volatile boolean execHangs;

    public volatile List<Node> nodes = List.of(Samples.NODE_B, Samples.NODE_A);

    final FakeDisaster disaster = new FakeDisaster();
    final FakeDaemon daemon = new FakeDaemon(disaster);
    final FakeBackups backups = new FakeBackups();

    final FakeOperations operations = new FakeOperations(services);
    private final String name = UUID.randomUUID().toString();
    private final Server server;

    /** Each of the {@code replacements} is served instead of the fake of the same service. */
    public FakeCluster(BindableService... replacements) {
        try {
            server = InProcessServerBuilder.forName(name)
                    .addService(new Control())
                    .addService(daemon)
                    .addService(new FakeEvents(eventsRequested))
                    .addService(new Exec())
                    .addService(operations)
                    .addService(backups)
                    .addService(backups.volumes)
                    .addServices(Stream.of(replacements)
                            .map(BindableService::bindService)
                            .toList())
                    .build()
                    .start();
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    public ManagedChannel channel() {
        return InProcessChannelBuilder.forName(name).build();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    static <T> void respond(StreamObserver<T> to, T message) {
        to.onNext(message);
        to.onCompleted();
    }

    private static ServiceStateMessage message(ServiceState service) {
        var message = ServiceStateMessage.newBuilder()
                .setService(ServiceCodec.toMessage(service.service()))
                .setSpec(SpecCodec.toMessage(service.spec()));
        service.tasks().forEach(task -> message.addTasks(TaskCodec.toMessage(task)));
        service.stackName().ifPresent(message::setStackName);
        service.previousSpec().map(SpecCodec::toMessage).ifPresent(message::setPreviousSpec);
        return message.build();
    }

    private static StackStatusMessage message(StackStatus status) {
        var message = StackStatusMessage.newBuilder()
                .setRevision(status.revision().value())
                .setName(status.name())
                .setPhase(StackPhaseMessage.valueOf(
                        "STACK_PHASE_" + status.phase().name()))
                .setStackRevision(status.stackRevision())
                .setAt(status.at().toEpochMilli() * 1_000_000);
        status.rollbackReason().ifPresent(message::setWhyBack);
        status.rollback()
                .ifPresent(rollback -> message.setOrigin(StackCodec.originToMessage(rollback, message.getWhyBack())));
        status.services().forEach(service -> message.addServices(message(service)));
        status.nodes().forEach(node -> message.addNodes(NodeCodec.toMessage(node)));
        return message.build();
    }

    private List<ServiceState> inStack(String stack) {
        return services.stream()
                .filter(service ->
                        stack.isEmpty() || service.stackName().orElse("").equals(stack))
                .toList();
    }

    private final class Exec extends CommandsGrpc.CommandsImplBase {
        @Override
        public StreamObserver<ExecInput> exec(StreamObserver<ExecOutput> to) {
            execCalls.incrementAndGet();
            return super.exec(
                    execHangs
                            ? new StreamObserver<>() {
                                @Override
                                public void onNext(ExecOutput output) {}

                                @Override
                                public void onError(Throwable failure) {}

                                @Override
                                public void onCompleted() {}
                            }
                            : to);
        }
    }

    private final class Control extends ControlGrpc.ControlImplBase {
        @Override
        public void backup(BackupRequest request, StreamObserver<BackupPart> to) {
            disaster.backup(request, to);
        }

        @Override
        public void lockStacks(LockStacksRequest request, StreamObserver<LockStacksReply> observer) {
            locks.add(request);
            holders.forEach(holder -> observer.onNext(
                    LockStacksReply.newBuilder().setWaitsFor(holder).build()));
            if (!held) {
                observer.onNext(LockStacksReply.newBuilder().setHeld(true).build());
            }
        }

        private List<Hazard> unaccepted(DeployRequest request) {
            return new Consent(request.getAcceptList(), "").unaccepted(HazardCodec.fromMessages(plan.getHazardsList()));
        }

        @Override
        public void deploy(DeployRequest request, StreamObserver<DeployReply> to) {
            deploys.add(request);
            tokens.add(request.getLockToken());
            if (!deployFailures.isEmpty()) {
                to.onError(deployFailures.removeFirst().asException());
            } else if (!unaccepted(request).isEmpty()) {
                var trailers = new Metadata();
                trailers.put(
                        ProblemTrailer.KEY,
                        Problem.newBuilder()
                                .setKind(ProblemKind.PROBLEM_KIND_HAZARD)
                                .addAllHazards(HazardCodec.toMessages(unaccepted(request)))
                                .build());
                to.onError(Status.FAILED_PRECONDITION.withDescription("refused").asException(trailers));
            } else if (stalePlans.contains(request.getPlanId())) {
                var trailers = new Metadata();
                trailers.put(
                        ProblemTrailer.KEY,
                        Problem.newBuilder()
                                .setKind(ProblemKind.PROBLEM_KIND_STALE_PLAN)
                                .build());
                to.onError(Status.ABORTED.withDescription("the plan is stale").asException(trailers));
            } else if (!unplaceable.isEmpty()) {
                var trailers = new Metadata();
                trailers.put(
                        ProblemTrailer.KEY,
                        Problem.newBuilder()
                                .setKind(ProblemKind.PROBLEM_KIND_CANNOT_BE_PLACED)
                                .addAllDetails(unplaceable)
                                .build());
                to.onError(Status.FAILED_PRECONDITION
                        .withDescription("no node in the cluster can run service \"demo_web\"")
                        .asException(trailers));
            } else {
                respond(to, deployed);
            }
        }

        @Override
        public void describeStack(DescribeStackRequest request, StreamObserver<StackSpecMessage> to) {
            if (deploys.isEmpty()) {
                to.onError(Status.NOT_FOUND.asException());
            } else {
                respond(to, deploys.getLast().getStack());
            }
        }

        @Override
        public void deployCanary(DeployRequest request, StreamObserver<DeployReply> to) {
            deploy(request, to);
        }

        @Override
        public void planStack(DeployRequest request, StreamObserver<PlanMessage> to) {
            deploys.add(request);
            planFailure.ifPresentOrElse(status -> to.onError(status.asException()), () -> respond(to, plan));
        }

        @Override
        public void rollbackStack(RollbackStackRequest request, StreamObserver<DeployReply> to) {
            rollbacks.add(request);
            tokens.add(request.getLockToken());
            respond(to, deployed);
        }

        @Override
        public void removeStacks(RemoveStacksRequest request, StreamObserver<RemoveStacksReply> to) {
            tokens.add(request.getLockToken());
            var reply = RemoveStacksReply.newBuilder().setRevision(100);
            for (String stack : request.getNamesList()) {
                if (!stacks.contains(stack)) {
                    reply.addNotFound(stack);
                    continue;
                }
                for (String kind : List.of("network", "config", "secret", "service")) {
                    reply.addRemovedBuilder().setStack(stack).setKind(kind).setName(stack + "_" + kind);
                }
            }
            respond(to, reply.build());
        }

        @Override
        public void watchStack(WatchStackRequest request, StreamObserver<StackStatusMessage> to) {
            if (states.isEmpty() && !stacks.contains(request.getName())) {
                to.onNext(message(Samples.status(104, StackPhase.ABSENT)));
            }
            states.forEach(state -> to.onNext(message(state)));
        }

        @Override
        public void listStacks(ListStacksRequest request, StreamObserver<ListStacksReply> to) {
            var reply = ListStacksReply.newBuilder();
            for (String stack : stacks) {
                reply.addStacks(StackSummaryMessage.newBuilder()
                        .setStack(StackCodec.toMessage(new Stack(new StackId("id-" + stack), stack, revisions, false)))
                        .setServices(inStack(stack).size()));
            }
            respond(to, reply.build());
        }

        @Override
        public void listServices(ListServicesRequest request, StreamObserver<ListServicesReply> to) {
            var reply = ListServicesReply.newBuilder();
            var wanted = new ArrayList<>(request.getNamesOrIdsList());
            inStack(request.getStack()).stream()
                    .filter(service -> wanted.isEmpty() || wanted.contains(service.name()))
                    .forEach(service -> reply.addServices(message(service)));
            wanted.removeIf(each ->
                    inStack("").stream().anyMatch(service -> service.name().equals(each)));
            respond(to, reply.addAllNotFound(wanted).build());
        }

        @Override
        public void createService(CreateServiceRequest request, StreamObserver<ServiceReply> to) {
            respond(to, new FakeServices(losesServices ? new ArrayList<>() : services).create(request));
        }

        @Override
        public void removeServices(RemoveContentsRequest request, StreamObserver<RemoveContentsReply> to) {
            removedServices.addAll(request.getNamesOrIdsList());
            respond(to, RemoveContentsReply.getDefaultInstance());
        }

        @Override
        public void updateService(UpdateServiceRequest request, StreamObserver<ServiceReply> to) {
            updates.add(request);
            respond(to, new FakeServices(services).update(request));
        }

        @Override
        public void listTasks(ListTasksRequest request, StreamObserver<ListTasksReply> to) {
            var reply = ListTasksReply.newBuilder();
            inStack(request.getStack()).forEach(service -> reply.addServices(message(service)));
            nodes.forEach(node -> reply.addNodes(NodeCodec.toMessage(node)));
            respond(to, reply.build());
        }

        @Override
        public void listStackLocks(ListStackLocksRequest request, StreamObserver<ListStackLocksReply> to) {
            to.onNext(ListStackLocksReply.getDefaultInstance());
            to.onCompleted();
        }

        @Override
        public void listNetworks(ListNetworksRequest request, StreamObserver<ListNetworksReply> to) {
            var network = NetworkSummaryMessage.newBuilder()
                    .setId("id-front")
                    .setName("front")
                    .setDriver("overlay");
            respond(to, ListNetworksReply.newBuilder().addNetworks(network).build());
        }

        @Override
        public void removeNode(RemoveNodeRequest request, StreamObserver<RemoveNodeReply> to) {
            respond(to, RemoveNodeReply.newBuilder().setId(request.getNode()).build());
        }

        @Override
        public void updateNode(UpdateNodeRequest request, StreamObserver<UpdateNodeReply> to) {
            if (nodeUpdateFailures.isEmpty()) {
                respond(to, UpdateNodeReply.newBuilder().setChanged(true).build());
            } else {
                to.onError(nodeUpdateFailures.removeFirst());
            }
        }

        @Override
        public void listNodes(ListNodesRequest request, StreamObserver<ListNodesReply> to) {
            respond(
                    to,
                    ListNodesReply.newBuilder()
                            .addAllNodes(
                                    nodes.stream().map(NodeCodec::toMessage).toList())
                            .setSelf("id-node-a")
                            .setLeader("id-node-a")
                            .addNeedingRotation("id-node-b")
                            .build());
        }

        @Override
        public void createSecret(CreateContentRequest request, StreamObserver<CreateContentReply> to) {
            created.add(request);
            respond(to, CreateContentReply.newBuilder().setId("secret-id").build());
        }

        @Override
        public void createConfig(CreateContentRequest request, StreamObserver<CreateContentReply> to) {
            created.add(request);
            respond(to, CreateContentReply.newBuilder().setId("config-id").build());
        }

        @Override
        public void listSecrets(ListContentsRequest request, StreamObserver<ListContentsReply> to) {
            respond(to, listed(request));
        }

        @Override
        public void listConfigs(ListContentsRequest request, StreamObserver<ListContentsReply> to) {
            respond(to, listed(request));
        }

        private ListContentsReply listed(ListContentsRequest request) {
            var reply = ListContentsReply.newBuilder();
            var wanted = new ArrayList<>(request.getNamesOrIdsList());
            for (ContentSummaryMessage content : contents) {
                if (wanted.isEmpty() || wanted.contains(content.getName())) {
                    reply.addContents(content);
                }
            }
            wanted.removeIf(each ->
                    contents.stream().anyMatch(content -> content.getName().equals(each)));
            return reply.addAllNotFound(wanted).build();
        }

        @Override
        public void removeSecrets(RemoveContentsRequest request, StreamObserver<RemoveContentsReply> to) {
            var reply = RemoveContentsReply.newBuilder();
            for (String each : request.getNamesOrIdsList()) {
                var result = RemovedContentMessage.newBuilder().setNameOrId(each);
                if (contents.stream().noneMatch(content -> content.getName().equals(each))) {
                    result.setError("secret not found: " + each);
                }
                reply.addResults(result);
            }
            respond(to, reply.build());
        }

        @Override
        public void logs(LogsRequest request, StreamObserver<LogLine> to) {
            logsRequested.add(request);
            lines.forEach(to::onNext);
            to.onCompleted();
        }
    }

    public static LogLine line(String task, boolean stderr, String text) {
        return LogLine.newBuilder()
                .setTaskId(task)
                .setServiceId("sid-web")
                .setNodeId("id-node-b")
                .setNanos(Samples.START.toEpochMilli() * 1_000_000)
                .setStderr(stderr)
                .setText(ByteString.copyFromUtf8(text))
                .build();
    }
}
