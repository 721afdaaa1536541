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
import io.stackctl.node.limits.Looks;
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
 * The session tells a node its picture, then what changed in it. It looks at the newest pictures whenever the state
 * moved, so a slow node skips revisions and never falls behind for good.
 *
 * A node acknowledges the revision that its names and load balancers follow. Most revisions change nothing for most
 * nodes: those are not sent. A node that follows all it was told follows them as well, so the session says so in its
 * place. While many revisions come and bring it nothing, it looks at some of them only: else each write would wake the
 * session of every node.
 */
/** The manager's end of one node's session: one thread that sends, and the acknowledgements that come back. */
public final class AgentSession {
    private static final ManagerMessage HEARTBEAT = ManagerMessage.newBuilder()
            .setHeartbeat(Heartbeat.getDefaultInstance())
            .build();

    private final NodeId node;
    private final AssignmentFeed assignments;
    private final StandingFeed standing;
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
    /** When the newest revision was looked at, if it brought this node nothing. */
    private OptionalLong idleLook = OptionalLong.empty();

    private final Acknowledgements acknowledgements = new Acknowledgements();
    private volatile boolean over;
    private volatile long heardAt = System.nanoTime();
    private final Pace pace;

    /**
     * Who is at the other end.
     *
     * @param remote silence may mean that the node is gone, and nobody says so
     * @param takesPieces contents may come in pieces
     * @param takesCommands it runs commands in containers
     * @param takesHostQuestions it looks at its machine when asked
     * @param formats the highest log format whose fields it knows: it would refuse a message with others
     */
    public record Peer(
            NodeId node,
            boolean remote,
            boolean takesPieces,
            boolean takesCommands,
            boolean takesHostQuestions,
            int formats) {}

    /** One session; {@code number}: of this manager's sessions. */
    public AgentSession(
            Peer peer,
            long number,
            Publisher publisher,
            ControlLoop loop,
            Outbox<ManagerMessage> outbox,
            Function<NodeId, Optional<Integer>> votesAs) {
        this.standing = new StandingFeed(votesAs);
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
        this.pace = new Pace(heartbeat());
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

    /** Sends until the session is over. */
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
                    Status.UNAVAILABLE.withDescription("the session is over").asException());
        }
    }

    void end() {
        over = true;
    }

    /** The node said something. */
    void heard() {
        heardAt = System.nanoTime();
    }

    /** How long it has said nothing. */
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

    /** The node's names and load balancers follow that revision. */
    void applied(Revision revision) throws InterruptedException {
        loop.tell(new Message.Followed(node, acknowledgements.applied(revision)));
    }

    /** Tells the node that its reports up to that number are in the state. */
    void accept(long reports) throws InterruptedException {
        send(ManagerMessage.newBuilder()
                .setAccepted(ReportsAccepted.newBuilder().setSequence(reports))
                .build());
    }

    /**
     * Sends when the node can take it. False when the session is over, or the node is lost: a machine that lost its power
     * while something large was on its way takes nothing more, and must not be waited for longer than any other.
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

    /** What a leader knows of a node it has heard in its own term: in another one, its own too, the node greets anew. */
    private boolean leads() {
        return term.isPresent() && term.equals(loop.leadership());
    }

    private void sendPictures() throws InterruptedException {
        long spoke = System.nanoTime();
        while (!over && !outbox.over() && !publisher.closed() && leads() && !lost()) {
            restAfterIdleLook();
            var pictures = publisher.after(looked, assignments.hasPieces() ? Duration.ZERO : heartbeat());
            boolean news = !looked.equals(Revision.ZERO)
                    && !pictures.state().revision().equals(looked);
            if (news && publisher.givesWay(node)) {
                pictures = publisher.after(pictures.state().revision(), Looks.HEAD_START);
            }
            if (!sendStanding(pictures.state()) || !sendPiece(pictures.state())) {
                return;
            }
            // Also while the state changes all the time, and nothing of it is for this node.
            if (System.nanoTime() - spoke >= heartbeat().toNanos()) {
                send(HEARTBEAT);
                spoke = System.nanoTime();
            }
            if (!pictures.state().revision().equals(looked) && !sendPicture(pictures)) {
                return;
            }
        }
    }

    private void restAfterIdleLook() throws InterruptedException {
        if (idleLook.isPresent()) {
            long left = idleLook.getAsLong() + Looks.IDLE.toNanos() - System.nanoTime();
            idleLook = OptionalLong.empty();
            TimeUnit.NANOSECONDS.sleep(left);
        }
    }

    /** False when the session is over, as it is for a node that was removed. */
    private boolean sendStanding(ClusterState state) throws InterruptedException {
        var self = state.nodes().get(node);
        if (self.isEmpty()) {
            return false;
        }
        var news = standing.next(self.get(), state, heartbeat());
        if (news.isEmpty()) {
            return true;
        }
        pace.tell(heartbeat());
        return send(ManagerMessage.newBuilder().setStanding(news.get()).build());
    }

    /** One at a time, so that what is urgent is never behind more than one. */
    private boolean sendPiece(ClusterState state) throws InterruptedException {
        var piece = assignments.nextPiece(state);
        return piece.isEmpty()
                || send(ManagerMessage.newBuilder().setPiece(piece.get()).build());
    }

    /** False when the session is over. */
    private boolean sendPicture(Pictures pictures) throws InterruptedException {
        looked = pictures.state().revision();
        if (!publisher.assigning()) {
            return true;
        }
        Optional<Assignments> news;
        try {
            news = assignments.next(pictures.picture(node), pictures.state());
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError thrown) {
            // No workload is to blame. The node keeps what it has and is reported as out of sync; the next revision
            // retries.
            record(Bug.of(thrown));
            return true;
        }
        if (news.isPresent()) {
            acknowledgements.sending(looked);
            return send(ManagerMessage.newBuilder().setAssignments(news.get()).build());
        }
        if (acknowledgements.skipped(looked).isPresent()) {
            loop.tell(new Message.Followed(node, looked));
        }
        idleLook = OptionalLong.of(System.nanoTime());
        return true;
    }
}
