package io.stackctl.node.agent;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.agent.link.ManagerLink.LogSink;
import io.stackctl.node.agent.task.ContainerRuns;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.ContainerRuntime.LogFrame;
import io.stackctl.node.docker.ContainerRuntime.LogQuery;
import io.stackctl.node.docker.ContainerRuntime.LogStream;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.io.MergedLines;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.node.limits.LogLimits;
import io.stackctl.wire.LogMarks;
import io.stackctl.wire.proto.LogChunk;
import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.LogMark;
import io.stackctl.wire.proto.LogRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams container logs, in timestamp order, to the managers that requested them. A request has one thread per task
 * and bounded queues, so a slow client only slows down reading from the engine.
 */
final class TaskLogs {
    private static final Logger LOG = LoggerFactory.getLogger(TaskLogs.class);

    private final NodeId node;
    private final ManagerLink link;
    private final Worker worker;
    private final ContainerRuntime runtime;
    private final FairLimit requests = new FairLimit(LogLimits.MAX_REQUESTS);
    private final Map<String, Publication> publications = new ConcurrentHashMap<>();

    TaskLogs(NodeId node, ManagerLink link, Worker worker, ContainerRuntime runtime) {
        this.node = node;
        this.link = link;
        this.worker = worker;
        this.runtime = runtime;
    }

    /** Starts streaming the requested logs without blocking. */
    void publish(LogRequest request) {
        var publication = new Publication(request);
        var previous = publications.put(request.getId(), publication);
        if (previous != null) {
            previous.cancel();
        }
        publication.thread.start();
    }

    void cancel(String id) {
        var publication = publications.get(id);
        if (publication != null) {
            publication.cancel();
        }
    }

    void cancelAll() {
        publications.values().forEach(Publication::cancel);
    }

    private final class Publication {
        private final LogRequest request;
        private final Thread thread;
        private final MergedLines lines;
        private final ConcurrentLinkedQueue<String> errors = new ConcurrentLinkedQueue<>();
        private final List<Thread> readers = new ArrayList<>();

        Publication(LogRequest request) {
            this.request = request;
            this.lines = new MergedLines(
                    Math.max(
                            LogLimits.MIN_LINES_PER_TASK,
                            LogLimits.MAX_QUEUED_LINES / Math.max(1, request.getTaskIdsCount())),
                    request.getOptions().getFollow() ? Optional.of(LogLimits.REORDER_DELAY) : Optional.empty());
            this.thread = Thread.ofVirtual().name("logs-" + request.getId()).unstarted(this::run);
        }

        void cancel() {
            thread.interrupt();
        }

        private void run() {
            var permit = requests.tryAcquire(request.getTaskIdsList().stream()
                    .findFirst()
                    .map(worker::stack)
                    .orElse(""));
            try {
                if (permit.isEmpty()) {
                    errors.add("node " + node + " is already serving the maximum of " + LogLimits.MAX_REQUESTS
                            + " log requests");
                } else {
                    // Register all sources before reading: the first line read may not be the earliest.
                    var sources = new TreeMap<String, Integer>();
                    request.getTaskIdsList().forEach(task -> sources.computeIfAbsent(task, _ -> lines.open()));
                    sources.forEach(this::startReader);
                }
                try (var sink = link.publishLogs()) {
                    send(sink);
                    sink.finish();
                }
            } catch (LinkBroken broken) {
                LOG.info("cannot send logs to the manager: {}", broken.getMessage());
            } catch (InterruptedException _) {
                // The request was canceled.
            } finally {
                readers.forEach(Thread::interrupt);
                lines.close();
                permit.ifPresent(FairLimit.Permit::close);
                publications.remove(request.getId(), this);
            }
        }

        /** Sends the available lines in batches. The last chunk carries any errors. */
        private void send(LogSink sink) throws LinkBroken, InterruptedException {
            while (!lines.isExhausted()) {
                var batch = new ArrayList<LogLine>();
                var line = lines.next(LogLimits.POLL_INTERVAL);
                int remaining = LogLimits.MAX_LINES_PER_CHUNK;
                while (line.isPresent()) {
                    batch.add(line.get());
                    remaining -= MergedLines.weight(line.get());
                    line = remaining > 0 ? lines.next(Duration.ZERO) : Optional.empty();
                }
                if (!batch.isEmpty() && !sink.send(chunk().addAllLines(batch).build())) {
                    return;
                }
            }
            var _ = sink.send(chunk().setError(String.join("; ", errors)).build());
        }

        private LogChunk.Builder chunk() {
            return LogChunk.newBuilder().setRequestId(request.getId());
        }

        private void startReader(String task, int source) {
            readers.add(Thread.ofVirtual().name("log-" + task).start(() -> {
                try {
                    read(task, source);
                } finally {
                    lines.end(source);
                }
            }));
        }

        private void read(String task, int source) {
            var container = worker.container(task);
            if (container.isEmpty()) {
                errors.add("task " + task + " is not on node " + node);
                return;
            }
            String name = container.get().name();
            Optional<ContainerRuns.Run> run = worker.run(task);
            try (var frames = run.isPresent()
                    ? RunLogs.open(runtime, name, run.get(), query(task))
                    : runtime.logs(name, query(task))) {
                copy(frames, container.get(), source);
            } catch (RuntimeFailure failure) {
                // A pruned container has no logs, which is not an error.
                if (!Thread.currentThread().isInterrupted() && !failure.objectRemoved()) {
                    errors.add("task " + task + ": " + failure.text());
                }
            } catch (InterruptedException _) {
                // The request was canceled.
            }
        }

        private void copy(LogStream frames, Worker.NamedContainer container, int source)
                throws RuntimeFailure, InterruptedException {
            for (var frame = frames.next(); frame.isPresent(); frame = frames.next()) {
                lines.put(source, line(container, frame.get()));
            }
        }

        private LogLine line(Worker.NamedContainer container, LogFrame frame) {
            return LogLine.newBuilder()
                    .setTaskId(container.task().task().value())
                    .setServiceId(container.task().service().value())
                    .setNodeId(node.value())
                    .setNanos(frame.nanos())
                    .setStderr(frame.stderr())
                    .setAttributes(frame.attributes())
                    .setCarriageReturn(frame.carriageReturn())
                    .setText(ByteString.copyFrom(frame.text().toArray()))
                    .build();
        }

        private LogQuery query(String task) {
            var options = request.getOptions();
            boolean both = !options.getStdout() && !options.getStderr();
            var resumeMark = request.getReadList().stream()
                    .filter(mark -> mark.getTaskId().equals(task))
                    .findFirst();
            return new LogQuery(
                    options.getFollow(),
                    resumeMark.map(LogMark::getNanos).orElse(options.getSince()),
                    options.getUntil(),
                    resumeMark.isPresent() ? LogMarks.ALL : options.getTail(),
                    both || options.getStdout(),
                    both || options.getStderr(),
                    Math.clamp(
                            LogLimits.MAX_BYTES_PER_REQUEST / Math.max(1, request.getTaskIdsCount()),
                            LogLimits.MIN_SPLIT_BYTES,
                            LogLimits.MAX_LINE_BYTES),
                    options.getDetails());
        }
    }
}
