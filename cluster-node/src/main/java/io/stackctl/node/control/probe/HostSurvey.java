package io.stackctl.node.control.probe;

import io.stackctl.cluster.NodeId;
import io.stackctl.wire.proto.HostQuestion;
import io.stackctl.wire.proto.HostReport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** Queries nodes about their hosts. Any number of surveys may run concurrently. */
public final class HostSurvey {
    /** Sends queries over node sessions. */
    public interface Sessions {
        /** Returns false if the node has no session or does not support host queries. */
        boolean send(NodeId node, HostQuestion question) throws InterruptedException;
    }

    private record Key(long question, NodeId node) {}

    private final Sessions sessions;
    private final AtomicLong numbers = new AtomicLong();
    private final ConcurrentMap<Key, CompletableFuture<Optional<HostReport>>> awaited = new ConcurrentHashMap<>();

    public HostSurvey(Sessions sessions) {
        this.sessions = sessions;
    }

    /**
     * Accepts a node's response.
     *
     * @param from the sender, as identified by its certificate
     */
    public void take(HostReport report, NodeId from) {
        var waiting = awaited.get(new Key(report.getId(), from));
        if (waiting != null) {
            waiting.complete(Optional.of(report));
        }
    }

    /** Queries all nodes in parallel and returns the responses that arrived in time. */
    SortedMap<NodeId, HostReport> ask(Map<NodeId, HostQuestion> questions, Duration limit) throws InterruptedException {
        long id = numbers.incrementAndGet();
        var asked = new TreeMap<NodeId, CompletableFuture<Optional<HostReport>>>();
        questions.forEach((node, question) ->
                asked.put(node, send(node, question.toBuilder().setId(id).build())));
        try {
            CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
                    .get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException silent) {
            // Nodes that did not respond are omitted.
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("a response future never completes exceptionally", impossible);
        } finally {
            asked.keySet().forEach(node -> awaited.remove(new Key(id, node)));
        }
        var reports = new TreeMap<NodeId, HostReport>();
        asked.forEach((node, answer) -> answer.getNow(Optional.empty()).ifPresent(report -> reports.put(node, report)));
        return reports;
    }

    /**
     * Sends on a separate thread, because a session whose node is not reading blocks for longer than the survey's
     * timeout.
     */
    private CompletableFuture<Optional<HostReport>> send(NodeId node, HostQuestion question) {
        var answer = new CompletableFuture<Optional<HostReport>>();
        awaited.put(new Key(question.getId(), node), answer);
        Thread.startVirtualThread(() -> {
            try {
                if (!sessions.send(node, question)) {
                    answer.complete(Optional.empty());
                }
            } catch (InterruptedException _) {
                answer.complete(Optional.empty());
            }
        });
        return answer;
    }
}
