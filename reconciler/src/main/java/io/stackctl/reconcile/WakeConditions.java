package io.stackctl.reconcile;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Collects the timers and external conditions that can create work for a service or the cluster without a transaction.
 */
final class WakeConditions {
    private final TreeMap<ServiceId, Instant> byService = new TreeMap<>();
    private final TreeMap<ServiceId, AppliedRange> slowestNode = new TreeMap<>();
    private final TreeMap<NodeId, AppliedRange> nodes = new TreeMap<>();
    private final TreeSet<ServiceId> everyTick = new TreeSet<>();
    private Optional<Instant> cluster = Optional.empty();
    private boolean dependsOnContact;

    void wakeAt(ServiceId service, Instant when) {
        byService.merge(service, when, WakeConditions::earlier);
    }

    void wakeAt(Instant when) {
        cluster = earliest(cluster, Optional.of(when));
    }

    /** The service needs attention once the revision that all nodes have applied leaves the range. */
    void wakeOutside(ServiceId service, AppliedRange range) {
        slowestNode.merge(service, range, AppliedRange::intersection);
    }

    /** The tick's result may change once the revision that the node has applied leaves the range. */
    void wakeOutside(NodeId node, AppliedRange range) {
        nodes.merge(node, range, AppliedRange::intersection);
    }

    /** The tick's result may change with any message from a node, or with the lack of one. */
    void wakeOnContact() {
        dependsOnContact = true;
    }

    void keepAwake(ServiceId service) {
        everyTick.add(service);
    }

    Optional<Instant> serviceTimer(ServiceId service) {
        return Optional.ofNullable(byService.get(service));
    }

    AppliedRange slowestNode(ServiceId service) {
        return slowestNode.getOrDefault(service, AppliedRange.ANY);
    }

    /** The range of all examined services. */
    AppliedRange slowestNode() {
        return slowestNode.values().stream().reduce(AppliedRange.ANY, AppliedRange::intersection);
    }

    SortedMap<NodeId, AppliedRange> nodes() {
        return nodes;
    }

    boolean dependsOnContact() {
        return dependsOnContact;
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
