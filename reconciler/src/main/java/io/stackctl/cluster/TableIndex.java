package io.stackctl.cluster;

import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** The rows of a {@link Table} by name, and their total size. Immutable, and updated with each change of the table. */
final class TableIndex<K extends Comparable<K>, V> {
    /** How to read a row's names, which need not be unique, and its size. Compared by identity. */
    static final class Definition<V> {
        private final Function<V, List<String>> names;
        private final ToLongFunction<V> size;

        Definition(Function<V, List<String>> names, ToLongFunction<V> size) {
            this.names = names;
            this.size = size;
        }
    }

    private final Definition<V> definition;
    private final Table<String, Table<K, V>> byName;
    private final long totalSize;

    TableIndex(Definition<V> definition) {
        this(definition, Table.empty(), 0);
    }

    private TableIndex(Definition<V> definition, Table<String, Table<K, V>> byName, long totalSize) {
        this.definition = definition;
        this.byName = byName;
        this.totalSize = totalSize;
    }

    Definition<V> definition() {
        return definition;
    }

    Table<K, V> named(String name) {
        return byName.get(name).orElse(Table.empty());
    }

    long totalSize() {
        return totalSize;
    }

    /** The key must not be in the index. */
    TableIndex<K, V> with(K key, V row) {
        var next = byName;
        for (var name : definition.names.apply(row)) {
            next = next.with(name, named(name).with(key, row));
        }
        return new TableIndex<>(definition, next, totalSize + definition.size.applyAsLong(row));
    }

    /** Removes a row from the index. {@code row} must be the value that was added for this key. */
    TableIndex<K, V> without(K key, V row) {
        var next = byName;
        for (var name : definition.names.apply(row)) {
            var remaining = named(name).without(key);
            next = remaining.isEmpty() ? next.without(name) : next.with(name, remaining);
        }
        return new TableIndex<>(definition, next, totalSize - definition.size.applyAsLong(row));
    }
}
