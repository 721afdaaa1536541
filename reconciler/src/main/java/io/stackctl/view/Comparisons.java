package io.stackctl.view;

import java.util.function.BiFunction;

/**
 * Computes differences between values that many nodes' desired states share. A caller that sends one change to many
 * nodes should cache the results; otherwise the cost per node grows with the size of its networks.
 */
public interface Comparisons {
    /** Caches nothing. */
    Comparisons UNCACHED = new Comparisons() {
        @Override
        public <T, D> D between(T before, T after, BiFunction<T, T, D> difference) {
            return difference.apply(before, after);
        }
    };

    /**
     * {@code difference} must be a pure function of its immutable arguments, and an equal object on every call, so
     * that results can be cached.
     */
    <T, D> D between(T before, T after, BiFunction<T, T, D> difference);
}
