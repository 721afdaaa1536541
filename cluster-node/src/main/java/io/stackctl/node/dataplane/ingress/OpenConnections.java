package io.stackctl.node.dataplane.ingress;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks open connections by backend ID, so that a drain can count them and a stop can close them. A connection stays
 * tracked after its backend leaves the load balancer. Thread-safe.
 */
final class OpenConnections {
    private final Map<String, Set<Entry>> byBackend = new ConcurrentHashMap<>();

    /** One open connection; compared by identity. */
    final class Entry {
        private final String backend;
        private final boolean blocksDrain;
        private final Runnable close;

        private Entry(String backend, boolean blocksDrain, Runnable close) {
            this.backend = backend;
            this.blocksDrain = blocksDrain;
            this.close = close;
        }

        /** Removes this entry. Idempotent. */
        void end() {
            byBackend.computeIfPresent(backend, (_, entries) -> {
                entries.remove(this);
                return entries.isEmpty() ? null : entries;
            });
        }
    }

    /** Adds a TCP connection. A drain waits for it to end. */
    Entry addConnection(String backend, Runnable close) {
        return add(new Entry(backend, true, close));
    }

    /** Adds a UDP flow. A drain does not wait for it, because a flow has no end and only goes idle. */
    Entry addFlow(String backend, Runnable close) {
        return add(new Entry(backend, false, close));
    }

    private Entry add(Entry entry) {
        byBackend.compute(entry.backend, (_, entries) -> {
            Set<Entry> all = entries == null ? ConcurrentHashMap.newKeySet() : entries;
            all.add(entry);
            return all;
        });
        return entry;
    }

    int count(String backend) {
        return (int) byBackend.getOrDefault(backend, Set.of()).stream()
                .filter(entry -> entry.blocksDrain)
                .count();
    }

    /** Counts connections to all backends, including UDP flows. */
    long count() {
        return byBackend.values().stream().mapToLong(Set::size).sum();
    }

    void close(String backend) {
        byBackend.getOrDefault(backend, Set.of()).forEach(entry -> entry.close.run());
    }

    void closeAll() {
        byBackend.keySet().forEach(this::close);
    }
}
