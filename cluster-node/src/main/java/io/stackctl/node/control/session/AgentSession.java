package io.stackctl.node.control.session;

import io.grpc.Status;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Message;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.UpdateRounds;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.node.metrics.Activity;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.Heartbeat;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.ReportsAccepted;
import io.stackctl.wire.proto.ResumePoint;
import io.stackctl.wire.proto.Welcome;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/*
 * The session sends the full desired node state first, then only changes. It reads the state of the current
 * round, so a slow node skips revisions and never falls permanently behind. A node acknowledges the revision that its
 * DNS and load balancers have applied. Most revisions change nothing for most nodes and are not sent; if the node has
 * applied everything sent so far, the session acknowledges them on its behalf. During a burst of such revisions the
 * session checks only some of them, or every write would wake every node's session.
 */
/** The manager's side of one node's session: a sending thread, and the acknowledgements that the node returns. */
public final class AgentSession {
    private static final Duration FRESH_MESSAGE_GAP = Duration.ofMillis(100);

    private final NodeId node;
    private final AssignmentFeed assignments;
    private final MembershipFeed membershipFeed;
    private final long number;
    private final Publisher publisher;
    private final ControlLoop loop;
    private final UpdatePermits permits;
    private final Outbox<ManagerMessage> outbox;
    private final boolean remote;
    private final String source;
    private final int maxLogFormat;
    private final OptionalLong term;
    private Revision lastCheckedRevision = Revision.ZERO;
    /** The last desired state that was computed, if no part of it was omitted from the update. */
    private Optional<SentState> lastSentState = Optional.empty();

    /** When the update that is being held back must be sent. */
    private Optional<Deadline> deferredUntil = Optional.empty();

    /** {@code source} is the latest state that is known to give the node {@code nodeState}. */
    private record SentState(DesiredNodeState nodeState, DesiredNodeStates source) {
        Revision validThrough() {
            return source.state().revision();
        }
    }

    /**
     * Identifies the desired node state that the agent already had when it connected. Cleared when the first update is
     * computed.
     */
    private Optional<ResumePoint> resumePoint = Optional.empty();

    private long lastHeartbeatAt = System.nanoTime();

    private final Acknowledgements acknowledgements = new Acknowledgements();
    private volatile boolean ended;
    private volatile boolean handlingMessage;
    private volatile long lastMessageAt = System.nanoTime();
    private final HeartbeatInterval heartbeatInterval;
    private final LeasedTasks leases;

    /**
     * The number of messages that arrived at least {@code FRESH_MESSAGE_GAP} after the previous one, and so were not
     * waiting in a backlog.
     */
    private final AtomicLong freshMessages = new AtomicLong();

    /**
     * The node at the other end.
     *
     * @param remote whether the node is on another host, where silence may be the only sign that it is gone
     * @param source the address that it connects from; empty for this manager's own agent
     * @param maxLogFormat the highest log format whose fields it knows; it rejects messages with newer fields
     */
    public record ConnectedNode(NodeId node, boolean remote, String source, int maxLogFormat) {}

    /**
     * Creates a session.
     *
     * @param number the session's sequence number on this manager
     */
    public AgentSession(
            ConnectedNode connectedNode,
            long number,
            Publisher publisher,
            ControlLoop loop,
            UpdatePermits permits,
            Outbox<ManagerMessage> outbox,
            Function<NodeId, Optional<Integer>> voterIncarnation) {
        this.membershipFeed = new MembershipFeed(voterIncarnation);
        this.remote = connectedNode.remote();
        this.source = connectedNode.source();
        this.maxLogFormat = connectedNode.maxLogFormat();
        this.node = connectedNode.node();
        this.assignments = new AssignmentFeed(
                connectedNode.maxLogFormat(), publisher.rounds().comparisons(), publisher.quarantines());
        this.number = number;
        this.publisher = publisher;
        this.loop = loop;
        this.permits = permits;
        this.outbox = outbox;
        this.term = loop.leaderTerm();
        this.leases = new LeasedTasks(node);
        this.heartbeatInterval = new HeartbeatInterval(desiredHeartbeat(publisher.nodeStates()));
    }

    /** Sets the point from which the agent can resume. Call this before {@link #run}. */
    void resumeFrom(ResumePoint point) {
        resumePoint = Optional.of(point);
    }

    NodeId node() {
        return node;
    }

    /** The highest log format whose fields the node knows. */
    public int maxLogFormat() {
        return maxLogFormat;
    }

    long number() {
        return number;
    }

    /** Sends until the session ends. */
    void run() {
        // The agent reconnects, and keeps its containers meanwhile.
        Bug.catching(this::serve).ifPresent(this::record);
    }

