package io.stackctl.cluster;

/*
 * Comparing two IDs dereferences three pointers for each ID. A search in a table that is larger than the CPU caches
 * spends most of its time on cache misses, so each row keeps the start of its key as a number.
 */
/**
 * Maps keys of one type to numbers that sort in the same order as the keys. Keys with equal numbers must be compared in
 * full.
 */
final class KeyPrefix {
    private static final int MAX_ASCII = 0x7f;

    private KeyPrefix() {}

    static long of(Object key) {
        // Uses instanceof because a pattern switch is several times slower until the JIT's optimizing compiler has
        // compiled its caller.
        if (key instanceof NetworkId id) {
            return ofText(id.value());
        }
        if (key instanceof NodeId id) {
            return ofText(id.value());
        }
        if (key instanceof ServiceId id) {
            return ofText(id.value());
        }
        if (key instanceof TaskId id) {
            return ofText(id.value());
        }
        return key instanceof SpecKey spec ? ofText(spec.service().value()) : 0;
    }

    /** Packs the first eight characters. Those after a non-ASCII character are ignored, which preserves the order. */
    private static long ofText(String text) {
        long prefix = 0;
        int length = Math.min(text.length(), Long.BYTES);
        for (int index = 0; index < length; index++) {
            long character = Math.min(text.charAt(index), MAX_ASCII);
            prefix |= character << (Byte.SIZE * (Long.BYTES - 1 - index));
            if (character == MAX_ASCII) {
                break;
            }
        }
        return prefix;
    }
}
