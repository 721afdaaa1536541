package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Table;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The keys of one table that a draft has written. Any number of writes to a row becomes one change. */
final class ModifiedKeys<K extends Comparable<K>, V> {
    private final TreeSet<K> keys = new TreeSet<>();
    private final BiFunction<K, V, Change> put;
    private final Function<K, Change> remove;

    ModifiedKeys(Function<V, Change> put, Function<K, Change> remove) {
        this((K _, V row) -> put.apply(row), remove);
    }

    /** For rows that do not contain their key. */
    ModifiedKeys(BiFunction<K, V, Change> put, Function<K, Change> remove) {
        this.put = put;
        this.remove = remove;
    }

    void add(K key) {
        keys.add(key);
    }

    boolean has(K key) {
        return keys.contains(key);
    }

    int size() {
        return keys.size();
    }

    /** Adds a change for each row that differs. A row that was added and removed again, or restored, produces none. */
    void collect(Function<K, Optional<V>> before, Function<K, Optional<V>> after, List<Change> changes) {
        for (var key : keys) {
            var oldRow = before.apply(key);
            var newRow = after.apply(key);
            if (!oldRow.equals(newRow)) {
                changes.add(newRow.map(row -> put.apply(key, row)).orElseGet(() -> remove.apply(key)));
            }
        }
    }

    void collect(Table<K, V> before, Table<K, V> after, List<Change> changes) {
        collect(before::get, after::get, changes);
    }
}
