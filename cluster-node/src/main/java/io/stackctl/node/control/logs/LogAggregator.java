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
 * requested again, starting at the last forwarded line. That happens once all lines received from the stream have been
 * forwarded, because a crashed node may never report why the stream ended.
 */
/** Merges the log lines of one request from all nodes in timestamp order. Not thread-safe. */
final class LogAggregator implements AutoCloseable {
    private final AgentService agents;
    private final LogBroker broker;
    private final Ids ids;
    private final LogOptions options;
    private final MergedLines lines;
    private final LogMarks marks;
    private final Instant requestedAt = Instant.now();
    private final List<NodeLogStream> streams = new ArrayList<>();
    /** Streams that have ended but may still have lines to forward. */
    private final List<NodeLogStream> left = new ArrayList<>();

    private final SortedSet<TaskKey> known = new TreeSet<>();
    /** The tasks that existed when the request began. */
    private final SortedSet<TaskKey> first = new TreeSet<>();

    private final SortedSet<NodeId> missed = new TreeSet<>();
    /** How often the connection to each node was lost before the node had sent all lines. */
    private final SortedMap<NodeId, Integer> cuts = new TreeMap<>();
    /** Nodes that are up but not connected. After a leader change they need a moment to reconnect. */
    private final SortedMap<NodeId, Awaited> awaited = new TreeMap<>();

    private final ConcurrentLinkedQueue<String> warnings = new ConcurrentLinkedQueue<>();
    private boolean started;
    private long checkedAt = System.nanoTime();

    /** The last error reported for each node, to avoid repeating it: an engine that fails does so on every retry. */
    private final ConcurrentMap<NodeId, String> problems = new ConcurrentHashMap<>();

