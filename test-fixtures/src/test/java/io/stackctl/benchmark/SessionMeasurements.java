package io.stackctl.benchmark;

import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.control.ControlPlane;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.image.manager.ImageDigests;
import io.stackctl.node.trust.Caller;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.StatusCodec;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.AppliedRevision;
import io.stackctl.wire.proto.DesiredMessage;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.Reports;
import io.stackctl.wire.proto.TaskAssignmentMessage;
import io.stackctl.wire.proto.TaskReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures one manager's work for many node sessions when one of many tasks on a single network is replaced. The nodes
 * have no engines: each acknowledges its assignments immediately.
 */
final class SessionMeasurements {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int NODES = 500;
    private static final int TASKS_OF_NODE = 20;
    private static final int CHANGES = 20;

    private SessionMeasurements() {}

    /** Doubling the nodes and tasks should at most double the cost of one change. */
    static void measure(Figures figures) throws Exception {
        for (int nodes : List.of(NODES / 4, NODES / 2, NODES)) {
            measure(figures, nodes);
        }
    }

    static void measure(Figures figures, int nodes) throws Exception {
        var cluster = new LargeCluster(nodes, 1, 1, nodes * TASKS_OF_NODE, 1);
        var store = new MemoryStore(cluster.state());
        var manager = new ControlPlane(
                store,
                Peers.none(LargeCluster.nodeId(0)),
                new ImageDigests((_, _) -> Optional.empty()),
                Optional::empty,
                Throwable::printStackTrace);
        var name = "many-sessions-" + nodes;
        var builder = InProcessServerBuilder.forName(name).intercept(Caller.local());
        manager.services().forEach(builder::addService);
        var server = builder.build().start();
        var channel = InProcessChannelBuilder.forName(name).build();
        manager.start();
        var _ = manager.awaitLeading(LIMIT);
        var sessions = IntStream.range(0, nodes)
                .mapToObj(index -> new Session(channel, store.state(), LargeCluster.nodeId(index)))
                .toList();
        Await.until(
                "all nodes have their desired state",
                LIMIT,
                () -> sessions.stream().allMatch(session -> session.reported > 0));
        for (int change = 0; change <= 2 * CHANGES; change++) {
            sessions.forEach(Session::forget);
            double began = processorTime();
            long begin = System.nanoTime();
            int replica = 7 * change;
            sessions.get(replica % nodes)
                    .fail(cluster.task(0, replica, 0, Serving.PENDING).key());
            awaitAll(sessions, replaced(store, replica));
            if (change > CHANGES) {
                var size = "%d nodes, %,d tasks, one replaced: ".formatted(nodes, nodes * TASKS_OF_NODE);
                figures.add(size + "processor time", "ms", 1e3 * (processorTime() - began));
                figures.add(size + "until all nodes follow", Duration.ofNanos(last(sessions) - begin));
                var bytes = sessions.stream()
                        .map(session -> session.bytes.get())
                        .sorted()
                        .toList();
                figures.add(size + "told to most nodes", "bytes", bytes.get(nodes / 2));
                figures.add(size + "told to the node with the new task", "bytes", bytes.getLast());
            }
        }
        sessions.forEach(Session::end);
        channel.shutdown();
        var _ = channel.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS);
        server.shutdownNow();
        manager.close();
    }

    /** The time at which the last node received an update. */
    private static long last(List<Session> sessions) {
        return sessions.stream().mapToLong(session -> session.reported).max().orElseThrow();
    }

    private static void awaitAll(List<Session> sessions, Revision revision) {
        Await.until(
                "all nodes have applied revision " + revision,
                LIMIT,
                () -> sessions.stream().allMatch(session -> session.follows.compareTo(revision) >= 0));
    }

    /** The revision since which the replacement task is serving. */
    private static Revision replaced(MemoryStore store, int replica) {
        return Await.value(
                "a replacement task is serving",
                LIMIT,
                () -> store.state()
                        .tasks()
                        .of(LargeCluster.serviceId(0))
                        .values()
                        .filter(task -> task.slot().equals(new Slot.Replica(replica + 1)))
                        .flatMap(task -> task.alive() && task.serving() instanceof Serving.In(var since)
                                ? Stream.of(since)
                                : Stream.empty())
                        .filter(since -> since.compareTo(new Revision(1)) > 0)
                        .findFirst());
    }

    /** The CPU time of this process, in seconds. */
    private static double processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    /** The node's side of a session. It immediately reports every task as being in its desired state. */
    private static final class Session implements StreamObserver<ManagerMessage> {
        private final StreamObserver<AgentMessage> manager;
        private long reports;
        private volatile Revision follows = Revision.ZERO;
        private final AtomicLong bytes = new AtomicLong();
        private volatile long reported;

        Session(ManagedChannel channel, ClusterState state, NodeId node) {
            manager = AgentsGrpc.newStub(channel).session(this);
            var description = state.nodes().get(node).orElseThrow().description();
            send(AgentMessage.newBuilder()
                    .setHello(Hello.newBuilder()
                            .setNodeId(node.value())
                            .setIncarnation(1)
                            .setDescription(NodeCodec.toMessage(description)))
                    .build());
        }

        private synchronized void send(AgentMessage message) {
            manager.onNext(message);
        }

        void forget() {
            bytes.set(0);
        }

        synchronized void end() {
            manager.onCompleted();
        }

        void fail(TaskKey task) {
            report(List.of(report(task.service().value(), task.task().value(), Phase.FAILED)));
        }

        private synchronized void report(List<TaskReport> update) {
            reports++;
            send(AgentMessage.newBuilder()
                    .setReports(Reports.newBuilder().setSequence(reports).addAllReports(update))
                    .build());
        }

        private static TaskReport report(String service, String task, Phase phase) {
            return TaskReport.newBuilder()
                    .setServiceId(service)
                    .setTaskId(task)
                    .setStatus(StatusCodec.toMessage(Status.of(phase, Instant.now(), "")))
                    .build();
        }

        @Override
        public void onNext(ManagerMessage message) {
            if (!message.hasAssignments()) {
                return;
            }
            // The in-process transport does not serialize messages, so do it here.
            bytes.addAndGet(message.toByteArray().length);
            var assignments = message.getAssignments();
            if (!assignments.getComplete() && assignments.getTasksCount() > 0) {
                report(assignments.getTasksList().stream().map(Session::done).toList());
            }
            reported = System.nanoTime();
            follows = new Revision(assignments.getRevision());
            send(AgentMessage.newBuilder()
                    .setApplied(AppliedRevision.newBuilder().setRevision(assignments.getRevision()))
                    .build());
        }

        private static TaskReport done(TaskAssignmentMessage task) {
            var phase = task.getDesired() == DesiredMessage.DESIRED_READY
                    ? Phase.READY
                    : task.getDesired() == DesiredMessage.DESIRED_RUNNING ? Phase.RUNNING : Phase.SHUTDOWN;
            return report(task.getServiceId(), task.getTaskId(), phase);
        }

        @Override
        public void onError(Throwable cause) {
            cause.printStackTrace();
        }

        @Override
        public void onCompleted() {}
    }
}
