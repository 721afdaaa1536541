package io.stackctl.node.agent;

import io.grpc.Status;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Revision;
import io.stackctl.node.agent.condition.ClockCheck;
import io.stackctl.node.agent.condition.ConditionMonitor;
import io.stackctl.node.agent.link.ContentAssembler;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.agent.probe.PendingProbeResults;
import io.stackctl.node.agent.task.RegistryCredentialCache;
import io.stackctl.node.agent.task.Reporter;
import io.stackctl.node.agent.thread.WakeSignal;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.trust.ClockSkew;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.wire.ConditionReport;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.DesiredNodeStateCodec;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.UpgradeContract;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AppliedRevision;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.Certified;
import io.stackctl.wire.proto.ContentPiece;
import io.stackctl.wire.proto.Described;
import io.stackctl.wire.proto.Goodbye;
import io.stackctl.wire.proto.Heartbeat;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.MembershipUpdate;
import io.stackctl.wire.proto.Reports;
import io.stackctl.wire.proto.ResumePoint;
import io.stackctl.wire.proto.Welcome;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Outgoing data is never queued. Only the latest value of each kind is kept: the statuses in the reporter, one revision
 * and one description. The sender thread sends whatever changed, or a heartbeat if nothing did.
 */

/** One session with a manager. The calling thread receives and a second thread sends. */
final class AgentSession {
    private static final Logger LOG = LoggerFactory.getLogger(AgentSession.class);

    /**
     * The lowest format of a cluster that this agent works for. A lost manager can hold a leader of 2.0.0 at this format,
     * and that leader reads all reports. A leader of 1.5.0 cannot be told apart until it rejects one.
     */
    private static final int LOWEST_CLUSTER_FORMAT = Feature.MINIMUM_FORMAT - 1;

    private final Owner owner;
    private final ManagerLink.Session session;
    private final Worker worker;
    private final Reporter reporter;
    private final DesiredStateApplier applier;
    private final ClientRequests clients;
    private final PendingProbeResults probes;
    private final ConditionMonitor conditions;
    private final ClockCheck clock;
    private final WakeSignal wakeUp = new WakeSignal();
    private final CountDownLatch ended = new CountDownLatch(1);
    private Optional<Revision> applied = Optional.empty();
    private Optional<Node.Description> description = Optional.empty();
    private Optional<Duration> goodbye = Optional.empty();
    private Optional<String> certifiedRoot = Optional.empty();
    private boolean mustAnnounceShutdown;
    private volatile HostShutdown.Handover handover = HostShutdown.Handover.UNCONFIRMED;
    private Optional<DesiredNodeState> nodeState = Optional.empty();
    private Revision sentRevision = Revision.ZERO;
    private Optional<Node.Description> sentDescription = Optional.empty();
    private Optional<ConditionReport> reportedConditions = Optional.empty();
    private long sequence;
    /** The sequence number and resend time of the last report batch. Used only by the sender thread. */
    private long reportSequence;

    private Deadline nextResend = Deadline.expired();
    private Instant helloSentAt = Instant.EPOCH;
    private volatile Duration heartbeatInterval = Limits.HEARTBEAT_INTERVAL;

    /** The highest log format whose fields this session may send. The manager rejects fields of later formats. */
    private volatile int maxLogFormat = Feature.MINIMUM_FORMAT;
    /** Send times, on the lease clock, of the heartbeats that no leader has acknowledged yet. */
    private final TreeMap<Long, Duration> pendingHeartbeats = new TreeMap<>();

    private final ContentAssembler assembler = new ContentAssembler();

    private Runnable onApplied = () -> {};

    /** The format that the leader has named; 0 until it does. Used only by the receiving thread. */
    private int clusterFormat;

    /** What the next session can resume from. Used only by the receiving thread. */
    private Optional<ResumableState> resumable = Optional.empty();

    /**
     * A desired state that the node has received completely, and the resume point that identifies it to the managers.
     */
    record ResumableState(ResumePoint point, DesiredNodeState nodeState) {}

    private long heartbeatNumber;
    private Optional<Long> lastHeartbeatAt = Optional.empty();

    AgentSession(
            Owner owner,
            ManagerLink.Session session,
            Worker worker,
            Reporter reporter,
            DesiredStateApplier applier,
            ClientRequests clients,
            PendingProbeResults probes,
            ConditionMonitor conditions,
            ClockCheck clock) {
        this.owner = owner;
        this.session = session;
        this.worker = worker;
        this.reporter = reporter;
        this.applier = applier;
        this.clients = clients;
        this.probes = probes;
        this.conditions = conditions;
        this.clock = clock;
    }

