package io.stackctl.node.control.logs;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.control.session.AgentService;
import io.stackctl.node.control.session.AgentSession;
import io.stackctl.node.control.session.LogBroker;
import io.stackctl.node.io.MergedLines;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.limits.LogLimits;
import io.stackctl.wire.LogMarks;
import io.stackctl.wire.proto.LogCancel;
import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.LogMark;
import io.stackctl.wire.proto.LogOptions;
import io.stackctl.wire.proto.LogRequest;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;

/*
 * When following, no node is ever dropped, however often its session or engine fails: an interrupted stream is
 * requested again, starting at the last forwarded line. The new request is sent once all lines received from the stream
 * have been forwarded, because a crashed node may never report why the stream ended.
 */
/** Merges the log lines of one request from all nodes in timestamp order. Not thread-safe. */
final class LogAggregator implements AutoCloseable {
    private final AgentService agents;
    private final LogBroker broker;
    private final Ids ids;
    private final LogOptions options;
    private final MergedLines lines;
    private final LogMarks readPositions;
    private final Instant requestedAt = Instant.now();
    private final List<NodeLogStream> streams = new ArrayList<>();
    /** Streams that have ended but may still have lines to forward. */
    private final List<NodeLogStream> draining = new ArrayList<>();

    private final SortedSet<TaskKey> requestedTasks = new TreeSet<>();
    /** The tasks that existed when the request began. */
    private final SortedSet<TaskKey> initialTasks = new TreeSet<>();

    private final SortedSet<NodeId> unavailable = new TreeSet<>();
    /** How often the connection to each node was lost before the node had sent all lines. */
    private final SortedMap<NodeId, Integer> disconnects = new TreeMap<>();
    /** Nodes that are up but not connected. After a leader change they need a moment to reconnect. */
    private final SortedMap<NodeId, PendingNode> pendingNodes = new TreeMap<>();

    private final ConcurrentLinkedQueue<String> warnings = new ConcurrentLinkedQueue<>();
    private boolean started;
    private long checkedAt = System.nanoTime();

    /** The last error reported for each node, to avoid repeating it: an engine that fails does so on every retry. */
    private final ConcurrentMap<NodeId, String> problems = new ConcurrentHashMap<>();

    /**
     * A node that has not connected yet.
     *
     * @param source the node's input to the timestamp merge, opened early so that the merge waits for the node's lines
     */
    private record PendingNode(int source, Deadline deadline) {}

    /** A log request sent to one node. */
    private final class NodeLogStream implements LogBroker.LogSubscriber {
        private final NodeId node;
        private final String hostname;
        private final AgentSession session;
        private final LogRequest request;
        private final List<TaskKey> tasks;
        private final int source = lines.open();
        private volatile boolean ended;
        /** Whether the stream broke. Lines that were not forwarded are requested again. */
        private volatile boolean interrupted;

        NodeLogStream(NodeId node, String hostname, AgentSession session, LogRequest request, List<TaskKey> tasks) {
            this.node = node;
            this.hostname = hostname;
            this.session = session;
            this.request = request;
            this.tasks = tasks;
        }

        @Override
        public void line(LogLine line) throws InterruptedException {
            lines.put(source, line);
        }

        @Override
        public void ended(Optional<String> problem) {
            problem.filter(reason -> !reason.equals(problems.put(node, reason)))
                    .ifPresent(reason -> warnings.add("node " + hostname + ": " + reason));
            ended = true;
            lines.end(source);
        }

        @Override
        public void connectionLost() {
            if (options.getFollow()) {
                ended(Optional.empty());
            } else {
                interrupted = true;
                lines.end(source);
            }
        }
    }

    /**
     * Creates the aggregator.
     *
     * @param positions the positions that the client has already read up to
     */
    LogAggregator(AgentService agents, LogBroker broker, Ids ids, LogOptions options, List<LogMark> positions) {
        this.agents = agents;
        this.broker = broker;
        this.ids = ids;
        this.options = options;
        this.readPositions = new LogMarks(positions);
        this.lines = new MergedLines(
                LogLimits.MAX_QUEUED_LINES,
                options.getFollow() ? Optional.of(LogLimits.REORDER_DELAY) : Optional.empty());
    }

    /** Requests logs for the tasks that have a container and have not been requested yet. */
    void requestLogs(ClusterState state, List<Task> tasks) throws InterruptedException {
        var byNode = new TreeMap<NodeId, List<Task>>();
        for (var task : tasks) {
            if (task.node().isPresent() && task.status().container().isPresent() && needsRequest(task.key())) {
                byNode.computeIfAbsent(task.node().get(), _ -> new ArrayList<>())
                        .add(task);
            }
        }
        // Open every source before reading the first line, which may not be the earliest.
        var next = new ArrayList<NodeLogStream>();
        byNode.forEach((node, group) -> agents.session(node)
                .ifPresentOrElse(
                        session -> next.addAll(open(state, node, session, group)), () -> markPending(state, node)));
        for (var stream : next) {
            streams.add(stream);
            if (!stream.session.send(
                    ManagerMessage.newBuilder().setLogs(stream.request).build())) {
                drop(state, stream);
            }
        }
        started = true;
    }

    private boolean needsRequest(TaskKey task) {
        if (!started) {
            initialTasks.add(task);
        }
        return !requestedTasks.contains(task) && (options.getFollow() || initialTasks.contains(task));
    }

    private void markPending(ClusterState state, NodeId node) {
        boolean up = state.nodes()
                .get(node)
                .filter(stored -> stored.status().state() == Node.State.READY)
                .isPresent();
        var pending = pending(node);
        if (!up || pending.deadline.hasExpired()) {
            markUnavailable(state, node);
            lines.end(pending.source);
        }
    }

