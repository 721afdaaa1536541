package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.EventFeed;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.ServiceId;
import io.stackctl.event.ClusterEvent;
import io.stackctl.inspect.Fields;
import io.stackctl.template.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** Caches the cluster's recent events, so that a page that polls transfers only the new ones from the manager. */
final class EventHistory {
    private final ClusterClient client;
    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<ClusterEvent> events = new ArrayDeque<>();

    EventHistory(ClusterClient client) {
        this.client = client;
    }

    /** Returns the newest events that match the filters {@code stack}, {@code service}, {@code node} and {@code id}. */
    Value newest(Map<String, String> filters) throws ClusterException, InterruptedException {
        lock.lockInterruptibly();
        try {
            fetch();
            return JsonValues.list(events.reversed().stream()
                    .filter(event -> matches(event, filters))
                    .limit(Limits.MAX_LISTED_EVENTS)
                    .map(EventHistory::fields));
        } finally {
            lock.unlock();
        }
    }

    /** The newest update of the service that a client requested, if the managers still have its event. */
    Optional<ClusterEvent> lastUpdate(ServiceId service) throws ClusterException, InterruptedException {
        lock.lockInterruptibly();
        try {
            fetch();
            return events.reversed().stream()
                    .filter(event -> event.id().equals(service.value())
                            && event.action().equals("update")
                            && !event.caller().isEmpty())
                    .findFirst();
        } finally {
            lock.unlock();
        }
    }

    private void fetch() throws ClusterException, InterruptedException {
        var last = Optional.ofNullable(events.peekLast());
        var since = last.map(event -> event.at().minus(Limits.EVENT_OVERLAP));
        try (var feed = client.events(new EventFeed.Query(since, Optional.empty(), false), _ -> {})) {
            for (var next = feed.next(); next.isPresent(); next = feed.next()) {
                var event = next.get();
                if (last.isEmpty()
                        || event.isAfter(
                                last.get().revision().value(), last.get().ordinal())) {
                    events.addLast(event);
                }
                if (events.size() > Limits.MAX_CACHED_EVENTS) {
                    events.removeFirst();
                }
            }
        }
    }

    private static boolean matches(ClusterEvent event, Map<String, String> filters) {
        return filters.getOrDefault("stack", event.stack()).equals(event.stack())
                && filters.getOrDefault("service", event.service()).equals(event.service())
                && filters.getOrDefault("node", event.node()).equals(event.node())
                && filters.getOrDefault("id", event.id()).equals(event.id());
    }

    private static Fields fields(ClusterEvent event) {
        return new Fields()
                .put("key", Value.of(event.revision().value() + "." + event.ordinal()))
                .put("at", JsonValues.time(event.at()))
                .put("type", JsonValues.lowerCase(event.type()))
                .put("action", Value.of(event.action()))
                .put("id", Value.of(event.id()))
                .put("name", Value.of(event.name()))
                .put("service", Value.of(event.service()))
                .put("message", Value.of(event.message()))
                .put("caller", Value.of(event.caller()));
    }
}
