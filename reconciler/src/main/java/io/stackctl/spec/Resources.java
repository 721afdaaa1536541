package io.stackctl.spec;

import java.util.Map;
import java.util.SortedMap;

/** A task's resource limits and reservations. Zero means not set. */
public record Resources(Limit limit, Reservation reservation) {
    public static final Resources NONE = new Resources(new Limit(0, 0, 0), new Reservation(0, 0, Immutable.emptyMap()));

    /** Enforced by the engine. {@code nanoCpus}: 10^9 is one CPU. */
    public record Limit(long nanoCpus, long memoryBytes, long pids) {}

    /** Used only by the scheduler. {@code generic} maps each kind of resource to a count, such as {@code gpu} to 2. */
    public record Reservation(long nanoCpus, long memoryBytes, SortedMap<String, Long> generic) {
        public Reservation {
            generic = Immutable.sorted((Map<String, Long>) generic);
        }

        public boolean isNone() {
            return nanoCpus == 0 && memoryBytes == 0 && generic.isEmpty();
        }
    }
}
