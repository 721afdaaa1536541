package io.stackctl.node.control.session;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.control.leader.LeaderAddress;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Message;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.probe.ConnectivityCheck;
import io.stackctl.node.control.probe.HostSurvey;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.trust.ClockSkew;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.Removal;
import io.stackctl.wire.ConditionReport;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.StatusCodec;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.Described;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.HostQuery;
import io.stackctl.wire.proto.LogChunk;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.NodeClockMessage;
import io.stackctl.wire.proto.NodeDescriptionMessage;
import io.stackctl.wire.proto.ProbeNodesReply;
import io.stackctl.wire.proto.ProbeOwnPathsRequest;
import io.stackctl.wire.proto.ProbeRequest;
import io.stackctl.wire.proto.PublishLogsReply;
import io.stackctl.wire.proto.Reports;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC endpoint for agents. Every node has one session, including this manager's own node. */
public final class AgentService extends AgentsGrpc.AgentsImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(AgentService.class);

    private final Publisher publisher;
    private final ControlLoop loop;
    private final LogBroker logs;
    private final CommandBroker commands;
    private final LeaderAddress leader;
    private final Peers peers;
    private final NodeProber prober;
    private final ConcurrentMap<NodeId, AgentSession> sessions = new ConcurrentHashMap<>();
    private final ConcurrentMap<NodeId, NodeClockMessage> clocks = new ConcurrentHashMap<>();
    private final AssignmentSlots slots = AssignmentSlots.forThisHost();
    private final AtomicLong numbers = new AtomicLong();
    private final DuplicateNodes duplicates = new DuplicateNodes(System::nanoTime);
    private final ConnectivityCheck survey = new ConnectivityCheck(this::probe, new RandomIds());
    private final HostSurvey hosts = new HostSurvey(this::sendHostQuery);

    public AgentService(
            Publisher publisher,
            ControlLoop loop,
            LogBroker logs,
            CommandBroker commands,
            LeaderAddress leader,
            Peers peers) {
        this.peers = peers;
        this.leader = leader;
        this.publisher = publisher;
        this.loop = loop;
        this.logs = logs;
        this.commands = commands;
        this.prober = new NodeProber(publisher, loop, sessions::containsKey);
    }

    @Override
    public StreamObserver<AgentMessage> session(StreamObserver<ManagerMessage> responses) {
        return new Incoming(new Outbox<>((ServerCallStreamObserver<ManagerMessage>) responses), Caller.current());
    }

    @Override
    public StreamObserver<LogChunk> publishLogs(StreamObserver<PublishLogsReply> responses) {
        return logs.publish(responses, Caller.current());
    }

    @Override
    public StreamObserver<ExecOutput> publishCommand(StreamObserver<ExecInput> responses) {
        return commands.publish((ServerCallStreamObserver<ExecInput>) responses, Caller.current());
    }

    @Override
    public void probeOwnWays(ProbeOwnPathsRequest request, StreamObserver<ProbeNodesReply> results) {
        var caller = Caller.current();
        Replies.respond(results, () -> {
            var node = new NodeId(request.getNodeId());
            Caller.requireNode(caller, node);
            if (!loop.leading()) {
                throw Replies.notTheLeader(leader.elsewhere());
            }
            return survey.run(publisher.state(), Optional.of(node));
        });
    }

    /** Returns the clock reading of each connected node from the start of its session. */
    public List<NodeClockMessage> clocks() {
        clocks.keySet().retainAll(sessions.keySet());
        return List.copyOf(clocks.values());
    }

    /** The connectivity check between nodes. */
    public ConnectivityCheck survey() {
        return survey;
    }

    private boolean probe(NodeId node, ProbeRequest request) throws InterruptedException {
        var there = session(node);
        return there.isPresent()
                && there.get()
                        .send(ManagerMessage.newBuilder().setProbe(request).build());
    }

    /** The host checks on nodes. */
    public HostSurvey hosts() {
        return hosts;
    }

    private boolean sendHostQuery(NodeId node, HostQuery query) throws InterruptedException {
        var there = session(node).filter(AgentSession::acceptsHostQueries);
        return there.isPresent()
                && there.get()
                        .send(ManagerMessage.newBuilder().setHostQuery(query).build());
    }

    /** Returns a node's session, for sending it requests. */
    public Optional<AgentSession> session(NodeId node) {
        return Optional.ofNullable(sessions.get(node));
    }

    /** Receives one agent's messages in order. gRPC calls one method at a time. */
    private final class Incoming implements StreamObserver<AgentMessage> {
        private final Outbox<ManagerMessage> outbox;
        private final Caller caller;
        private final Heartbeats heartbeats;
        private volatile Optional<AgentSession> session = Optional.empty();
        private volatile Optional<Duration> goodbye = Optional.empty();

        Incoming(Outbox<ManagerMessage> outbox, Caller caller) {
            this.outbox = outbox;
            this.heartbeats = new Heartbeats(peers::confirmLead, outbox);
            this.caller = caller;
        }

        @Override
        public void onNext(AgentMessage message) {
            session.ifPresent(AgentSession::messageArrived);
            try {
                take(message);
            } catch (StatusException e) {
                outbox.fail(e);
            } catch (DecodeException e) {
                outbox.fail(
                        Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asException());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                outbox.fail(Status.UNAVAILABLE
                        .withDescription("the manager is stopping")
                        .asException());
            } finally {
                session.ifPresent(AgentSession::messageHandled);
            }
        }

        private void take(AgentMessage message) throws StatusException, DecodeException, InterruptedException {
            switch (message.getKindCase()) {
                case HELLO -> hello(message.getHello());
                case REPORTS -> reports(open(), message.getReports());
                case APPLIED -> open().applied(new Revision(message.getApplied().getRevision()));
                case DESCRIBED -> described(open().node(), message.getDescribed());
                case CERTIFIED ->
                    loop.post(new Message.Certified(
                            open().node(), message.getCertified().getRoot()));
                case PROBED -> survey.take(message.getProbed(), open().node());
                case HOST_REPORT -> hosts.take(message.getHostReport(), open().node());
                case GOODBYE ->
                    goodbye =
                            Optional.of(Duration.ofSeconds(message.getGoodbye().getBackWithinSeconds()));
                case HEARTBEAT -> heartbeat(open(), message.getHeartbeat().getNumber());
                case KIND_NOT_SET ->
                    throw Status.INVALID_ARGUMENT
                            .withDescription("the agent sent a message type that this manager does not support")
                            .asException();
            }
        }

        /**
         * The session has already recorded the heartbeat, so the time from which the leader counts the node's lease is
         * never earlier than a confirmed heartbeat.
         */
        private void heartbeat(AgentSession open, long number) {
            if (number > 0 && sessions.get(open.node()) == open) {
                heartbeats.take(number);
            }
        }

        private AgentSession open() throws StatusException {
            return session.orElseThrow(() -> Status.FAILED_PRECONDITION
                    .withDescription("a session must start with Hello")
                    .asException());
        }

        private void hello(Hello hello) throws StatusException, DecodeException, InterruptedException {
            var node = new NodeId(hello.getNodeId());
            Caller.requireNode(caller, node);
            if (!loop.leading()) {
                throw Replies.notTheLeader(leader.elsewhere());
            }
            var known = publisher.state().nodes().get(node);
            if (known.isEmpty()) {
                throw Removal.refusal(node, publisher.state());
            }
            var holder = session(node).flatMap(AgentSession::holder);
            if (holder.isPresent()) {
                duplicates.admit(node, Caller.host(caller), holder.get());
            }
            var description = description(hello.getDescription());
            var local = caller instanceof Caller.Local;
            var peer = new AgentSession.Peer(
                    node,
                    !local,
                    Caller.host(caller),
                    hello.getTakesPieces(),
                    hello.getTakesCommands(),
                    hello.getAcceptsHostQueries(),
                    description.formats());
            var opened =
                    new AgentSession(peer, numbers.incrementAndGet(), publisher, loop, slots, outbox, peers::votesAs);
            session = Optional.of(opened);
            Optional.ofNullable(sessions.put(node, opened)).ifPresent(AgentSession::end);
            var address = address(hello.getAddress(), known.get().status().address());
            warnOfClock(node, hello.getSentAt());
            loop.post(new Message.Joined(node, opened.number(), description, address));
            Thread.ofVirtual().name("session-" + node).start(() -> {
                opened.run();
                over();
            });
        }

        /**
         * The leader's own agent connects locally, so its source address is unknown. If it names no host, it keeps its
         * previous address.
         */
        private String address(String message, String before) throws StatusException {
            boolean seen = !Caller.host(caller).isEmpty()
                    || PeerAddress.parse(message)
                            .map(address -> !address.host().isEmpty())
                            .orElse(false);
            return message.isEmpty() || !seen ? before : CertificateService.address(message, Caller.host(caller));
        }

        /** The description is stored in the cluster state as is, so an oversized description ends the session. */
        private static Node.Description description(NodeDescriptionMessage reported)
                throws StatusException, DecodeException {
            if (reported.getSerializedSize() > NodeLimits.DESCRIPTION_BYTES) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("the node's description is " + reported.getSerializedSize()
                                + " bytes, but the limit is " + NodeLimits.DESCRIPTION_BYTES
                                + " bytes: its Docker Engine may have too many labels, or labels that are too long")
                        .asException();
            }
            return NodeCodec.fromMessage(reported);
        }

        private void described(NodeId node, Described reported)
                throws StatusException, DecodeException, InterruptedException {
            loop.post(new Message.Described(node, description(reported.getDescription())));
            if (reported.hasConditions()) {
                loop.post(new Message.Checked(node, ConditionReport.fromMessage(reported.getConditions())));
            }
        }

        private void warnOfClock(NodeId node, long sentAt) {
            if (sentAt > 0) {
                var here = Instant.now();
                clocks.put(
                        node,
                        NodeClockMessage.newBuilder()
                                .setNodeId(node.value())
                                .setManager(Nanos.of(here))
                                .setNode(sentAt)
                                .build());
                new ClockSkew(here, Instant.EPOCH.plusNanos(sentAt), Duration.ZERO)
                        .warning()
                        .ifPresent(_ -> LOG.warn(
                                "clock skew: the time on node {} is {}, but the time on this manager is {}",
                                node,
                                Instant.EPOCH.plusNanos(sentAt).truncatedTo(ChronoUnit.SECONDS),
                                here.truncatedTo(ChronoUnit.SECONDS)));
            }
        }

        private void reports(AgentSession open, Reports reports) throws DecodeException, InterruptedException {
            var statuses = new TreeMap<TaskKey, io.stackctl.cluster.Status>();
            for (var report : reports.getReportsList()) {
                var key = new TaskKey(new ServiceId(report.getServiceId()), new TaskId(report.getTaskId()));
                statuses.put(key, StatusCodec.fromMessage(report.getStatus()));
            }
            long number = reports.getSequence();
            loop.post(
                    new Message.Reported(open.node(), statuses, () -> Thread.startVirtualThread(() -> accept(number))));
        }

        private void accept(long number) {
            try {
                if (session.isPresent()) {
                    session.get().accept(number);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void onError(Throwable cause) {
            over();
        }

        @Override
        public void onCompleted() {
            over();
        }

        private void over() {
            session.ifPresent(ended -> {
                // The end of the session tells the node that its goodbye was received, so notify the control loop
                // first.
                if (sessions.remove(ended.node(), ended)) {
                    part(ended);
                }
                ended.end();
            });
            outbox.complete();
        }

        private void part(AgentSession ended) {
            try {
                loop.post(new Message.SessionEnded(ended.node(), ended.number(), goodbye, ended.silence()));
                // Probe even after a goodbye: the whole host may be shutting down.
                boolean leaves = goodbye.map(Duration::isZero).orElse(false);
                if (caller instanceof Caller.Member && !leaves) {
                    prober.probe(ended.node());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Starts probing nodes that do not connect after this manager becomes the leader. */
    public void start() {
        prober.start();
    }

    /** Ends all sessions. Agents reconnect to the current leader. */
    public void close() {
        prober.close();
        sessions.values().forEach(AgentSession::end);
    }
}
