package io.stackctl.node.control.exec;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.PolicyRefusals;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.RecordTaskAccess;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.control.session.AgentService;
import io.stackctl.node.control.session.AgentSession;
import io.stackctl.node.control.session.CommandBroker;
import io.stackctl.node.control.session.CommandRelay;
import io.stackctl.node.trust.AuditLog;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.trust.Principal;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.ExecRequest;
import io.stackctl.wire.proto.ExecStart;
import io.stackctl.wire.proto.ManagerMessage;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards a client's exec, attach, copy or port-forward request to the node that runs the task's container. */
public final class CommandService extends CommandsGrpc.CommandsImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(CommandService.class);

    private final Publisher publisher;
    private final ControlLoop loop;
    private final AgentService agents;
    private final CommandBroker broker;
    private final Ids ids;

    public CommandService(Publisher publisher, ControlLoop loop, AgentService agents, CommandBroker broker, Ids ids) {
        this.publisher = publisher;
        this.loop = loop;
        this.agents = agents;
        this.broker = broker;
        this.ids = ids;
    }

    @Override
    public StreamObserver<ExecInput> exec(StreamObserver<ExecOutput> client) {
        return new Incoming((ServerCallStreamObserver<ExecOutput>) client, name(Caller.current()));
    }

    private static String name(Caller caller) {
        return switch (caller) {
            case Caller.Client client -> client.name();
            case Caller.Member _, Caller.Local _, Caller.Anonymous _ ->
                Principal.current().name();
        };
    }

    private final class Incoming implements StreamObserver<ExecInput> {
        private final String id = ids.next();
        private final String who;
        private final Principal principal = Principal.current();
        private final CommandRelay passage;
        private boolean started;

        Incoming(ServerCallStreamObserver<ExecOutput> client, String who) {
            this.who = who;
            this.passage = new CommandRelay(client, () -> broker.forget(id));
            client.disableAutoRequest();
            client.setOnReadyHandler(passage::more);
            client.setOnCancelHandler(this::gone);
            client.request(1);
        }

        @Override
        public void onNext(ExecInput input) {
            if (started) {
                passage.input(input);
                return;
            }
            started = true;
            try {
                start(input.getStart());
            } catch (StatusException refused) {
                passage.fail(refused);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                passage.fail(Status.UNAVAILABLE
                        .withDescription("the manager is stopping")
                        .asException());
            }
        }

        private void start(ExecStart start) throws StatusException, InterruptedException {
            if (start.hasVolume()) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("volumes are accessed through the Volumes service")
                        .asException();
            }
            if (broker.size() >= ExecLimits.COMMANDS) {
                throw Status.RESOURCE_EXHAUSTED
                        .withDescription(
                                "the manager has reached its limit of " + ExecLimits.COMMANDS + " concurrent commands")
                        .asException();
            }
            var state = publisher.state();
            var node = start.hasWatch()
                    ? new NodeId(start.getWatch())
                    : note(permitted(state, task(state, start.getTaskId())), start)
                            .node()
                            .orElseThrow();
            var session = session(state, node, start);
            var viewer = Principal.current();
            if (start.hasWatch() && !viewer.grant().isAdmin()) {
                passage.filterOutput(output -> VisibleUsage.of(output, viewer.visible(publisher.state())));
            }
            broker.expect(id, node, passage);
            var request = ExecRequest.newBuilder().setId(id).setStart(start);
            if (!session.send(ManagerMessage.newBuilder().setCommand(request).build())) {
                throw notConnected(state, node);
            }
            Thread.ofVirtual().name("command-wait").start(() -> await(state, node));
        }

        /** A shell in a privileged container that an admin deployed would be root on its node. */
        private Task permitted(ClusterState state, Task task) throws StatusException {
            var refusal = PolicyRefusals.ofAccess(principal.grant(), state, state.spec(task.spec()));
            if (refusal.isPresent()) {
                AuditLog.refused(
                        principal.name(),
                        "access task " + task.id(),
                        refusal.get().auditText());
                throw Replies.refused(refusal.get());
            }
            return task;
        }

        /**
         * Records the access, but not the command, which may contain secrets. Does not wait for the write, so that exec
         * also works while the cluster cannot commit.
         */
        private Task note(Task task, ExecStart start) throws InterruptedException {
            if (!start.hasStatPath()) {
                var use = switch (start.getUseCase()) {
                    case ATTACH -> "attach";
                    case TAKE, PUT -> "copy";
                    case PORT -> "port-forward";
                    case USE_NOT_SET, STAT_PATH, WATCH, VOLUME -> "exec";
                };
                LOG.info("{}: {} in task {}", who, use, task.id());
                var _ = loop.submit(new RecordTaskAccess(new RequestId(id), task.key(), use, "by " + who));
            }
            return task;
        }

        private void await(ClusterState state, NodeId node) {
            try {
                TimeUnit.NANOSECONDS.sleep(ExecLimits.NODE_WAIT.toNanos());
                passage.failUnjoined(notConnected(state, node));
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }

        private void gone() {
            passage.fail(
                    Status.CANCELLED.withDescription("the client disconnected").asException());
        }

        @Override
        public void onError(Throwable cause) {
            gone();
        }

        @Override
        public void onCompleted() {
            if (started) {
                passage.endInput();
            } else {
                passage.fail(Status.INVALID_ARGUMENT
                        .withDescription("the client did not specify a command")
                        .asException());
            }
        }
    }

    private static Task task(ClusterState state, String id) throws StatusException {
        var task = state.tasks()
                .values()
                .filter(it -> it.id().value().equals(id))
                .findFirst()
                .orElseThrow(() -> Replies.notFound("no such task: " + id));
        if (task.node().isEmpty() || !task.phase().started()) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("task " + id + " is not running")
                    .asException();
        }
        return task;
    }

    private AgentSession session(ClusterState state, NodeId node, ExecStart start)
            throws StatusException, InterruptedException {
        var session = connected(state, node).orElseThrow(() -> notConnected(state, node));
        boolean command = start.getUseCase() == ExecStart.UseCase.USE_NOT_SET;
        int format = start.hasPort() ? ExecLimits.FORMAT_OF_PORTS : ExecLimits.FORMAT_OF_USES;
        if (!session.takesCommands() || (!command && session.formats() < format)) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("the daemon on node " + hostname(state, node)
                            + " is too old to support this operation remotely; upgrade it")
                    .asException();
        }
        return session;
    }

    /** Waits for the node's session: a node that is up connects to a new leader within seconds. */
    private Optional<AgentSession> connected(ClusterState state, NodeId node) throws InterruptedException {
        boolean up = state.nodes()
                .get(node)
                .filter(known -> known.status().state() != Node.State.DOWN)
                .isPresent();
        long end = System.nanoTime() + ExecLimits.NODE_WAIT.toNanos();
        var session = agents.session(node);
        while (up && session.isEmpty() && System.nanoTime() - end < 0) {
            TimeUnit.NANOSECONDS.sleep(ExecLimits.NODE_POLL.toNanos());
            session = agents.session(node);
        }
        return session;
    }

    private static StatusException notConnected(ClusterState state, NodeId node) {
        return Status.UNAVAILABLE
                .withDescription("node " + hostname(state, node) + " is not available")
                .asException();
    }

    private static String hostname(ClusterState state, NodeId id) {
        return state.nodes().get(id).map(node -> node.description().hostname()).orElse(id.value());
    }
}
