package io.stackctl.spec;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Creates immutable collections that iterate in key order. The order of {@code Map.copyOf} and {@code Set.copyOf}
 * differs between JVM runs, which would make replicas of the state diverge.
 */
public final class Immutable {
    private Immutable() {}

    public static <K extends Comparable<K>, V> SortedMap<K, V> sorted(Map<K, V> map) {
        if (map.isEmpty()) {
            return emptyMap();
        }
        return Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }

    public static <K extends Comparable<K>> SortedSet<K> sorted(Collection<K> set) {
        return Collections.unmodifiableSortedSet(new TreeSet<>(set));
    }

    public static <K extends Comparable<K>, V> SortedMap<K, V> emptyMap() {
        return Collections.emptySortedMap();
    }
}
