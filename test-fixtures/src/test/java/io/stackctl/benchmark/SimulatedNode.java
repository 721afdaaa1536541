package io.stackctl.benchmark;

import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.node.agent.link.GrpcManagerLink;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.member.peer.KnownManagers;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.StatusCodec;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AppliedRevision;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.Described;
import io.stackctl.wire.proto.Heartbeat;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.NodeDescriptionMessage;
import io.stackctl.wire.proto.Reports;
import io.stackctl.wire.proto.ResumePoint;
import io.stackctl.wire.proto.TaskAssignmentMessage;
import io.stackctl.wire.proto.TaskReport;
import io.stackctl.wire.retry.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A worker whose tasks reach their desired state immediately. It finds the leader and keeps its TLS session with the
 * agent's own link, timeouts and backoff, but does not apply DNS records or routes.
 */
final class SimulatedNode implements AutoCloseable {
    private final NodeId id;
    private final NodeDescriptionMessage description;
    private final KnownManagers managers;
    private final SimulatedFleet.Totals totals;
    private final Semaphore connecting;
    private final Thread thread = Thread.ofVirtual().unstarted(this::run);

    /** The image of each running task, by task ID. */
    private final Map<String, String> running = new HashMap<>();

    private final AtomicInteger sessions = new AtomicInteger();
    private volatile boolean frozen;
    private volatile Duration heartbeat = Limits.HEARTBEAT_INTERVAL;

    /** Like the agent, the node sends a heartbeat only if it has sent nothing else. */
    private volatile long sentAt = System.nanoTime();

    private ResumePoint resumePoint = ResumePoint.getDefaultInstance();
    private long reports;
    private boolean hasPermit;

    SimulatedNode(
            NodeId id,
            Node.Description description,
            KnownManagers managers,
            SimulatedFleet.Totals totals,
            Semaphore connecting) {
        this.connecting = connecting;
        this.id = id;
        this.description = NodeCodec.toMessage(description);
        this.managers = managers;
        this.totals = totals;
    }

    void start() {
        thread.start();
    }

    /** The number of sessions in which the node has received or resumed its desired state. */
    int sessions() {
        return sessions.get();
    }

    /** Stops responding without closing the connection, as a host does that loses power. */
    synchronized void freeze() {
        frozen = true;
        List.copyOf(running.keySet()).forEach(this::stop);
    }

    private void run() {
        var pauses = new Backoff(AgentLimits.MIN_RECONNECT_DELAY, AgentLimits.MAX_RECONNECT_DELAY);
        var link = new GrpcManagerLink(managers);
        try {
            while (!frozen) {
                connecting.acquire();
                hasPermit = true;
                try (var session = link.open()) {
                    serve(session, pauses);
                } catch (LinkBroken _) {
                    // The link has chosen the next manager to try.
                } finally {
                    releasePermit();
                }
                long pause = pauses.next().toNanos();
                TimeUnit.NANOSECONDS.sleep(ThreadLocalRandom.current().nextLong(pause / 2, pause + 1));
            }
        } catch (InterruptedException _) {
            // The benchmark has ended.
        }
    }

    private void releasePermit() {
        if (hasPermit) {
            hasPermit = false;
            connecting.release();
        }
    }

    private void serve(ManagerLink.Session session, Backoff pauses) throws LinkBroken, InterruptedException {
        var hello = Hello.newBuilder()
                .setNodeId(id.value())
                .setIncarnation(1)
                .setDescription(description)
                .setResumePoint(resumePoint);
        // An agent greets in the oldest format, and describes itself fully once it knows the cluster's format.
        send(
                session,
                FieldFormats.withoutNewerFields(
                        AgentMessage.newBuilder().setHello(hello).build(), Feature.MINIMUM_FORMAT));
        var heartbeats = Thread.ofVirtual().start(() -> beat(session));
        try {
            for (var message = session.receive(); message.isPresent(); message = session.receive()) {
                releasePermit();
                totals.bytes().add(message.get().getSerializedSize());
                if (message.get().hasMembership()) {
                    heartbeat = Duration.ofMillis(message.get().getMembership().getHeartbeatMillis());
                    session.membershipReceived(message.get().getMembership());
                    send(
                            session,
                            AgentMessage.newBuilder()
                                    .setDescribed(Described.newBuilder().setDescription(description))
                                    .build());
                } else if (message.get().hasAssignments()) {
                    pauses.reset();
                    totals.updates().increment();
                    apply(session, message.get().getAssignments());
                }
            }
        } finally {
            heartbeats.interrupt();
        }
    }

    private void beat(ManagerLink.Session session) {
        try {
            while (!frozen) {
                long left = heartbeat.toNanos() - (System.nanoTime() - sentAt);
                if (left > 0) {
                    TimeUnit.NANOSECONDS.sleep(left);
                } else {
                    send(
                            session,
                            AgentMessage.newBuilder()
                                    .setHeartbeat(Heartbeat.getDefaultInstance())
                                    .build());
                }
            }
        } catch (LinkBroken | InterruptedException _) {
            // The receiving thread notices the end of the session too.
        }
    }

    private synchronized void apply(ManagerLink.Session session, Assignments assignments)
            throws LinkBroken, InterruptedException {
        if (frozen) {
            return;
        }
        if (assignments.getComplete()) {
            List.copyOf(running.keySet()).forEach(this::stop);
        }
        if (assignments.hasTransit()) {
            totals.own().add(assignments.getTransit().getOwn());
            totals.down().addAll(assignments.getTransit().getDownList());
        }
        assignments.getRemovedTasksList().forEach(key -> stop(key.substring(key.indexOf('/') + 1)));
        if (assignments.getTasksCount() > 0) {
            var batch = Reports.newBuilder().setSequence(++reports);
            assignments.getTasksList().forEach(task -> batch.addReports(carryOut(task)));
            send(session, AgentMessage.newBuilder().setReports(batch).build());
        }
        send(
                session,
                AgentMessage.newBuilder()
                        .setApplied(AppliedRevision.newBuilder().setRevision(assignments.getRevision()))
                        .build());
        resumePoint = assignments.getResumePoint();
        if (assignments.getComplete() || assignments.getResumed()) {
            sessions.incrementAndGet();
        }
    }

    private TaskReport carryOut(TaskAssignmentMessage task) {
        var phase = switch (task.getDesired()) {
            case DESIRED_READY -> Phase.READY;
            case DESIRED_RUNNING -> Phase.RUNNING;
            default -> Phase.SHUTDOWN;
        };
        var image = task.getSpec().getContainer().getImage();
        if (phase != Phase.RUNNING) {
            stop(task.getTaskId());
        } else if (running.put(task.getTaskId(), image) == null) {
            totals.running().merge(image, 1, Integer::sum);
        }
        return TaskReport.newBuilder()
                .setServiceId(task.getServiceId())
                .setTaskId(task.getTaskId())
                .setStatus(StatusCodec.toMessage(Status.of(phase, Instant.now(), "")))
                .build();
    }

    private void stop(String task) {
        Optional.ofNullable(running.remove(task))
                .ifPresent(image -> totals.running().merge(image, -1, Integer::sum));
    }

    private synchronized void send(ManagerLink.Session session, AgentMessage message)
            throws LinkBroken, InterruptedException {
        if (!frozen) {
            session.send(message);
            sentAt = System.nanoTime();
        }
    }

    @Override
    public void close() {
        frozen = true;
        thread.interrupt();
        managers.close();
    }
}
