package io.stackctl.reconcile;

import io.stackctl.cluster.ServiceId;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Collects the timers and external conditions that can create work for a service or the cluster without a transaction.
 */
final class WakeConditions {
    private final TreeMap<ServiceId, Instant> byService = new TreeMap<>();
    private final TreeSet<ServiceId> wakeOnNodeSync = new TreeSet<>();
    private final TreeSet<ServiceId> everyTick = new TreeSet<>();
    private Optional<Instant> cluster = Optional.empty();

    void wakeAt(ServiceId service, Instant when) {
        byService.merge(service, when, WakeConditions::earlier);
    }

    void wakeAt(Instant when) {
        cluster = earliest(cluster, Optional.of(when));
    }

    void wakeOnNodeSync(ServiceId service) {
        wakeOnNodeSync.add(service);
    }

    void keepAwake(ServiceId service) {
        everyTick.add(service);
    }

    Optional<Instant> serviceTimer(ServiceId service) {
        return Optional.ofNullable(byService.get(service));
    }

    boolean dependsOnNodeSync(ServiceId service) {
        return wakeOnNodeSync.contains(service);
    }

    boolean staysAwake(ServiceId service) {
        return everyTick.contains(service);
    }

    Optional<Instant> clusterTimer() {
        return cluster;
    }

    /** The earliest timer. */
    Optional<Instant> earliestTimer() {
        var first = cluster;
        for (var when : byService.values()) {
            first = earliest(first, Optional.of(when));
        }
        return first;
    }

    static Optional<Instant> earliest(Optional<Instant> a, Optional<Instant> b) {
        if (a.isEmpty()) {
            return b;
        }
        return b.isEmpty() ? a : Optional.of(earlier(a.get(), b.get()));
    }

    private static Instant earlier(Instant a, Instant b) {
        return b.isBefore(a) ? b : a;
    }
}
