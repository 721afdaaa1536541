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
    private static final int MOST = 256;

    private final Map<Compared, Object> latest = new LinkedHashMap<>(MOST, 0.75f, true);

    private record Compared(Object before, Object after, Object difference) {
        @Override
        @SuppressWarnings("ReferenceEquality") // Testing equality would cost as much as the comparison itself.
        public boolean equals(@Nullable Object other) {
            return other instanceof Compared that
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
        var compared = new Compared(before, after, difference);
        var known = find(compared);
        if (known != null) {
            return (D) known;
        }
        var found = difference.apply(before, after);
        keep(compared, found);
        return found;
    }

    private synchronized @Nullable Object find(Compared compared) {
        return latest.get(compared);
    }

    private synchronized void keep(Compared compared, Object found) {
        latest.put(compared, found);
        if (latest.size() > MOST) {
            latest.remove(latest.keySet().iterator().next());
        }
    }
}
