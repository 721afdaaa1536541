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

/** Asks nodes about their machines. Any number of surveys may run at one time. */
public final class HostSurvey {
    /** The way to the sessions of nodes. */
    public interface Sessions {
        /** False when the node has none, or does not know such questions. */
        boolean send(NodeId node, HostQuestion question) throws InterruptedException;
    }

    private record Key(long question, NodeId node) {}

    private final Sessions sessions;
    private final AtomicLong numbers = new AtomicLong();
    private final ConcurrentMap<Key, CompletableFuture<Optional<HostReport>>> awaited = new ConcurrentHashMap<>();

    public HostSurvey(Sessions sessions) {
        this.sessions = sessions;
    }

    /** What a node answers. {@code from}: the one whose certificate it showed. */
    public void take(HostReport report, NodeId from) {
        var waiting = awaited.get(new Key(report.getId(), from));
        if (waiting != null) {
            waiting.complete(Optional.of(report));
        }
    }

    /** All at once; those that answered in time. */
    SortedMap<NodeId, HostReport> ask(Map<NodeId, HostQuestion> questions, Duration limit) throws InterruptedException {
        long id = numbers.incrementAndGet();
        var asked = new TreeMap<NodeId, CompletableFuture<Optional<HostReport>>>();
        questions.forEach((node, question) ->
                asked.put(node, send(node, question.toBuilder().setId(id).build())));
        try {
            CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
                    .get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException silent) {
            // They are left out.
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("an answer is never exceptional", impossible);
        } finally {
            asked.keySet().forEach(node -> awaited.remove(new Key(id, node)));
        }
        var reports = new TreeMap<NodeId, HostReport>();
        asked.forEach((node, answer) -> answer.getNow(Optional.empty()).ifPresent(report -> reports.put(node, report)));
        return reports;
    }

    /** On a thread of its own: a session whose node takes nothing blocks for longer than anybody waits here. */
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