    void sendHello(
            int incarnation,
            String address,
            Node.Description node,
            long precedence,
            Optional<ResumableState> previous,
            boolean hostShutdown)
            throws LinkBroken, InterruptedException {
        resumable = previous;

        helloSentAt = Instant.now();
        send(AgentMessage.newBuilder()
                .setHello(Hello.newBuilder()
                        .setNodeId(owner.node().value())
                        .setIncarnation(incarnation)
                        .setDescription(NodeCodec.toMessage(node))
                        .setRevision(precedence)
                        .setSentAt(TimeUnit.SECONDS.toNanos(helloSentAt.getEpochSecond()) + helloSentAt.getNano())
                        .setAddress(address)
                        .setHostShutdown(hostShutdown)
                        .setResumePoint(previous.map(ResumableState::point).orElse(ResumePoint.getDefaultInstance())))
                .build());
    }

    Optional<ResumableState> resumable() {
        return resumable;
    }

    synchronized void revisionApplied(Revision revision) {
        applied = Optional.of(revision);
        wakeUp.raise();
    }

    synchronized void setDescription(Node.Description node) {
        description = Optional.of(node);
        wakeUp.raise();
    }

    /** Reports that the node trusts this root certificate and has a certificate that chains to it. */
    synchronized void reportCertified(String root) {
        certifiedRoot = Optional.of(root);
        wakeUp.raise();
    }

    synchronized void announceHostShutdown() {
        mustAnnounceShutdown = true;
        wakeUp.raise();
    }

    HostShutdown.Handover handover() {
        return handover;
    }

    private static HostShutdown.Handover handoverOf(MembershipUpdate update) {
        if (!update.hasMayPowerOff()) {
            return HostShutdown.Handover.UNCONFIRMED;
        }
        return update.getMayPowerOff() ? HostShutdown.Handover.COMPLETE : HostShutdown.Handover.IN_PROGRESS;
    }

    /** Wakes the sender thread. */
    void wakeSender() {
        wakeUp.raise();
    }

