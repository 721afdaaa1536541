package io.stackctl.node.control.loop;

import io.stackctl.view.Comparisons;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches recent comparisons by object identity, so that nodes at about the same revision share the cost of computing a
 * change.
 */
final class ComparisonCache implements Comparisons {
    /** Enough for a few revisions of the networks of a large deploy. Each cache entry keeps old lists in memory. */
    private static final int MAX_ENTRIES = 256;

    private final Map<Key, Object> entries = new LinkedHashMap<>(MAX_ENTRIES, 0.75f, true);

    private record Key(Object before, Object after, Object difference) {
        @Override
        @SuppressWarnings("ReferenceEquality") // Testing equality would cost as much as the comparison itself.
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that
                    && before == that.before
                    && after == that.after
                    && difference == that.difference;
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

    private synchronized @Nullable Object find(Key key) {
        return entries.get(key);
    }

    private synchronized void put(Key key, Object result) {
        entries.put(key, result);
        if (entries.size() > MAX_ENTRIES) {
            entries.remove(entries.keySet().iterator().next());
        }
    }
}
