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
import io.stackctl.wire.retry.Deadline;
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
        return new ClientStream((ServerCallStreamObserver<ExecOutput>) client, name(Caller.current()));
    }

    private static String name(Caller caller) {
        return switch (caller) {
            case Caller.Client client -> client.name();
            case Caller.Member _, Caller.Local _, Caller.Anonymous _ ->
                Principal.current().name();
        };
    }

    private final class ClientStream implements StreamObserver<ExecInput> {
        private final String id = ids.next();
        private final String callerName;
        private final Principal principal = Principal.current();
        private final CommandRelay relay;
        private boolean started;

        ClientStream(ServerCallStreamObserver<ExecOutput> client, String callerName) {
            this.callerName = callerName;
            this.relay = new CommandRelay(client, () -> broker.forget(id));
            client.disableAutoRequest();
            client.setOnReadyHandler(relay::onReady);
            client.setOnCancelHandler(this::clientDisconnected);
            client.request(1);
        }

        @Override
        public void onNext(ExecInput input) {
            if (started) {
                relay.input(input);
                return;
            }
            started = true;
            try {
                start(input.getStart());
            } catch (StatusException refused) {
                relay.fail(refused);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                relay.fail(Status.UNAVAILABLE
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
            if (broker.size() >= ExecLimits.MAX_COMMANDS) {
                throw Status.RESOURCE_EXHAUSTED
                        .withDescription("the manager has reached its limit of " + ExecLimits.MAX_COMMANDS
                                + " concurrent commands")
                        .asException();
            }
            var state = publisher.state();
            var node = start.hasWatch()
                    ? new NodeId(start.getWatch())
                    : recordAccess(requireAccess(state, task(state, start)), start)
                            .node()
                            .orElseThrow();
            var session = session(state, node);
            var viewer = Principal.current();
            if (start.hasWatch() && !viewer.grant().isAdmin()) {
                relay.filterOutput(output -> VisibleUsage.of(output, viewer.visibleState(publisher.state())));
            }
            broker.expect(id, node, relay);
            var request = ExecRequest.newBuilder().setId(id).setStart(start);
            if (!session.send(ManagerMessage.newBuilder().setCommand(request).build())) {
                throw notConnected(state, node);
            }
            Thread.ofVirtual().name("command-wait").start(() -> failAfterTimeout(state, node));
        }

        /**
         * Refuses access to a container that the caller may not deploy: a shell in a privileged container that an admin
         * deployed would be root on its node.
         */
        private Task requireAccess(ClusterState state, Task task) throws StatusException {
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
        private Task recordAccess(Task task, ExecStart start) throws InterruptedException {
            if (!start.hasStatPath()) {
                var operation = switch (start.getUseCase()) {
                    case ATTACH, RUN -> "attach";
                    case TAKE, PUT -> "copy";
                    case PORT -> "port-forward";
                    case USE_NOT_SET, STAT_PATH, WATCH, VOLUME -> "exec";
                };
                LOG.info("{}: {} in task {}", callerName, operation, task.id());
                var _ = loop.submit(new RecordTaskAccess(new RequestId(id), task.key(), operation, "by " + callerName));
            }
            return task;
        }

        private void failAfterTimeout(ClusterState state, NodeId node) {
            try {
                TimeUnit.NANOSECONDS.sleep(ExecLimits.NODE_TIMEOUT.toNanos());
                relay.failIfUnattached(notConnected(state, node));
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }

        private void clientDisconnected() {
            relay.fail(
                    Status.CANCELLED.withDescription("the client disconnected").asException());
        }

        @Override
        public void onError(Throwable cause) {
            clientDisconnected();
        }

        @Override
        public void onCompleted() {
            if (started) {
                relay.endInput();
            } else {
                relay.fail(Status.INVALID_ARGUMENT
                        .withDescription("the client did not specify a command")
                        .asException());
            }
        }
    }

    private static Task task(ClusterState state, ExecStart start) throws StatusException {
        String id = start.getTaskId();
        var task = state.tasks()
                .values()
                .filter(candidate -> candidate.id().value().equals(id))
                .findFirst()
                .orElseThrow(() -> Replies.notFound("no such task: " + id));
        // The client of a run may reconnect for the last output of a task that has ended.
        if (task.node().isEmpty() || !(task.phase().started() || start.hasRun())) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("task " + id + " is not running")
                    .asException();
        }
        return task;
    }

    private AgentSession session(ClusterState state, NodeId node) throws StatusException, InterruptedException {
        return awaitSession(state, node).orElseThrow(() -> notConnected(state, node));
    }

    /** Waits for the node's session: a node that is up connects to a new leader within seconds. */
    private Optional<AgentSession> awaitSession(ClusterState state, NodeId node) throws InterruptedException {
        boolean up = state.nodes()
                .get(node)
                .filter(known -> known.status().state() != Node.State.DOWN)
                .isPresent();
        var deadline = Deadline.after(ExecLimits.NODE_TIMEOUT);
        var session = agents.session(node);
        while (up && session.isEmpty() && !deadline.hasExpired()) {
            TimeUnit.NANOSECONDS.sleep(ExecLimits.NODE_POLL_INTERVAL.toNanos());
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