    private void record(Bug bug) {
        publisher.quarantines().record(Activity.ASSIGN, "node " + node, bug);
    }

    private void serve() {
        try {
            if (sendWelcome()) {
                sendNodeStates();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            ended = true;
            outbox.fail(
                    Status.UNAVAILABLE.withDescription("the session has ended").asException());
        }
    }

    void end() {
        ended = true;
    }

    /**
     * Records that a message from the node is being handled. Its next messages are queued meanwhile, so this time does
     * not count as silence.
     */
    void messageArrived() {
        if (silence().compareTo(FRESH_MESSAGE_GAP) >= 0) {
            freshMessages.incrementAndGet();
        }
        handlingMessage = true;
    }

    /** Describes this session while it is open, for the check against a second host with the node's identity. */
    Optional<DuplicateNodes.OpenSession> openSession() {
        return isOpen()
                ? Optional.of(new DuplicateNodes.OpenSession(number, source, freshMessages.get()))
                : Optional.empty();
    }

    /** Records that a message from the node has been handled. */
    void messageHandled() {
        lastMessageAt = System.nanoTime();
        handlingMessage = false;
    }

    /** The time since the last message from the node. */
    Duration silence() {
        return handlingMessage ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - lastMessageAt);
    }

    /**
     * Returns the heartbeat interval for the node. While no desired node states are computed, as in safe mode, the node
     * may have leased tasks that are not visible here, so the short standard interval applies.
     */
    private Duration desiredHeartbeat(DesiredNodeStates nodeStates) {
        return publisher.hasNodeStates()
                ? HeartbeatInterval.scaledToClusterSize(nodeStates, leases)
                : HeartbeatInterval.standard(nodeStates.state());
    }

    /** How long the session may block before it checks whether it has ended. */
    private Duration checkInterval() {
        var interval = heartbeatInterval.current();
        return interval.compareTo(Limits.HEARTBEAT_INTERVAL) < 0 ? interval : Limits.HEARTBEAT_INTERVAL;
    }

    private boolean isLost() {
        return remote && silence().compareTo(heartbeatInterval.silenceLimit()) > 0;
    }

    /** Records that the node's DNS and load balancers have applied a revision. */
    void recordApplied(Revision revision) throws InterruptedException {
        if (acknowledgements.offer(acknowledgements.recordApplied(revision))) {
            loop.post(new Message.RevisionApplied(node, acknowledgements::read));
        }
    }

    /** Keeps sending heartbeats while the control loop's queue is full, or the node would reconnect and add to the load. */
    private void postToLoop(Message message) throws InterruptedException {
        while (!loop.offer(message, untilNextCheck())) {
            if (!isOpen()) {
                // End the session: once this message is dropped, the loop would never read its acknowledgements again.
                end();
                return;
            }
            sendHeartbeatIfDue();
        }
    }

    /** Tells the node that its reports up to that sequence number have been committed. */
    void acknowledgeReports(long sequence) throws InterruptedException {
        send(ManagerMessage.newBuilder()
                .setAccepted(ReportsAccepted.newBuilder().setSequence(sequence))
                .build());
    }

    /**
     * Sends a message once the node is ready. Returns false if the session has ended or the node is lost. A host that
     * loses power during a large message stops reading, and must time out as quickly as any other lost node.
     */
    public boolean send(ManagerMessage message) throws InterruptedException {
        var deadline = Deadline.after(Limits.SEND_TIMEOUT);
        while (!ended && !isLost() && !deadline.hasExpired()) {
            if (outbox.send(message, checkInterval())) {
                return true;
            }
            if (outbox.isClosed()) {
                return false;
            }
        }
        return false;
    }

    private boolean sendWelcome() throws InterruptedException {
        var settings = publisher.state().settings();
        Welcome welcome = Welcome.newBuilder()
                .setClusterId(settings.id().map(id -> id.value()).orElse(""))
                .setHeartbeatMillis(heartbeatInterval.current().toMillis())
                .setNow(Nanos.of(Instant.now()))
                .setFormats(settings.format())
                .build();
        return send(ManagerMessage.newBuilder()
                .setWelcome(FieldFormats.withoutNewerFields(welcome, maxLogFormat))
                .build());
    }

    /**
     * Whether the Raft term is still the one in which the session started. A leader's knowledge of a node is valid for
     * one term. In a new term the node must reconnect, even to the same manager.
     */
    private boolean isSameTerm() {
        return term.isPresent() && term.equals(loop.leaderTerm());
    }

    private boolean isOpen() {
        return !ended && !outbox.isClosed() && !publisher.closed() && isSameTerm() && !isLost();
    }