    /** Tells the manager that the daemon is stopping, and waits briefly for the session to end. */
    void sendGoodbye(Duration expectedDowntime) {
        synchronized (this) {
            goodbye = Optional.of(expectedDowntime);
        }
        wakeUp.raise();
        try {
            var _ = ended.await(AgentLimits.SHUTDOWN_NOTICE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Receives until the session ends. {@code onWelcome} runs once the manager has accepted the node and its state has
     * proved to be at least as recent as the node's.
     */
    void run(Runnable onWelcome) throws LinkBroken, InterruptedException {
        try {
            receiveAll(onWelcome);
        } catch (LinkBroken broken) {
            boolean leaderCannotRead =
                    broken.code() == Status.Code.INVALID_ARGUMENT && clusterFormat < Feature.MINIMUM_FORMAT;
            throw leaderCannotRead
                    ? clusterTooOld("its leader rejected a report (" + broken.getMessage() + ")")
                    : broken;
        }
    }

    private void receiveAll(Runnable onWelcome) throws LinkBroken, InterruptedException {
        var first = session.receive();
        if (first.isEmpty() || !first.get().hasWelcome()) {
            throw new LinkBroken("the manager did not start the session with a Welcome message");
        }
        handleWelcome(first.get().getWelcome());
        worker.disconnections().sessionStarted(heartbeatInterval);
        onApplied = onWelcome;
        reporter.resendAll();
        var sender = Thread.ofVirtual().name("session-sender").start(this::sendLoop);
        try {
            for (var message = session.receive(); message.isPresent(); message = session.receive()) {
                receive(message.get());
            }
        } finally {
            sender.interrupt();
            ended.countDown();
        }
    }

    private static LinkBroken clusterTooOld(String evidence) {
        return new LinkBroken(
                LinkBroken.Kind.CLUSTER_TOO_OLD,
                "this daemon is too new for the cluster: " + evidence + ". " + UpgradeContract.CLUSTER_TOO_OLD
                        + ". Then restart this daemon, which retries only rarely");
    }

    private void handleWelcome(Welcome welcome) throws LinkBroken {
        if (!welcome.getClusterId().equals(owner.cluster().value())) {
            throw new LinkBroken(
                    LinkBroken.Kind.OTHER_CLUSTER,
                    "the manager belongs to cluster " + welcome.getClusterId() + ", but this node belongs to cluster "
                            + owner.cluster());
        }
        setHeartbeatInterval(welcome.getHeartbeatMillis());
        setClusterFormat(welcome.getFormats());
        if (welcome.getNow() > 0) {
            ClockSkew.between(helloSentAt, Instant.EPOCH.plusNanos(welcome.getNow()), Instant.now())
                    .warning()
                    .ifPresent(LOG::warn);
        }
    }

    private void setHeartbeatInterval(long heartbeatMillis) {
        var next = Duration.ofMillis(heartbeatMillis);
        if (heartbeatMillis > 0 && !next.equals(heartbeatInterval)) {
            heartbeatInterval = next;
            wakeUp.raise();
        }
    }

    private void receive(ManagerMessage message) throws LinkBroken {
        worker.disconnections().messageReceived();
        switch (message.getKindCase()) {
            case ASSIGNMENTS -> apply(message.getAssignments());
            case PIECE -> apply(message.getPiece());
            case ACCEPTED -> {
                reporter.acknowledge(message.getAccepted().getSequence());
                wakeUp.raise();
            }
            case LOGS, CANCEL_LOGS, COMMAND -> clients.dispatch(message);
            case PROBE, HOST_QUERY -> probes.start(message, wakeUp::raise);
            case HEARTBEAT -> {
                onHeartbeatAcknowledged(message.getHeartbeat().getNumber());
                if (message.getHeartbeat().getNow() > 0) {
                    clock.recordLeaderTime(
                            Instant.EPOCH.plusNanos(message.getHeartbeat().getNow()));
                }
            }
            case MEMBERSHIP -> {
                int format = message.getMembership().getFormats();
                if (format < LOWEST_CLUSTER_FORMAT) {
                    throw clusterTooOld("it has format " + format);
                }
                setHeartbeatInterval(message.getMembership().getHeartbeatMillis());
                setClusterFormat(format);
                worker.limitDiskUse(
                        message.getMembership().getRotatesLogs(),
                        message.getMembership().getCleansImages());
                handover = handoverOf(message.getMembership());
                session.membershipReceived(message.getMembership());
            }
            case WELCOME, KIND_NOT_SET -> throw new LinkBroken("the manager sent an unexpected message");
        }
    }

    /**
     * Records the cluster's format. If it permits more fields, resends the node description and task statuses, which
     * were sent without them.
     */
    private void setClusterFormat(int next) {
        clusterFormat = next;
        if (next <= maxLogFormat) {
            return;
        }
        maxLogFormat = next;
        synchronized (this) {
            sentDescription = Optional.empty();
        }
        reporter.resendAll();
        wakeUp.raise();
    }

    private void send(AgentMessage message) throws LinkBroken, InterruptedException {
        session.send(FieldFormats.withoutNewerFields(message, maxLogFormat));
    }

    /**
     * Renews the task leases when a heartbeat is acknowledged. {@code number} identifies the node's heartbeat that a
     * quorum of managers has confirmed. It is 0 if the manager's message acknowledges no heartbeat.
     */
    private void onHeartbeatAcknowledged(long number) {
        Optional<Duration> sentAt;
        synchronized (this) {
            sentAt = Optional.ofNullable(pendingHeartbeats.get(number));
            pendingHeartbeats.headMap(number, true).clear();
        }
        sentAt.ifPresent(worker.leases()::renew);
    }

    private void apply(Assignments message) throws LinkBroken {
        if (message.getResumed() && sequence == 0) {
            nodeState = resumable.map(ResumableState::nodeState);
        }
        // Whatever goes wrong from here on, the next session gets the complete state.
        resumable = Optional.empty();
        boolean isFullState = message.getComplete() || message.getResumed();
        boolean inOrder = message.getSequence() == sequence + 1;
        if (!message.getComplete() && (nodeState.isEmpty() || !inOrder)) {
            throw new LinkBroken("received assignments out of order: " + message.getSequence() + " after " + sequence);
        }
        if (!applier.mayApply(message.getPrecedence())) {
            session.markOutdated();
            throw new LinkBroken(
                    LinkBroken.Kind.OUTDATED_MANAGER,
                    "the manager's state (revision " + message.getRevision()
                            + ") is older than the state this node has applied: the cluster was recovered without that "
                            + "manager, or its data directory is outdated");
        }
        onApplied.run();
        onApplied = () -> {};
        sequence = message.getSequence();
        try {
            var contents = new TreeMap<ContentKey, Bytes>();
            for (var content : message.getContentsList()) {
                contents.put(
                        DesiredNodeStateCodec.key(content.getKind(), content.getId()),
                        Bytes.of(content.getContent().toByteArray()));
            }
            var next = DesiredNodeStateCodec.fromMessage(message, owner.node(), nodeState);
            if (isFullState || message.getLoginsChanged()) {
                worker.setRegistryCredentials(RegistryCredentialCache.read(message.getLoginsList()));
            }
            nodeState = Optional.of(next);
            worker.apply(next, contents, isFullState);
            applier.apply(next);
            if (message.hasResumePoint()) {
                resumable = Optional.of(new ResumableState(message.getResumePoint(), next));
            }
            if (worker.hasLeasedTasks()) {
                wakeUp.raise();
            }
        } catch (DecodeException failure) {
            throw new LinkBroken("cannot decode assignments: " + failure.getMessage(), failure);
        }
    }

    private void apply(ContentPiece piece) throws LinkBroken {
        try {
            var key = DesiredNodeStateCodec.key(piece.getKind(), piece.getId());
            var content = assembler.add(key, piece);
            if (content.isPresent() && nodeState.isPresent()) {
                worker.apply(nodeState.get(), Map.of(key, content.get()), false);
            }
        } catch (DecodeException failure) {
            throw new LinkBroken("cannot decode a secret or config: " + failure.getMessage(), failure);
        }
    }

    private void sendLoop() {
        try {
            while (true) {
                wakeUp.await(heartbeatInterval);
                var last = sendPending();
                if (last.filter(AgentMessage::hasGoodbye).isPresent()) {
                    // The manager closes the session after the Goodbye. Closing it here would discard messages in
                    // flight.
                    session.finish();
                    return;
                }
                if (last.isEmpty()) {
                    send(AgentMessage.newBuilder()
                            .setHeartbeat(Heartbeat.getDefaultInstance())
                            .build());
                }
            }
        } catch (LinkBroken _) {
            // The receiver thread sees the failure too, and reports it.
            session.close();
        } catch (InterruptedException _) {
            // The session has ended.
        }
    }

    /** Sends all pending messages, and returns the last of them. */
    private Optional<AgentMessage> sendPending() throws LinkBroken, InterruptedException {
        var last = Optional.<AgentMessage>empty();
        for (var message = next(); message.isPresent(); message = next()) {
            send(message.get());
            last = message;
            if (message.get().hasGoodbye()) {
                break;
            }
        }
        return last;
    }

    /** Returns the most urgent pending message. */
    private synchronized Optional<AgentMessage> next() {
        var message = AgentMessage.newBuilder();
        if (worker.hasLeasedTasks() && isHeartbeatDue()) {
            return Optional.of(message.setHeartbeat(nextHeartbeat()).build());
        }
        if (mustAnnounceShutdown) {
            mustAnnounceShutdown = false;
            return Optional.of(message.setHostShutdown(true).build());
        }
        if (nextResend.hasExpired()) {
            reporter.requeue(reportSequence);
        }
        var batch = reporter.next();
        if (batch.isPresent()) {
            reportSequence = batch.get().sequence();
            nextResend = Deadline.after(AgentLimits.REPORT_RESEND_DELAY);
            var reports = Reports.newBuilder().setSequence(reportSequence);
            batch.get().reports().forEach((key, status) -> reports.addReports(LocalState.report(key, status)));
            return Optional.of(message.setReports(reports).build());
        }
        if (applied.isPresent() && applied.get().compareTo(sentRevision) > 0) {
            sentRevision = applied.get();
            return Optional.of(message.setApplied(AppliedRevision.newBuilder().setRevision(sentRevision.value()))
                    .build());
        }
        // The sync error is added here, because its cause may also block the thread that builds the node description.
        var current = description.map(known -> known.withSyncError(applier.syncError()));
        var conditionReport = Optional.of(conditions.report());
        if (current.isPresent() && !(current.equals(sentDescription) && conditionReport.equals(reportedConditions))) {
            sentDescription = current;
            reportedConditions = conditionReport;
            var node = Described.newBuilder().setDescription(NodeCodec.toMessage(current.get()));
            node.setConditions(conditionReport.get().toMessage());
            return Optional.of(message.setDescribed(node).build());
        }
        if (certifiedRoot.isPresent()) {
            var root = certifiedRoot.get();
            certifiedRoot = Optional.empty();
            return Optional.of(
                    message.setCertified(Certified.newBuilder().setRoot(root)).build());
        }
        var response = probes.next();
        if (response.isPresent()) {
            return response;
        }
        return goodbye.map(expectedDowntime -> message.setGoodbye(
                        Goodbye.newBuilder().setBackWithinSeconds(expectedDowntime.toSeconds()))
                .build());
    }

    private boolean isHeartbeatDue() {
        return lastHeartbeatAt
                .map(last -> System.nanoTime() - last >= heartbeatInterval.toNanos())
                .orElse(true);
    }

    private Heartbeat.Builder nextHeartbeat() {
        lastHeartbeatAt = Optional.of(System.nanoTime());
        heartbeatNumber++;
        pendingHeartbeats.put(heartbeatNumber, worker.leases().now());
        if (pendingHeartbeats.size() > AgentLimits.MAX_UNACKNOWLEDGED_HEARTBEATS) {
            pendingHeartbeats.pollFirstEntry();
        }
        return Heartbeat.newBuilder().setNumber(heartbeatNumber);
    }
}
