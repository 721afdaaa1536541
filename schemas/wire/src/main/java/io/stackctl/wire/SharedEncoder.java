package io.stackctl.wire;

import io.stackctl.view.Comparisons;
import java.util.function.BiFunction;

/** Builds the message for a value once, however many nodes are sent that same object. Instances must be constants. */
final class SharedEncoder<K, V, M> {
    private final BiFunction<K, V, M> encode;

    private record ForKey<K, V, M>(BiFunction<K, V, M> encode, K key) implements BiFunction<V, V, M> {
        @Override
        public M apply(V value, V same) {
            return encode.apply(key, value);
        }
    }

    SharedEncoder(BiFunction<K, V, M> encode) {
        this.encode = encode;
    }

    /** {@code key} identifies what the value belongs to, such as a network, and is compared by equality. */
    M encode(K key, V value, Comparisons cache) {
        return cache.between(value, value, new ForKey<>(encode, key));
    }
}
