package io.stackctl.node.control.loop;

import io.stackctl.view.Comparisons;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Caches comparisons and their messages by object identity, so that the sessions of one round share that work. */
final class ComparisonCache implements Comparisons {
    private final int maxEntries;
    private final Map<Key, Object> entries = new LinkedHashMap<>(16, 0.75f, true);

    ComparisonCache(int maxEntries) {
        this.maxEntries = maxEntries;
    }

    private record Key(Object before, Object after, Object difference) {
        @Override
        @SuppressWarnings("ReferenceEquality") // Testing equality would cost as much as the comparison itself.
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that
                    && before == that.before
                    && after == that.after
                    && difference.equals(that.difference);
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(before) + System.identityHashCode(after);
        }
    }

    /** Concurrent callers may both compute the comparison; neither waits for the other. */
    @Override
    @SuppressWarnings("unchecked") // The cached value came from the same function.
    public <T, D> D between(T before, T after, BiFunction<T, T, D> difference) {
        var key = new Key(before, after, difference);
        var cached = find(key);
        if (cached != null) {
            return (D) cached;
        }
        var result = difference.apply(before, after);
        put(key, result);
        return result;
    }

    /** Each entry keeps old values in memory. */
    synchronized void clear() {
        // Unlike Map.clear, this does not visit the empty buckets that the largest round left behind.
        entries.keySet().removeIf(_ -> true);
    }

    private synchronized @Nullable Object find(Key key) {
        return entries.get(key);
    }

    private synchronized void put(Key key, Object result) {
        entries.put(key, result);
        if (entries.size() > maxEntries) {
            entries.remove(entries.keySet().iterator().next());
        }
    }
}
