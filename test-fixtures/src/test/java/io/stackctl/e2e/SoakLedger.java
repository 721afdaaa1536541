package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The numbered records that services acknowledged during a soak test, by store. A store is a directory of a volume,
 * named {@code VOLUME} or {@code VOLUME/PATH}.
 */
final class SoakLedger {
    private final Map<String, BitSet> acknowledged = new HashMap<>();
    private final Map<String, BitSet> discarded = new HashMap<>();
    private final Map<Integer, Instant> times = new HashMap<>();
    private final BitSet verified = new BitSet();

    synchronized void acknowledge(String store, int record) {
        acknowledged.computeIfAbsent(store, _ -> new BitSet()).set(record);
        times.put(record, Instant.now());
    }

    synchronized BitSet acknowledged(String store) {
        return (BitSet) acknowledged.getOrDefault(store, new BitSet()).clone();
    }

    /** The acknowledged records of a volume, by path within it. */
    synchronized Map<String, BitSet> snapshot(String volume) {
        var snapshot = new HashMap<String, BitSet>();
        stores(volume).forEach(store -> snapshot.put(store.substring(volume.length()), acknowledged(store)));
        return snapshot;
    }

    /** Notes that the operator replaced the volume's data, which must remove the records that the snapshot lacks. */
    void replace(String volume, Map<String, BitSet> snapshot) {
        replace(volume, snapshot, 0);
    }

    /** The records up to {@code lastPossible} may have been written while the snapshot was taken. */
    synchronized void replace(String volume, Map<String, BitSet> snapshot, int lastPossible) {
        for (var store : stores(volume)) {
            var later = acknowledged(store);
            later.andNot(snapshot.getOrDefault(store.substring(volume.length()), new BitSet()));
            later.clear(0, lastPossible + 1);
            discarded.put(store, later);
            acknowledged.remove(store);
        }
        snapshot.forEach((path, records) -> acknowledged.put(volume + path, (BitSet) records.clone()));
    }

    /** Notes a failover, after which the volume may lack the records that were acknowledged in this period. */
    synchronized void mayLose(String volume, Instant from, Instant until) {
        var period = new BitSet();
        times.forEach((record, time) -> period.set(record, time.isAfter(from) && time.isBefore(until)));
        for (var store : stores(volume)) {
            var kept = acknowledged(store);
            kept.andNot(period);
            acknowledged.put(store, kept);
        }
    }

    /** Notes that the operator deleted the volume. */
    synchronized void forget(String volume) {
        for (var store : stores(volume)) {
            acknowledged.remove(store);
            discarded.remove(store);
        }
    }

    private List<String> stores(String volume) {
        return acknowledged.keySet().stream()
                .filter(store -> store.equals(volume) || store.startsWith(volume + "/"))
                .toList();
    }

    /** {@code expected} must have been taken before {@code found} was read, because the writers keep running. */
    synchronized void verify(String store, BitSet expected, BitSet found) {
        var lost = (BitSet) expected.clone();
        lost.andNot(found);
        assertThat(lost.stream().limit(20))
                .as(
                        "%d of %d acknowledged records are missing from %s",
                        lost.cardinality(), expected.cardinality(), store)
                .isEmpty();
        assertThat(discarded.getOrDefault(store, new BitSet()).stream()
                        .filter(found::get)
                        .limit(20))
                .as("records in %s that an import should have removed", store)
                .isEmpty();
        verified.or(expected);
    }

    synchronized int verified() {
        return verified.cardinality();
    }
}
