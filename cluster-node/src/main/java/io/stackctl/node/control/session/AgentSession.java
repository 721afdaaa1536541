package io.stackctl.node.control.session;

import io.grpc.Status;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.node.control.containment.Activity;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Message;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.view.NodePicture;
import io.stackctl.view.Pictures;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.Heartbeat;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.ReportsAccepted;
import io.stackctl.wire.proto.Welcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/*
 * The session sends the full desired node state first, then only changes. It reads the latest state whenever the state
 * changes, so a slow node skips revisions and never falls permanently behind. A node acknowledges the revision that its
 * DNS and load balancers have applied. Most revisions change nothing for most nodes and are not sent; if the node has
 * applied everything sent so far, the session acknowledges them on its behalf. During a burst of such revisions the
 * session checks only some of them, or every write would wake every node's session.
 */
/** The manager's side of one node's session: a sending thread, and the acknowledgements that the node returns. */
public final class AgentSession {
    private static final ManagerMessage HEARTBEAT = ManagerMessage.newBuilder()
            .setHeartbeat(Heartbeat.getDefaultInstance())
            .build();

    private final NodeId node;
    private final AssignmentFeed assignments;
    private final MembershipFeed standing;
    private final long number;
    private final Publisher publisher;
    private final ControlLoop loop;
    private final Outbox<ManagerMessage> outbox;
    private final boolean remote;
    private final boolean takesCommands;
    private final boolean takesHostQuestions;
    private final int formats;
    private final OptionalLong term;
    private Revision looked = Revision.ZERO;
    /** The last desired state that was computed, if the node has been sent all of it. */
    private Optional<NodePicture> computed = Optional.empty();

    /** The earliest time to check the next revision, as a {@link System#nanoTime} value. */
    private long restUntil = System.nanoTime();

    private final Acknowledgements acknowledgements = new Acknowledgements();
    private volatile boolean over;
    private volatile long heardAt = System.nanoTime();
    private final HeartbeatInterval pace;

    /**
     * The node at the other end, and its capabilities.
     *
     * @param remote whether the node is on another host, where silence may be the only sign that it is gone
     * @param takesPieces whether it accepts secrets and configs in chunks
     * @param takesCommands whether it can run commands in containers
     * @param takesHostQuestions whether it responds to host queries
     * @param formats the highest log format whose fields it knows; it rejects messages with newer fields
     */
    public record Peer(
            NodeId node,
            boolean remote,
            boolean takesPieces,
            boolean takesCommands,
            boolean takesHostQuestions,
            int formats) {}

    /**
     * Creates a session.
     *
     * @param number the session's sequence number on this manager
     */
    public AgentSession(
            Peer peer,
            long number,
            Publisher publisher,
            ControlLoop loop,
            Outbox<ManagerMessage> outbox,
            Function<NodeId, Optional<Integer>> votesAs) {
        this.standing = new MembershipFeed(votesAs);
        this.remote = peer.remote();
        this.takesCommands = peer.takesCommands();
        this.takesHostQuestions = peer.takesHostQuestions();
        this.formats = peer.formats();
        this.node = peer.node();
        this.assignments = new AssignmentFeed(
                peer.takesPieces(), peer.formats(), publisher.comparisons(), publisher.quarantines());
        this.number = number;
        this.publisher = publisher;
        this.loop = loop;
        this.outbox = outbox;
        this.term = loop.leadership();
        this.pace = new HeartbeatInterval(heartbeat());
    }

    NodeId node() {
        return node;
    }

    public boolean takesCommands() {
        return takesCommands;
    }

    boolean takesHostQuestions() {
        return takesHostQuestions;
    }

    /** The highest log format whose fields the node knows. */
    public int formats() {
        return formats;
    }

    long number() {
        return number;
    }

    /** Sends until the session ends. */
    void run() {
        // The agent reconnects, and keeps its containers meanwhile.
        Bug.in(this::serve).ifPresent(this::record);
    }

    private void record(Bug bug) {
        publisher.quarantines().record(Activity.ASSIGN, "node " + node, bug);
    }