    private void sendNodeStates() throws InterruptedException {
        while (isOpen()) {
            var round = awaitRound(assignments.hasChunks() ? Duration.ZERO : untilNextCheck());
            if (deferredUntil.isPresent() && round.revision().compareTo(lastCheckedRevision) < 0) {
                // The rounds start again with an empty state when the term ends, before the control loop notices.
                return;
            }
            boolean newRevision = round.revision().compareTo(lastCheckedRevision) > 0;
            var heldBack = Duration.ZERO;
            if (newRevision
                    && !lastCheckedRevision.equals(Revision.ZERO)
                    && publisher.shouldDelay(node)
                    && !mayDefer(round)) {
                heldBack = PollIntervals.TASK_NODE_HEAD_START;
                round = newest(round, publisher.rounds().awaitAfter(round.revision(), heldBack));
            }
            if (!sendMembership(publisher.nodeStates()) || !sendChunk(publisher.state())) {
                return;
            }
            // Send heartbeats even when the state changes constantly but nothing concerns this node.
            sendHeartbeatIfDue();
            if ((newRevision || isDeferredUpdateDue()) && !sendRevision(round, heldBack)) {
                return;
            }
        }
    }

    /** A session starts with the latest state, because its agent may already know a newer one than the current round's. */
    private UpdateRounds.Round awaitRound(Duration timeout) throws InterruptedException {
        if (!lastCheckedRevision.equals(Revision.ZERO)) {
            return publisher.rounds().awaitAfter(lastCheckedRevision, timeout);
        }
        var _ = publisher.awaitAfter(Revision.ZERO, timeout);
        return publisher.latest();
    }

    private static UpdateRounds.Round newest(UpdateRounds.Round known, UpdateRounds.Round other) {
        return other.revision().compareTo(known.revision()) > 0 ? other : known;
    }

    private Duration untilHeartbeat() {
        return heartbeatInterval.current().minusNanos(System.nanoTime() - lastHeartbeatAt);
    }

    private Duration untilNextCheck() {
        var next = Collections.min(List.of(untilHeartbeat(), checkInterval()));
        return deferredUntil.map(deadline -> deadline.atMost(next)).orElse(next);
    }

    /**
     * Never blocks. If the stream is full, the heartbeat is skipped, because the data that is still on its way shows
     * the node that the manager is alive.
     */
    private void sendHeartbeatIfDue() throws InterruptedException {
        if (!untilHeartbeat().isPositive()) {
            var heartbeat = Heartbeat.newBuilder().setNow(Nanos.of(Instant.now()));
            outbox.send(ManagerMessage.newBuilder().setHeartbeat(heartbeat).build(), Duration.ZERO);
            lastHeartbeatAt = System.nanoTime();
        }
    }

    /** Returns false if the session has ended, which includes the removal of the node. */
    private boolean sendMembership(DesiredNodeStates nodeStates) throws InterruptedException {
        var state = nodeStates.state();
        var self = state.nodes().get(node);
        if (self.isEmpty()) {
            return false;
        }
        var heartbeat = desiredHeartbeat(nodeStates);
        var update = membershipFeed.next(self.get(), state, publisher.managers(), heartbeat);
        if (update.isEmpty()) {
            return true;
        }
        heartbeatInterval.announce(heartbeat);
        return send(ManagerMessage.newBuilder()
                .setMembership(FieldFormats.withoutNewerFields(update.get(), maxLogFormat))
                .build());
    }

    /** Sends one chunk at a time, so that an urgent message never waits behind more than one chunk. */
    private boolean sendChunk(ClusterState state) throws InterruptedException {
        var chunk = assignments.nextChunk(state);
        return chunk.isEmpty()
                || send(ManagerMessage.newBuilder().setPiece(chunk.get()).build());
    }

