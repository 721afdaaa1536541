package io.stackctl.cluster;

import java.util.function.Function;
import java.util.function.ToLongFunction;

/** The rows of a {@link Table} by name, and their total size. Immutable, and updated with each change of the table. */
final class TableIndex<K extends Comparable<K>, V> {
    /** How to read a row's name, which need not be unique, and its size. Compared by identity. */
    static final class Definition<V> {
        private final Function<V, String> name;
        private final ToLongFunction<V> size;

        Definition(Function<V, String> name, ToLongFunction<V> size) {
            this.name = name;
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
        var name = definition.name.apply(row);
        return new TableIndex<>(
                definition,
                byName.with(name, named(name).with(key, row)),
                totalSize + definition.size.applyAsLong(row));
    }

    /** Pass the row as it was when it was added. */
    TableIndex<K, V> without(K key, V row) {
        var name = definition.name.apply(row);
        var rest = named(name).without(key);
        return new TableIndex<>(
                definition,
                rest.isEmpty() ? byName.without(name) : byName.with(name, rest),
                totalSize - definition.size.applyAsLong(row));
    }
}
