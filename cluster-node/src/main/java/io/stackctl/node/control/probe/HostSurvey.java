package io.stackctl.node.control.probe;

import io.stackctl.cluster.NodeId;
import io.stackctl.wire.proto.HostQuery;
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
        boolean send(NodeId node, HostQuery query) throws InterruptedException;
    }

    private record Key(long query, NodeId node) {}

    private final Sessions sessions;
    private final AtomicLong queryIds = new AtomicLong();
    private final ConcurrentMap<Key, CompletableFuture<Optional<HostReport>>> pendingReports =
            new ConcurrentHashMap<>();

    public HostSurvey(Sessions sessions) {
        this.sessions = sessions;
    }

    /**
     * Accepts a node's response.
     *
     * @param from the sender, as identified by its certificate
     */
    public void accept(HostReport report, NodeId from) {
        var waiting = pendingReports.get(new Key(report.getId(), from));
        if (waiting != null) {
            waiting.complete(Optional.of(report));
        }
    }

    /** Queries all nodes in parallel and returns the responses that arrived in time. */
    SortedMap<NodeId, HostReport> query(Map<NodeId, HostQuery> queries, Duration timeout) throws InterruptedException {
        long id = queryIds.incrementAndGet();
        var pending = new TreeMap<NodeId, CompletableFuture<Optional<HostReport>>>();
        queries.forEach((node, query) ->
                pending.put(node, send(node, query.toBuilder().setId(id).build())));
        try {
            CompletableFuture.allOf(pending.values().toArray(CompletableFuture<?>[]::new))
                    .get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException silent) {
            // Nodes that did not respond are omitted.
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("a response future never completes exceptionally", impossible);
        } finally {
            pending.keySet().forEach(node -> pendingReports.remove(new Key(id, node)));
        }
        var reports = new TreeMap<NodeId, HostReport>();
        pending.forEach(
                (node, response) -> response.getNow(Optional.empty()).ifPresent(report -> reports.put(node, report)));
        return reports;
    }

    /**
     * Sends on a separate thread, because a session whose node is not reading blocks for longer than the survey's
     * timeout.
     */
    private CompletableFuture<Optional<HostReport>> send(NodeId node, HostQuery query) {
        var response = new CompletableFuture<Optional<HostReport>>();
        pendingReports.put(new Key(query.getId(), node), response);
        Thread.startVirtualThread(() -> {
            try {
                if (!sessions.send(node, query)) {
                    response.complete(Optional.empty());
                }
            } catch (InterruptedException _) {
                response.complete(Optional.empty());
            }
        });
        return response;
    }
}
