package io.stackctl.node.agent;

import io.grpc.Status;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.agent.link.ManagerLink.CommandStream;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.agent.link.ManagerLink.LogSink;
import io.stackctl.node.agent.link.ManagerLink.Session;
import io.stackctl.view.Comparisons;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NodeStateDelta;
import io.stackctl.wire.DesiredNodeStateCodec;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.ContentPiece;
import io.stackctl.wire.proto.LogChunk;
import io.stackctl.wire.proto.LogOptions;
import io.stackctl.wire.proto.LogRequest;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.ReportsAccepted;
import io.stackctl.wire.proto.Welcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** The manager side of an agent's sessions, driven by the test. */
final class FakeManager implements ManagerLink {
    final List<AgentMessage> received = new CopyOnWriteArrayList<>();
    final List<LogChunk> chunks = new CopyOnWriteArrayList<>();
    volatile boolean accepting = true;
    /** Whether a quorum confirms this manager's leadership. */
    volatile boolean confirms = true;

    /** Whether new sessions fail as those of a leader that cannot read the Hello message. */
    volatile boolean rejectsHello;

    volatile boolean reachable = true;
    /** How often the agent reported this manager's state as outdated. */
    final AtomicInteger outdated = new AtomicInteger();

    final FakeClient client = new FakeClient();

    private volatile String cluster = WorkerFixture.OWNER.cluster().value();
    private final AtomicInteger sessions = new AtomicInteger();
    private volatile BlockingQueue<Optional<ManagerMessage>> toAgent = new LinkedBlockingQueue<>();
    private volatile Optional<Status> failure = Optional.empty();
    private long sequence;

    int sessions() {
        return sessions.get();
    }

    void belongTo(String other) {
        cluster = other;
    }

    void send(DesiredNodeState nodeState) {
        send(DesiredNodeStateCodec.toMessage(nodeState));
    }

    /** {@code precedence} is that of the cluster state that the desired state comes from. */
    void send(DesiredNodeState nodeState, long precedence) {
        send(DesiredNodeStateCodec.toMessage(nodeState).setPrecedence(precedence));
    }

    void send(DesiredNodeState before, DesiredNodeState after) {
        send(DesiredNodeStateCodec.toMessage(NodeStateDelta.between(before, after, Comparisons.UNCACHED))
                .setRevision(after.revision().value()));
    }

    void send(ContentPiece piece) {
        send(ManagerMessage.newBuilder().setPiece(piece).build());
    }

    void skipSequence() {
        sequence++;
    }

    void send(Assignments.Builder assignments) {
        sequence++;
        send(ManagerMessage.newBuilder()
                .setAssignments(assignments.setSequence(sequence))
                .build());
    }

    void requestLogs(String task) {
        send(ManagerMessage.newBuilder()
                .setLogs(LogRequest.newBuilder()
                        .setId("request-1")
                        .addTaskIds(task)
                        .setOptions(LogOptions.newBuilder().setTail(-1)))
                .build());
    }

    void send(ManagerMessage message) {
        toAgent.add(Optional.of(message));
    }

    void failSession(Status status) {
        failure = Optional.of(status);
        endSession();
    }

    void endSession() {
        toAgent.add(Optional.empty());
    }

    @Override
    public Session open() throws LinkBroken {
        if (!reachable) {
            throw new LinkBroken("no connection");
        }
        var queue = new LinkedBlockingQueue<Optional<ManagerMessage>>();
        queue.add(Optional.of(ManagerMessage.newBuilder()
                        .setWelcome(Welcome.newBuilder().setClusterId(cluster).setHeartbeatMillis(50))
                        .build())
                .filter(_ -> !rejectsHello));
        if (rejectsHello) {
            failure = Optional.of(Status.INVALID_ARGUMENT);
        }
        toAgent = queue;
        sequence = 0;
        sessions.incrementAndGet();
        return new Session() {
            @Override
            public void send(AgentMessage message) {
                received.add(message);
                if (message.hasHeartbeat() && message.getHeartbeat().getNumber() > 0 && confirms) {
                    queue.add(Optional.of(ManagerMessage.newBuilder()
                            .setHeartbeat(message.getHeartbeat())
                            .build()));
                }
                if (message.hasReports() && accepting) {
                    queue.add(Optional.of(ManagerMessage.newBuilder()
                            .setAccepted(ReportsAccepted.newBuilder()
                                    .setSequence(message.getReports().getSequence()))
                            .build()));
                }
            }

            @Override
            public Optional<ManagerMessage> receive() throws InterruptedException, LinkBroken {
                var message = queue.take();
                var status = failure;
                if (message.isEmpty() && status.isPresent()) {
                    failure = Optional.empty();
                    throw new LinkBroken(status.get().toString(), status.get().asException());
                }
                return message;
            }

            @Override
            public void markOutdated() {
                outdated.incrementAndGet();
            }

            @Override
            public void finish() {
                // A manager ends the session once the agent has finished sending.
                queue.add(Optional.empty());
            }

            @Override
            public void close() {
                queue.add(Optional.empty());
            }
        };
    }

    @Override
    public CommandStream openCommand() {
        return client;
    }

    @Override
    public LogSink publishLogs() {
        return new LogSink() {
            @Override
            public boolean send(LogChunk chunk) {
                chunks.add(chunk);
                return true;
            }

            @Override
            public void finish() {}

            @Override
            public void close() {}
        };
    }
}
