package io.stackctl.cluster;

/*
 * Comparing two IDs follows three references from each. A search in a table that is larger than the CPU caches spends
 * most of its time on cache misses, so each row keeps the start of its key as a number.
 */
/** Abbreviates keys of one type to numbers in the same order. Keys with equal numbers must be compared in full. */
final class KeyPrefix {
    private static final int MAX_ASCII = 0x7f;

    private KeyPrefix() {}

    static long of(Object key) {
        // A switch over patterns is several times slower until the optimizing compiler has compiled its caller.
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