    private PendingNode pending(NodeId node) {
        return pendingNodes.computeIfAbsent(
                node, _ -> new PendingNode(lines.open(), Deadline.after(LogLimits.NODE_TIMEOUT)));
    }

    /** Whether some nodes may still connect or reconnect. */
    boolean hasPendingNodes() {
        return !unavailable.containsAll(pendingNodes.keySet())
                || !draining.isEmpty()
                || streams.stream().anyMatch(stream -> stream.interrupted);
    }

    /** How long to wait for a line before checking the node sessions. */
    Duration pollInterval() {
        return hasPendingNodes() ? LogLimits.POLL_INTERVAL : Limits.HEARTBEAT_INTERVAL;
    }

    private List<NodeLogStream> open(ClusterState state, NodeId node, AgentSession session, List<Task> tasks) {
        var byOptions = new LinkedHashMap<LogOptions, List<Task>>();
        tasks.forEach(task -> byOptions
                .computeIfAbsent(optionsFor(task.key()), _ -> new ArrayList<>())
                .add(task));
        var opened = new ArrayList<NodeLogStream>();
        byOptions.forEach((taskOptions, group) -> {
            var request = LogRequest.newBuilder().setId(ids.next()).setOptions(taskOptions);
            for (var task : group) {
                request.addTaskIds(task.id().value());
                readPositions.resume(task.id().value()).ifPresent(request::addRead);
            }
            var keys = group.stream().map(Task::key).toList();
            requestedTasks.addAll(keys);
            var stream = new NodeLogStream(node, hostname(state, node), session, request.build(), keys);
            broker.subscribe(stream.request.getId(), stream);
            opened.add(stream);
        });
        unavailable.remove(node);
        Optional.ofNullable(pendingNodes.remove(node)).ifPresent(before -> lines.end(before.source));
        return opened;
    }

    /** For a task that started while following, request the entire log. */
    private LogOptions optionsFor(TaskKey task) {
        if (!started) {
            return options;
        }
        return initialTasks.contains(task)
                ? LogMarks.resumeOptions(options, requestedAt)
                : options.toBuilder().setTail(LogMarks.ALL).build();
    }

    boolean isCheckDue() {
        return System.nanoTime() - checkedAt > pollInterval().toNanos();
    }

    /**
     * Drops the streams of nodes whose sessions have ended, and streams that ended while their task is still running.
     */
    void check(ClusterState state) {
        checkedAt = System.nanoTime();
        for (var stream : List.copyOf(streams)) {
            var session = agents.session(stream.node);
            boolean lost = !session.equals(Optional.of(stream.session));
            // When following, keep a lost node's stream until it ends or the node is back: its lines may still be
            // arriving, and cannot be requested again before then.
            boolean shouldDrop = options.getFollow()
                    ? (lost && session.isPresent())
                            || (stream.ended
                                    && (lost || stream.tasks.stream().anyMatch(task -> isRunning(state, task))))
                    : lost || stream.interrupted;
            if (shouldDrop) {
                drop(state, stream);
            }
        }
        for (var stream : List.copyOf(draining)) {
            if (!lines.isOpen(stream.source)) {
                draining.remove(stream);
                // Tasks that are still running, or whose node returns, are requested again.
                requestedTasks.removeAll(stream.tasks);
                if (!options.getFollow()) {
                    // The request must not end before the node has either responded again or been reported.
                    var _ = pending(stream.node);
                }
            }
        }
        // Also covers a node whose tasks have been deleted, and are therefore not requested again.
        pendingNodes.forEach((node, pending) -> {
            if (!options.getFollow() && pending.deadline.hasExpired()) {
                markUnavailable(state, node);
                lines.end(pending.source);
            }
        });
    }

    private static boolean isRunning(ClusterState state, TaskKey key) {
        return state.tasks().get(key).filter(task -> task.phase().started()).isPresent();
    }

    private void drop(ClusterState state, NodeLogStream stream) {
        streams.remove(stream);
        broker.forget(stream.request.getId());
        if (!options.getFollow() && stream.ended) {
            return;
        }
        lines.end(stream.source);
        if (options.getFollow() || disconnects.merge(stream.node, 1, Integer::sum) <= LogLimits.MAX_ATTEMPTS) {
            draining.add(stream);
        } else {
            markUnavailable(state, stream.node);
        }
    }

    /** Warns once per node, however many tasks it has. */
    private void markUnavailable(ClusterState state, NodeId node) {
        if (unavailable.add(node)) {
            warnings.add("node " + hostname(state, node) + " is not available");
        }
    }

    private static String hostname(ClusterState state, NodeId id) {
        return state.nodes().get(id).map(node -> node.description().hostname()).orElse(id.value());
    }

    /** Returns the next line or warning. Returns empty on timeout, or if the line was already read. */
    Optional<LogLine> next(Duration timeout) throws InterruptedException {
        var warning = Optional.ofNullable(warnings.poll());
        if (warning.isEmpty() && lines.isExhausted() && (options.getFollow() || hasPendingNodes())) {
            TimeUnit.NANOSECONDS.sleep(timeout.toNanos());
        }
        return warning.isPresent()
                ? warning.map(text -> LogLine.newBuilder().setWarning(text).build())
                : lines.next(timeout).filter(readPositions::accept);
    }

    /** Whether all lines have been read. */
    boolean isFinished() {
        return lines.isExhausted() && warnings.isEmpty() && !hasPendingNodes();
    }

    @Override
    public void close() {
        lines.close();
        streams.forEach(stream -> broker.forget(stream.request.getId()));
        try {
            for (var stream : streams) {
                stream.session.send(ManagerMessage.newBuilder()
                        .setCancelLogs(LogCancel.newBuilder().setId(stream.request.getId()))
                        .build());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
