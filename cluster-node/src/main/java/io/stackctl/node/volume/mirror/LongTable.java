package io.stackctl.node.volume.mirror;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Maps 64-bit hashes to values, of which 0 means absent. It is outside the heap, because it has an entry for each file of a volume. */
final class LongTable implements AutoCloseable {
    private static final long MIN_SLOTS = 64;

    private Arena arena = Arena.ofShared();
    private long slots = MIN_SLOTS;
    private long usedSlots;
    private long size;

    /** Pairs of key and value, with linear probing. Stored keys are odd, so 0 marks a free slot. */
    private MemorySegment pairs = arena.allocate(JAVA_LONG, 2 * MIN_SLOTS);

    long get(long key) {
        return pairs.getAtIndex(JAVA_LONG, position(key) + 1);
    }

    void put(long key, long value) {
        long position = position(key);
        if (pairs.getAtIndex(JAVA_LONG, position) == 0) {
            if (value == 0) {
                return;
            }
            pairs.setAtIndex(JAVA_LONG, position, key | 1);
            usedSlots++;
        }
        size += (value == 0 ? 0 : 1) - (pairs.getAtIndex(JAVA_LONG, position + 1) == 0 ? 0 : 1);
        pairs.setAtIndex(JAVA_LONG, position + 1, value);
        if (usedSlots > slots / 4 * 3) {
            rebuild();
        }
    }

    void remove(long key) {
        put(key, 0);
    }

    private long position(long key) {
        for (long slot = (key >>> 1) % slots; ; slot = (slot + 1) % slots) {
            long found = pairs.getAtIndex(JAVA_LONG, 2 * slot);
            if (found == 0 || found == (key | 1)) {
                return 2 * slot;
            }
        }
    }

    /** The new arena replaces the old one in the field, so {@link #close} closes it. */
    @SuppressWarnings("MustBeClosedChecker")
    private void rebuild() {
        MemorySegment old = pairs;
        long oldSlots = slots;
        try (var _ = arena) {
            arena = Arena.ofShared();
            slots = MIN_SLOTS + 2 * size;
            pairs = arena.allocate(JAVA_LONG, 2 * slots);
            usedSlots = 0;
            size = 0;
            for (long slot = 0; slot < oldSlots; slot++) {
                long value = old.getAtIndex(JAVA_LONG, 2 * slot + 1);
                if (value != 0) {
                    put(old.getAtIndex(JAVA_LONG, 2 * slot), value);
                }
            }
        }
    }

    @Override
    public void close() {
        arena.close();
    }
}