    /**
     * A node that has not connected yet.
     *
     * @param source reserves the node's place in the merge
     */
    private record Awaited(int source, long since) {}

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
        private volatile boolean cut;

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
            problem.filter(why -> !why.equals(problems.put(node, why)))
                    .ifPresent(why -> warnings.add("node " + hostname + ": " + why));
            ended = true;
            lines.end(source);
        }

        @Override
        public void broken() {
            if (options.getFollow()) {
                ended(Optional.empty());
            } else {
                cut = true;
                lines.end(source);
            }
        }
    }

    /**
     * Creates the reader.
     *
     * @param read the positions that the client has already read up to
     */
    LogAggregator(AgentService agents, LogBroker broker, Ids ids, LogOptions options, List<LogMark> read) {
        this.agents = agents;
        this.broker = broker;
        this.ids = ids;
        this.options = options;
        this.marks = new LogMarks(read);
        this.lines = new MergedLines(
                LogLimits.LINES_WAITING, options.getFollow() ? Optional.of(LogLimits.ORDER) : Optional.empty());
    }

    /** Requests logs for the tasks that have a container and have not been requested yet. */
    void requestLogs(ClusterState state, List<Task> tasks) throws InterruptedException {
        var byNode = new TreeMap<NodeId, List<Task>>();
        for (var task : tasks) {
            if (task.node().isPresent() && task.status().container().isPresent() && isWanted(task.key())) {
                byNode.computeIfAbsent(task.node().get(), _ -> new ArrayList<>())
                        .add(task);
            }
        }
        // Open every source before reading the first line, which may not be the earliest.
        var next = new ArrayList<NodeLogStream>();
        byNode.forEach((node, its) -> agents.session(node)
                .ifPresentOrElse(session -> next.addAll(open(state, node, session, its)), () -> await(state, node)));
        for (var one : next) {
            streams.add(one);
            if (!one.session.send(
                    ManagerMessage.newBuilder().setLogs(one.request).build())) {
                drop(state, one);
            }
        }
        started = true;
    }

    private boolean isWanted(TaskKey task) {
        if (!started) {
            first.add(task);
        }
        return !known.contains(task) && (options.getFollow() || first.contains(task));
    }

    private void await(ClusterState state, NodeId node) {
        boolean up = state.nodes()
                .get(node)
                .filter(known -> known.status().state() == Node.State.READY)
                .isPresent();
        var one = awaited.computeIfAbsent(node, _ -> new Awaited(lines.open(), System.nanoTime()));
        if (!up || System.nanoTime() - one.since > LogLimits.NODE_WAIT.toNanos()) {
            miss(state, node);
            lines.end(one.source);
        }
    }

    /** Whether some nodes may still connect or reconnect. */
    boolean awaits() {
        return !missed.containsAll(awaited.keySet())
                || !left.isEmpty()
                || streams.stream().anyMatch(one -> one.cut);
    }

    /** How long to wait for a line before checking the node sessions. */
    Duration pause() {
        return awaits() ? LogLimits.POLL : Limits.HEARTBEAT;
    }

    private List<NodeLogStream> open(ClusterState state, NodeId node, AgentSession session, List<Task> tasks) {
        var together = new LinkedHashMap<LogOptions, List<Task>>();
        tasks.forEach(task -> together.computeIfAbsent(wanted(task.key()), _ -> new ArrayList<>())
                .add(task));
        var opened = new ArrayList<NodeLogStream>();
        together.forEach((wanted, its) -> {
            var request = LogRequest.newBuilder().setId(ids.next()).setOptions(wanted);
            for (var task : its) {
                request.addTaskIds(task.id().value());
                marks.again(task.id().value()).ifPresent(request::addRead);
            }
            var keys = its.stream().map(Task::key).toList();
            known.addAll(keys);
            var one = new NodeLogStream(node, hostname(state, node), session, request.build(), keys);
            broker.subscribe(one.request.getId(), one);
            opened.add(one);
        });
        missed.remove(node);
        Optional.ofNullable(awaited.remove(node)).ifPresent(before -> lines.end(before.source));
        return opened;
    }

    /** For a task that started while following, request the entire log. */
    private LogOptions wanted(TaskKey task) {
        if (!started) {
            return options;
        }
        return first.contains(task)
                ? LogMarks.again(options, requestedAt)
                : options.toBuilder().setTail(LogMarks.ALL).build();
    }

    boolean isCheckDue() {
        return System.nanoTime() - checkedAt > pause().toNanos();
    }

    /**
     * Drops the streams of nodes whose sessions have ended, and streams that ended while their task is still running.
     */
    void check(ClusterState state) {
        checkedAt = System.nanoTime();
        for (var one : List.copyOf(streams)) {
            var session = agents.session(one.node);
            boolean lost = !session.equals(Optional.of(one.session));
            // Lines from a lost node may still be arriving, and they cannot be requested again until the node is back.
            boolean over = options.getFollow()
                    ? (lost && session.isPresent())
                            || (one.ended && (lost || one.tasks.stream().anyMatch(task -> runs(state, task))))
                    : lost || one.cut;
            if (over) {
                drop(state, one);
            }
        }
        for (var one : List.copyOf(left)) {
            if (!lines.isOpen(one.source)) {
                left.remove(one);
                // Tasks that are still running, or whose node returns, are requested again.
                known.removeAll(one.tasks);
            }
        }
    }

    private static boolean runs(ClusterState state, TaskKey key) {
        return state.tasks().get(key).filter(task -> task.phase().started()).isPresent();
    }

    private void drop(ClusterState state, NodeLogStream one) {
        streams.remove(one);
        broker.forget(one.request.getId());
        if (!options.getFollow() && one.ended) {
            return;
        }
        lines.end(one.source);
        if (options.getFollow() || cuts.merge(one.node, 1, Integer::sum) <= LogLimits.TRIES) {
            left.add(one);
        } else {
            miss(state, one.node);
        }
    }

    /** Warns once per node, however many tasks it has. */
    private void miss(ClusterState state, NodeId node) {
        if (missed.add(node)) {
            warnings.add("node " + hostname(state, node) + " is not available");
        }
    }

    private static String hostname(ClusterState state, NodeId id) {
        return state.nodes().get(id).map(node -> node.description().hostname()).orElse(id.value());
    }

    /** Returns the next line or warning. Returns empty on timeout, or if the line was already read. */
    Optional<LogLine> next(Duration limit) throws InterruptedException {
        var warning = Optional.ofNullable(warnings.poll());
        if (warning.isEmpty() && lines.over() && (options.getFollow() || awaits())) {
            TimeUnit.NANOSECONDS.sleep(limit.toNanos());
        }
        return warning.isPresent()
                ? warning.map(text -> LogLine.newBuilder().setWarning(text).build())
                : lines.next(limit).filter(marks::take);
    }

    /** Whether all lines have been read. */
    boolean over() {
        return lines.over() && warnings.isEmpty() && !awaits();
    }

    @Override
    public void close() {
        lines.close();
        streams.forEach(one -> broker.forget(one.request.getId()));
        try {
            for (var one : streams) {
                one.session.send(ManagerMessage.newBuilder()
                        .setCancelLogs(LogCancel.newBuilder().setId(one.request.getId()))
                        .build());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
