package io.stackctl.node.control.session;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Feature;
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
import io.stackctl.node.trust.UnknownNodeErrors;
import io.stackctl.wire.ConditionReport;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.StatusCodec;
import io.stackctl.wire.UpgradeContract;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.Described;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.HostQuery;
import io.stackctl.wire.proto.LogChunk;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.NodeDescriptionMessage;
import io.stackctl.wire.proto.ProbeNodesReply;
import io.stackctl.wire.proto.ProbeOwnPathsRequest;
import io.stackctl.wire.proto.ProbeRequest;
import io.stackctl.wire.proto.PublishLogsReply;
import io.stackctl.wire.proto.Reports;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
    private final UpdatePermits permits = UpdatePermits.forThisHost();
    private final AtomicLong sessionNumbers = new AtomicLong();
    private final DuplicateNodes duplicates = new DuplicateNodes(System::nanoTime);
    private final ConnectivityCheck connectivityCheck = new ConnectivityCheck(this::probe, new RandomIds());
    private final HostSurvey hostSurvey = new HostSurvey(this::sendHostQuery);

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
        return new AgentStream(new Outbox<>((ServerCallStreamObserver<ManagerMessage>) responses), Caller.current());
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
            if (!loop.isLeader()) {
                throw Replies.notTheLeader(leader.remoteAddress());
            }
            return connectivityCheck.run(publisher.state(), Optional.of(node));
        });
    }

    /** The connectivity check between nodes. */
    public ConnectivityCheck connectivityCheck() {
        return connectivityCheck;
    }

    private boolean probe(NodeId node, ProbeRequest request) throws InterruptedException {
        var target = session(node);
        return target.isPresent()
                && target.get()
                        .send(ManagerMessage.newBuilder().setProbe(request).build());
    }

    /** The host checks on nodes. */
    public HostSurvey hostSurvey() {
        return hostSurvey;
    }

    private boolean sendHostQuery(NodeId node, HostQuery query) throws InterruptedException {
        var target = session(node);
        return target.isPresent()
                && target.get()
                        .send(ManagerMessage.newBuilder().setHostQuery(query).build());
    }

    /** Returns a node's session, for sending it requests. */
    public Optional<AgentSession> session(NodeId node) {
        return Optional.ofNullable(sessions.get(node));
    }

    /** Receives one agent's messages in order. gRPC calls one method at a time. */
    private final class AgentStream implements StreamObserver<AgentMessage> {
        private final Outbox<ManagerMessage> outbox;
        private final Caller caller;
        private final Heartbeats heartbeats;
        private volatile Optional<AgentSession> session = Optional.empty();
        private volatile Optional<Duration> expectedDowntime = Optional.empty();

        AgentStream(Outbox<ManagerMessage> outbox, Caller caller) {
            this.outbox = outbox;
            this.heartbeats = new Heartbeats(peers::confirmLeadership, outbox);
            this.caller = caller;
        }

        @Override
        public void onNext(AgentMessage message) {
            session.ifPresent(AgentSession::messageArrived);
            try {
                dispatch(message);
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

        private void dispatch(AgentMessage message) throws StatusException, DecodeException, InterruptedException {
            switch (message.getKindCase()) {
                case HELLO -> handleHello(message.getHello());
                case REPORTS -> handleReports(requireSession(), message.getReports());
                case APPLIED ->
                    requireSession()
                            .recordApplied(new Revision(message.getApplied().getRevision()));
                case DESCRIBED -> handleDescription(requireSession().node(), message.getDescribed());
                case CERTIFIED ->
                    loop.post(new Message.CertificateReported(
                            requireSession().node(), message.getCertified().getRoot()));
                case PROBED ->
                    connectivityCheck.accept(
                            message.getProbed(), requireSession().node());
                case HOST_REPORT ->
                    hostSurvey.accept(message.getHostReport(), requireSession().node());
                case HOST_SHUTDOWN ->
                    loop.post(new Message.HostShutdownAnnounced(requireSession().node()));
                case GOODBYE ->
                    expectedDowntime =
                            Optional.of(Duration.ofSeconds(message.getGoodbye().getBackWithinSeconds()));
                case HEARTBEAT ->
                    handleHeartbeat(requireSession(), message.getHeartbeat().getNumber());
                case KIND_NOT_SET ->
                    throw Status.INVALID_ARGUMENT
                            .withDescription("the agent sent a message type that this manager does not support")
                            .asException();
            }
        }

        /**
         * Confirms a numbered heartbeat, which renews the node's leases. The session has already recorded its arrival,
         * so the leader never counts a lease from a time before the last heartbeat that it confirmed.
         */
        private void handleHeartbeat(AgentSession current, long number) {
            if (number > 0 && sessions.get(current.node()) == current) {
                heartbeats.receive(number);
            }
        }

        private AgentSession requireSession() throws StatusException {
            return session.orElseThrow(() -> Status.FAILED_PRECONDITION
                    .withDescription("a session must start with Hello")
                    .asException());
        }

        private void handleHello(Hello hello) throws StatusException, DecodeException, InterruptedException {
            var node = new NodeId(hello.getNodeId());
            Caller.requireNode(caller, node);
            if (!loop.isLeader()) {
                throw Replies.notTheLeader(leader.remoteAddress());
            }
            var stored = publisher.state().nodes().get(node);
            if (stored.isEmpty()) {
                throw UnknownNodeErrors.refusal(node, publisher.state());
            }
            var existingSession = session(node).flatMap(AgentSession::openSession);
            if (existingSession.isPresent()) {
                duplicates.admit(node, Caller.host(caller), existingSession.get());
            }
            if (hello.getDescription().getFormats() < Feature.MINIMUM_FORMAT) {
                throw Status.FAILED_PRECONDITION
                        .withDescription(UpgradeContract.tooOld("the daemon of node " + node))
                        .asException();
            }
            requireCurrentState(node, hello.getRevision());
            var description = description(hello.getDescription());
            var local = caller instanceof Caller.Local;
            var peer = new AgentSession.ConnectedNode(node, !local, Caller.host(caller), description.maxLogFormat());

            var opened = new AgentSession(
                    peer, sessionNumbers.incrementAndGet(), publisher, loop, permits, outbox, peers::voterIncarnation);
            if (hello.hasResumePoint()) {
                opened.resumeFrom(hello.getResumePoint());
            }
            session = Optional.of(opened);
            Optional.ofNullable(sessions.put(node, opened)).ifPresent(AgentSession::end);
            var address = address(hello.getAddress(), stored.get().status().address());
            checkClock(node, hello.getSentAt());
            loop.post(new Message.SessionStarted(node, opened.number(), description, address, hello.getHostShutdown()));
            Thread.ofVirtual().name("session-" + node).start(() -> {
                opened.run();
                endSession();
            });
        }

        /** A node that would refuse this leader's state gets no session, which would make it look ready. */
        private void requireCurrentState(NodeId node, long nodePrecedence)
                throws StatusException, InterruptedException {
            var state = publisher.state();
            if (nodePrecedence > state.precedence()) {
                loop.post(new Message.LeaderRefused(node));
                throw Status.OUT_OF_RANGE
                        .withDescription("the manager's state (revision "
                                + state.revision().value()
                                + ") is older than the state this node has applied: the cluster was recovered without that manager, or its data"
                                + " directory is outdated; see " + Message.LeaderRefused.HELP)
                        .asException();
            }
        }

        /**
         * Returns the address to store for the node. The leader's own agent connects locally, so its source address is
         * unknown; if it advertises no host, it keeps its previous address.
         */
        private String address(String advertised, String previous) throws StatusException {
            boolean hostKnown = !Caller.host(caller).isEmpty()
                    || PeerAddress.parse(advertised)
                            .map(address -> !address.host().isEmpty())
                            .orElse(false);
            return advertised.isEmpty() || !hostKnown
                    ? previous
                    : CertificateService.address(advertised, Caller.host(caller));
        }

        /**
         * Decodes a node's description. It is stored in the cluster state as is, so an oversized description ends the
         * session.
         */
        private static Node.Description description(NodeDescriptionMessage reported)
                throws StatusException, DecodeException {
            int size = reported.toBuilder().clearUnrecordedVolumes().build().getSerializedSize();
            if (size > NodeLimits.MAX_DESCRIPTION_BYTES) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("the node's description is " + size
                                + " bytes, but the limit is " + NodeLimits.MAX_DESCRIPTION_BYTES
                                + " bytes: its Docker Engine may have too many labels, or labels that are too long")
                        .asException();
            }
            return NodeCodec.fromMessage(reported);
        }

        private void handleDescription(NodeId node, Described reported)
                throws StatusException, DecodeException, InterruptedException {
            loop.post(new Message.DescriptionReported(node, description(reported.getDescription())));
            if (reported.hasConditions()) {
                loop.post(new Message.ConditionsReported(node, ConditionReport.fromMessage(reported.getConditions())));
            }
        }

        private void checkClock(NodeId node, long sentAt) {
            if (sentAt > 0) {
                var now = Instant.now();
                new ClockSkew(now, Instant.EPOCH.plusNanos(sentAt), Duration.ZERO)
                        .warning()
                        .ifPresent(_ -> LOG.warn(
                                "clock skew: the time on node {} is {}, but the time on this manager is {}",
                                node,
                                Instant.EPOCH.plusNanos(sentAt).truncatedTo(ChronoUnit.SECONDS),
                                now.truncatedTo(ChronoUnit.SECONDS)));
            }
        }

        private void handleReports(AgentSession current, Reports reports) throws DecodeException, InterruptedException {
            var statuses = new TreeMap<TaskKey, io.stackctl.cluster.Status>();
            for (var report : reports.getReportsList()) {
                var key = new TaskKey(new ServiceId(report.getServiceId()), new TaskId(report.getTaskId()));
                statuses.put(key, StatusCodec.fromMessage(report.getStatus()));
            }
            long number = reports.getSequence();
            loop.post(new Message.StatusesReported(
                    current.node(), statuses, () -> Thread.startVirtualThread(() -> acknowledgeReports(number))));
        }

        private void acknowledgeReports(long number) {
            try {
                if (session.isPresent()) {
                    session.get().acknowledgeReports(number);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void onError(Throwable cause) {
            endSession();
        }

        @Override
        public void onCompleted() {
            endSession();
        }

        private void endSession() {
            session.ifPresent(ended -> {
                // The end of the session tells the node that its Goodbye message was received, so notify the control
                // loop first.
                if (sessions.remove(ended.node(), ended)) {
                    reportSessionEnd(ended);
                }
                ended.end();
            });
            outbox.complete();
        }

        private void reportSessionEnd(AgentSession ended) {
            try {
                loop.post(new Message.SessionEnded(ended.node(), ended.number(), expectedDowntime, ended.silence()));
                // Probe even if the daemon announced its stop with a Goodbye message: the whole host may be shutting
                // down.
                boolean leaving = expectedDowntime.map(Duration::isZero).orElse(false);
                if (caller instanceof Caller.Member && !leaving) {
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
