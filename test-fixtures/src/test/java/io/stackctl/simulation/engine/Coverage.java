package io.stackctl.simulation.engine;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** How often each fault happened, over all scenarios of a run. */
public final class Coverage {
    private final Map<Fault, AtomicLong> counts = new EnumMap<>(Fault.class);

    private final Map<String, LongAdder> named = new ConcurrentHashMap<>();

    public Coverage() {
        for (var fault : Fault.values()) {
            counts.put(fault, new AtomicLong());
        }
    }

    /** Counts an operator's command or its outcome. */
    public void count(String what) {
        named.computeIfAbsent(what, _ -> new LongAdder()).increment();
    }

    public SortedMap<String, Long> counted() {
        var all = new TreeMap<String, Long>();
        named.forEach((what, count) -> all.put(what, count.sum()));
        return all;
    }

    public void hit(Fault fault) {
        of(counts, fault).incrementAndGet();
    }

    public long of(Fault fault) {
        return of(counts, fault).get();
    }

    private static AtomicLong of(Map<Fault, AtomicLong> counts, Fault fault) {
        return Objects.requireNonNull(counts.get(fault));
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