    /** Returns false if the session has ended. */
    private boolean sendRevision(UpdateRounds.Round observed, Duration heldBack) throws InterruptedException {
        var deferred = deferredUntil;
        deferredUntil = Optional.empty();
        if (!maySend(observed)) {
            lastCheckedRevision = observed.revision();
            return true;
        }
        if (lastSentState.isPresent()
                && deferred.isEmpty()
                && !observed.concerns(
                        lastSentState.get().nodeState(), lastSentState.get().validThrough())) {
            lastSentState = Optional.of(new SentState(lastSentState.get().nodeState(), observed.nodeStates()));
            skipRevision(observed.revision());
            return true;
        }
        if (mayDefer(observed) && deferred.filter(Deadline::hasExpired).isEmpty()) {
            // The revision does not count as applied, so whatever depends on it still waits for this node.
            deferredUntil = deferred.or(() -> Optional.of(Deadline.after(observed.maxDeferral())));
            lastCheckedRevision = observed.revision();
            return true;
        }
        Optional<Assignments> update;
        try (var ticket = permits.request()) {
            if (!awaitPermit(ticket)) {
                return false;
            }
            // Another round may have started while waiting for the permit.
            var round = newest(observed, awaitRound(Duration.ZERO));
            lastCheckedRevision = round.revision();
            if (!maySend(round)) {
                return true;
            }
            update = nextAssignments(round.nodeStates());
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError thrown) {
            // The bug cannot be attributed to a stack or service, so nothing is quarantined. The node keeps its current
            // state and is reported as out of sync; the next revision retries.
            record(Bug.of(thrown));
            return true;
        }
        if (!lastCheckedRevision.equals(observed.revision()) && !sendMembership(publisher.nodeStates())) {
            return false;
        }
        if (update.isEmpty()) {
            skipRevision(lastCheckedRevision);
            return true;
        }
        acknowledgements.recordSent(lastCheckedRevision);
        publisher.rounds().recordUpdate(lastCheckedRevision, heldBack);
        return send(ManagerMessage.newBuilder().setAssignments(update.get()).build());
    }

    private boolean mayDefer(UpdateRounds.Round round) {
        return lastSentState
                .filter(sent -> publisher.mayDefer(round, node, sent.source()))
                .isPresent();
    }

    private boolean isDeferredUpdateDue() {
        return deferredUntil.filter(Deadline::hasExpired).isPresent();
    }

    private boolean maySend(UpdateRounds.Round round) {
        return round.sendable()
                && !leasedTasksMayBeReplaced(round.nodeStates())
                && !leasedTasksMayBeReplaced(publisher.nodeStates());
    }

    /**
     * Until the reconnection of a down node is committed, a transaction that replaces its leased tasks may be in
     * flight. The node's assignments must wait until then, or it would start a task that is being replaced.
     */
    private boolean leasedTasksMayBeReplaced(DesiredNodeStates nodeStates) {
        return nodeStates
                        .state()
                        .nodes()
                        .get(node)
                        .filter(self -> self.status().state() == Node.State.DOWN)
                        .isPresent()
                && leases.anyIn(nodeStates);
    }

    /**
     * Waits for a permit to compute an update. Returns false if the session has ended. A long wait is reported to the
     * control loop, which would otherwise mark the node as out of sync.
     */
    private boolean awaitPermit(UpdatePermits.Ticket ticket) throws InterruptedException {
        long since = System.nanoTime();
        while (!ticket.await(untilNextCheck())) {
            if (!isOpen()) {
                return false;
            }
            sendHeartbeatIfDue();
            var waited = Duration.ofNanos(System.nanoTime() - since);
            // Report the wait only if the node has applied its last update. Otherwise the wait is not why it is late.
            if (waited.compareTo(PollIntervals.DELAY_REPORT_INTERVAL) >= 0
                    && acknowledgements.isUpToDate()
                    && loop.offer(new Message.UpdateDelayed(node, waited), Duration.ZERO)) {
                since += waited.toNanos();
            }
        }
        return true;
    }

    /** Passes over a revision that changes nothing for the node. */
    private void skipRevision(Revision revision) throws InterruptedException {
        lastCheckedRevision = revision;
        if (acknowledgements.recordSkipped(lastCheckedRevision).isPresent()
                && acknowledgements.offer(lastCheckedRevision)) {
            postToLoop(new Message.RevisionApplied(node, acknowledgements::read));
        }
        // The rounds of a large cluster are longer than this pause.
        if (!assignments.hasChunks() && publisher.state().nodes().size() < NodeLimits.LARGE_CLUSTER) {
            TimeUnit.NANOSECONDS.sleep(PollIntervals.IDLE_SESSION_DELAY.toNanos());
        }
    }

    private Optional<Assignments> nextAssignments(DesiredNodeStates nodeStates) {
        var previous = lastSentState;
        lastSentState = Optional.empty();
        var offered = resumePoint;
        resumePoint = Optional.empty();
        offered.ifPresent(point -> assignments.resumeFrom(publisher.termStart().find(node, point)));
        var nodeState = previous.map(sent -> nodeStates.desiredStateAfter(
                        sent.source(), sent.nodeState(), publisher.rounds().comparisons()))
                .orElseGet(() -> nodeStates.desiredState(node));
        var update = assignments.next(nodeState, nodeStates.state());
        lastSentState = Optional.of(new SentState(nodeState, nodeStates)).filter(_ -> assignments.isComplete());
        return update;
    }
}