    private void serve() {
        try {
            if (sendWelcome()) {
                sendPictures();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            over = true;
            outbox.fail(
                    Status.UNAVAILABLE.withDescription("the session has ended").asException());
        }
    }

    void end() {
        over = true;
    }

    /** Records that a message was received from the node. */
    void heard() {
        heardAt = System.nanoTime();
    }

    /** The time since the last message from the node. */
    Duration silence() {
        return Duration.ofNanos(System.nanoTime() - heardAt);
    }

    private Duration heartbeat() {
        var fifth = publisher.state().settings().nodeDownAfter().dividedBy(Limits.HEARTBEATS_OF_DOWN_TIME);
        return fifth.compareTo(Limits.HEARTBEAT) < 0 ? fifth : Limits.HEARTBEAT;
    }

    private boolean lost() {
        return remote && silence().compareTo(pace.patience()) > 0;
    }

    /** Records that the node's DNS and load balancers have applied a revision. */
    void applied(Revision revision) throws InterruptedException {
        loop.tell(new Message.RevisionApplied(node, acknowledgements.applied(revision)));
    }

    /** Tells the node that its reports up to that sequence number have been committed. */
    void accept(long reports) throws InterruptedException {
        send(ManagerMessage.newBuilder()
                .setAccepted(ReportsAccepted.newBuilder().setSequence(reports))
                .build());
    }

    /**
     * Sends a message once the node is ready. Returns false if the session has ended or the node is lost. A host that
     * loses power during a large message stops reading, and must time out as quickly as any other lost node.
     */
    public boolean send(ManagerMessage message) throws InterruptedException {
        long began = System.nanoTime();
        while (!over && !lost() && System.nanoTime() - began < Limits.SEND_WAIT.toNanos()) {
            if (outbox.send(message, heartbeat())) {
                return true;
            }
            if (outbox.over()) {
                return false;
            }
        }
        return false;
    }

    private boolean sendWelcome() throws InterruptedException {
        var cluster = publisher.state().settings().id();
        return send(ManagerMessage.newBuilder()
                .setWelcome(Welcome.newBuilder()
                        .setClusterId(cluster.map(id -> id.value()).orElse(""))
                        .setHeartbeatMillis(heartbeat().toMillis())
                        .setNow(Nanos.of(Instant.now())))
                .build());
    }

    /**
     * A leader's knowledge of a node is valid for one term. In a new term the node must reconnect, even to the same
     * manager.
     */
    private boolean leads() {
        return term.isPresent() && term.equals(loop.leadership());
    }

    private void sendPictures() throws InterruptedException {
        long spoke = System.nanoTime();
        while (!over && !outbox.over() && !publisher.closed() && leads() && !lost()) {
            if (!assignments.hasPieces()) {
                TimeUnit.NANOSECONDS.sleep(restUntil - System.nanoTime());
            }
            var untilHeartbeat = heartbeat().minusNanos(System.nanoTime() - spoke);
            var pictures = publisher.after(looked, assignments.hasPieces() ? Duration.ZERO : untilHeartbeat);
            boolean news = !looked.equals(Revision.ZERO)
                    && !pictures.state().revision().equals(looked);
            if (news && publisher.givesWay(node)) {
                pictures = publisher.after(pictures.state().revision(), PollIntervals.HEAD_START);
            }
            if (!sendStanding(pictures.state()) || !sendPiece(pictures.state())) {
                return;
            }
            // Send heartbeats even when the state changes constantly but nothing concerns this node.
            if (System.nanoTime() - spoke >= heartbeat().toNanos()) {
                send(HEARTBEAT);
                spoke = System.nanoTime();
            }
            if (!pictures.state().revision().equals(looked) && !sendPicture(pictures)) {
                return;
            }
        }
    }

    /** Batches revisions, more so in a large cluster. The rest is short enough to keep sending heartbeats. */
    private void rest(ClusterState state, Duration least) {
        long paced = Math.min(
                PollIntervals.SESSION_PACE.toNanos() * state.nodes().size(),
                heartbeat().toNanos() / 2);
        restUntil = System.nanoTime() + Math.max(least.toNanos(), paced);
    }

    /** Returns false if the session has ended, which includes the removal of the node. */
    private boolean sendStanding(ClusterState state) throws InterruptedException {
        var self = state.nodes().get(node);
        if (self.isEmpty()) {
            return false;
        }
        var news = standing.next(self.get(), state, publisher.managers(), heartbeat());
        if (news.isEmpty()) {
            return true;
        }
        pace.tell(heartbeat());
        return send(ManagerMessage.newBuilder().setStanding(news.get()).build());
    }

    /** Sends one chunk at a time, so that an urgent message never waits behind more than one chunk. */
    private boolean sendPiece(ClusterState state) throws InterruptedException {
        var piece = assignments.nextPiece(state);
        return piece.isEmpty()
                || send(ManagerMessage.newBuilder().setPiece(piece.get()).build());
    }

    /** Returns false if the session has ended. */
    private boolean sendPicture(Pictures pictures) throws InterruptedException {
        looked = pictures.state().revision();
        if (!publisher.assigning()) {
            return true;
        }
        Optional<Assignments> news;
        try {
            news = nextAssignments(pictures);
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError thrown) {
            // No workload is to blame. The node keeps what it has and is reported as out of sync; the next revision
            // retries.
            record(Bug.of(thrown));
            return true;
        }
        if (news.isPresent()) {
            acknowledgements.sending(looked);
            rest(pictures.state(), Duration.ZERO);
            return send(ManagerMessage.newBuilder().setAssignments(news.get()).build());
        }
        if (acknowledgements.skipped(looked).isPresent()) {
            loop.tell(new Message.RevisionApplied(node, looked));
        }
        rest(pictures.state(), PollIntervals.IDLE);
        return true;
    }

    private Optional<Assignments> nextAssignments(Pictures pictures) {
        if (computed.isPresent() && !publisher.changedSince(computed.get())) {
            return Optional.empty();
        }
        computed = Optional.empty();
        var picture = pictures.picture(node);
        var news = assignments.next(picture, pictures.state());
        computed = Optional.of(picture).filter(_ -> assignments.isComplete());
        return news;
    }
}
