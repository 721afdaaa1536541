package io.stackctl.cluster;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/*
 * A persistent AVL tree. A put or removal copies the path from the root to the row, about 1.44 log2(n) nodes, and
 * shares the rest with the previous table. The cost of a transaction therefore depends on what it changes, not on the
 * table size, and an old state stays intact while a snapshot or reader holds it. An unchanged table is the same object,
 * which callers use to skip work.
 */
/**
 * An immutable map sorted by key. Iteration is in key order, so it is identical on every replica and in every test run.
 *
 * @param <K> the key type, whose natural order must be consistent with equals
 */
public final class Table<K extends Comparable<K>, V> implements Iterable<V> {
    /** A tree node. Rows are compared by identity: two trees that share a row share its whole subtree. */
    private static final class Row<K, V> {
        final K key;
        final long prefix;
        final V value;
        final int height;
        final int size;
        final @Nullable Row<K, V> left;
        final @Nullable Row<K, V> right;

        Row(K key, long prefix, V value, int height, int size, @Nullable Row<K, V> left, @Nullable Row<K, V> right) {
            this.key = key;
            this.prefix = prefix;
            this.value = value;
            this.height = height;
            this.size = size;
            this.left = left;
            this.right = right;
        }
    }

    private static final Table<?, ?> EMPTY = new Table<>(null, null);

    private final @Nullable Row<K, V> root;

    private final @Nullable TableIndex<K, V> index;

    private Table(@Nullable Row<K, V> root, @Nullable TableIndex<K, V> index) {
        this.root = root;
        this.index = index;
    }

    @SuppressWarnings("unchecked") // An empty table holds no key and no value.
    public static <K extends Comparable<K>, V> Table<K, V> empty() {
        return (Table<K, V>) EMPTY;
    }

    public int size() {
        return size(root);
    }

    public boolean isEmpty() {
        return root == null;
    }

    public Optional<V> get(K key) {
        long prefix = KeyPrefix.of(key);
        var row = root;
        while (row != null) {
            int order = compare(key, prefix, row);
            if (order == 0) {
                return Optional.of(row.value);
            }
            row = order < 0 ? row.left : row.right;
        }
        return Optional.empty();
    }

    @SuppressWarnings("ReferenceEquality") // Most lookups use the very key that the row was stored with.
    private static <K extends Comparable<K>> int compare(K key, long prefix, Row<K, ?> row) {
        if (key == row.key) {
            return 0;
        }
        return prefix != row.prefix ? Long.compare(prefix, row.prefix) : key.compareTo(row.key);
    }

    public boolean contains(K key) {
        return get(key).isPresent();
    }

    /** Returns a table with the row added or replaced, or this table if it already holds the identical object. */
    public Table<K, V> with(K key, V value) {
        var next = put(root, key, KeyPrefix.of(key), Objects.requireNonNull(value));
        if (next == root) {
            return this;
        }
        return new Table<>(next, index == null ? null : indexWithout(index, key).with(key, value));
    }

    /** Returns a table without the row, or this table if the key is absent. */
    public Table<K, V> without(K key) {
        var next = remove(root, key);
        if (next == root) {
            return this;
        }
        if (index != null) {
            return new Table<>(next, indexWithout(index, key));
        }
        return next == null ? empty() : new Table<>(next, null);
    }

    private TableIndex<K, V> indexWithout(TableIndex<K, V> current, K key) {
        return get(key).map(old -> current.without(key, old)).orElse(current);
    }

    /** Returns an equal table that maintains this index, as do all tables derived from it. */
    @SuppressWarnings("ReferenceEquality") // Definitions are constants.
    Table<K, V> indexed(TableIndex.Definition<V> definition) {
        if (index != null && index.definition() == definition) {
            return this;
        }
        var built = new TableIndex<K, V>(definition);
        for (var row : rows(root)) {
            built = built.with(row.getKey(), row.getValue());
        }
        return new Table<>(root, built);
    }

    TableIndex<K, V> index() {
        return Objects.requireNonNull(index, "the table has no index");
    }

    /** Rows in key order. */
    public Stream<V> values() {
        return StreamSupport.stream(spliterator(), false);
    }

    public Stream<K> keys() {
        var keys = new ArrayList<K>(size());
        forEach((key, _) -> keys.add(key));
        return keys.stream();
    }

    public void forEach(BiConsumer<K, V> action) {
        walk(root, action);
    }

    @Override
    public Iterator<V> iterator() {
        return new Rows<>(root);
    }

    /**
     * Reports the differences from this table to another, in key order: rows to put and keys to remove. Shared subtrees
     * are skipped, so the cost is roughly proportional to the number of changes.
     */
    public void forEachChange(Table<K, V> after, BiConsumer<K, V> put, Consumer<K> removed) {
        forEachChange(after, Object::equals, put, removed);
    }

    /** Like the method above, but {@code same} compares two values of a key. It must be true for identical objects. */
    public void forEachChange(Table<K, V> after, BiPredicate<V, V> same, BiConsumer<K, V> put, Consumer<K> removed) {
        var old = new Cursor<>(root);
        var updated = new Cursor<>(after.root);
        while (!old.isEmpty() && !updated.isEmpty()) {
            if (old.shares(updated)) {
                old.pop();
                updated.pop();
            } else if (!old.expand(updated.height()) && !updated.expand(0)) {
                int order = old.row().key.compareTo(updated.row().key);
                if (order > 0 || (order == 0 && !same.test(old.row().value, updated.row().value))) {
                    put.accept(updated.row().key, updated.row().value);
                } else if (order < 0) {
                    removed.accept(old.row().key);
                }
                if (order <= 0) {
                    old.pop();
                }
                if (order >= 0) {
                    updated.pop();
                }
            }
        }
        old.forEachRemaining((key, _) -> removed.accept(key));
        updated.forEachRemaining(put);
    }

    /** The unvisited part of a table, lowest key first, as unexpanded subtrees and single rows. */
    private static final class Cursor<K, V> {
        private record Part<K, V>(Row<K, V> row, boolean isSubtree) {}

        private final List<Part<K, V>> parts = new ArrayList<>();

        Cursor(@Nullable Row<K, V> root) {
            push(root);
        }

        private void push(@Nullable Row<K, V> tree) {
            if (tree != null) {
                parts.add(new Part<>(tree, true));
            }
        }

        boolean isEmpty() {
            return parts.isEmpty();
        }

        Row<K, V> row() {
            return parts.getLast().row;
        }

        void pop() {
            parts.removeLast();
        }

        int height() {
            return parts.getLast().isSubtree ? row().height : 0;
        }

        @SuppressWarnings("ReferenceEquality") // Two trees that share a row share its whole subtree.
        boolean shares(Cursor<K, V> other) {
            return parts.getLast().isSubtree && other.parts.getLast().isSubtree && row() == other.row();
        }

        /** Expands the next part if it is a subtree of at least the given height. */
        boolean expand(int height) {
            var next = parts.getLast();
            if (!next.isSubtree || next.row.height < height) {
                return false;
            }
            pop();
            push(next.row.right);
            parts.add(new Part<>(next.row, false));
            push(next.row.left);
            return true;
        }

        void forEachRemaining(BiConsumer<K, V> action) {
            while (!isEmpty()) {
                var next = parts.removeLast();
                if (next.isSubtree) {
                    walk(next.row, action);
                } else {
                    action.accept(next.row.key, next.row.value);
                }
            }
        }
    }

    private static <K, V> void walk(@Nullable Row<K, V> row, BiConsumer<K, V> action) {
        if (row != null) {
            walk(row.left, action);
            action.accept(row.key, row.value);
            walk(row.right, action);
        }
    }

    // Identity comparison is cheap and safe: an equal but distinct object is simply stored again.
    @SuppressWarnings("ReferenceEquality")
    private static <K extends Comparable<K>, V> @Nullable Row<K, V> put(
            @Nullable Row<K, V> row, K key, long prefix, V value) {
        if (row == null) {
            return new Row<>(key, prefix, value, 1, 1, null, null);
        }
        int order = compare(key, prefix, row);
        if (order == 0) {
            return row.value == value ? row : new Row<>(key, prefix, value, row.height, row.size, row.left, row.right);
        }
        if (order < 0) {
            var left = put(row.left, key, prefix, value);
            return left == row.left ? row : balanced(row, left, row.right);
        }
        var right = put(row.right, key, prefix, value);
        return right == row.right ? row : balanced(row, row.left, right);
    }

    private static <K extends Comparable<K>, V> @Nullable Row<K, V> remove(@Nullable Row<K, V> row, K key) {
        if (row == null) {
            return null;
        }
        int order = key.compareTo(row.key);
        if (order < 0) {
            var left = remove(row.left, key);
            return left == row.left ? row : balanced(row, left, row.right);
        }
        if (order > 0) {
            var right = remove(row.right, key);
            return right == row.right ? row : balanced(row, row.left, right);
        }
        if (row.left == null) {
            return row.right;
        }
        if (row.right == null) {
            return row.left;
        }
        var successor = first(row.right);
        return balanced(successor, row.left, remove(row.right, successor.key));
    }

    private static <K, V> Row<K, V> first(Row<K, V> row) {
        var current = row;
        while (current.left != null) {
            current = current.left;
        }
        return current;
    }

    private static <K, V> Row<K, V> balanced(Row<K, V> entry, @Nullable Row<K, V> left, @Nullable Row<K, V> right) {
        int balance = height(left) - height(right);
        if (balance > 1 && left != null) {
            if (height(left.left) >= height(left.right) || left.right == null) {
                return row(left, left.left, row(entry, left.right, right));
            }
            var top = left.right;
            return row(top, row(left, left.left, top.left), row(entry, top.right, right));
        }
        if (balance < -1 && right != null) {
            if (height(right.right) >= height(right.left) || right.left == null) {
                return row(right, row(entry, left, right.left), right.right);
            }
            var top = right.left;
            return row(top, row(entry, left, top.left), row(right, top.right, right.right));
        }
        return row(entry, left, right);
    }

    /** Copies the key and value of {@code entry} to a row with other children. */
    private static <K, V> Row<K, V> row(Row<K, V> entry, @Nullable Row<K, V> left, @Nullable Row<K, V> right) {
        return new Row<>(
                entry.key,
                entry.prefix,
                entry.value,
                1 + Math.max(height(left), height(right)),
                1 + size(left) + size(right),
                left,
                right);
    }

    private static int height(@Nullable Row<?, ?> row) {
        return row == null ? 0 : row.height;
    }

    private static int size(@Nullable Row<?, ?> row) {
        return row == null ? 0 : row.size;
    }

    /** Iterates in key order, using a stack of the rows whose right subtree is still unvisited. */
    private static final class Rows<K, V> implements Iterator<V> {
        private final Row<K, V>[] stack;
        private int depth;

        @SuppressWarnings("unchecked") // The array holds only rows of this table.
        Rows(@Nullable Row<K, V> root) {
            stack = (Row<K, V>[]) new Row<?, ?>[height(root)];
            push(root);
        }

        private void push(@Nullable Row<K, V> from) {
            for (var row = from; row != null; row = row.left) {
                stack[depth++] = row;
            }
        }

        @Override
        public boolean hasNext() {
            return depth > 0;
        }

        @Override
        public V next() {
            if (depth == 0) {
                throw new NoSuchElementException();
            }
            var row = stack[--depth];
            push(row.right);
            return row.value;
        }
    }

    @Override
    public boolean equals(Object other) {
        if (this == other) {
            return true;
        }
        return other instanceof Table<?, ?> that && treesEqual(root, that.root);
    }

    /** Equal trees with the same root key have the same keys on each side, so shared subtrees can be skipped. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean treesEqual(@Nullable Row<?, ?> tree, @Nullable Row<?, ?> other) {
        if (tree == other) {
            return true;
        }
        if (tree == null || other == null || tree.size != other.size) {
            return false;
        }
        return tree.key.equals(other.key)
                ? tree.value.equals(other.value)
                        && treesEqual(tree.left, other.left)
                        && treesEqual(tree.right, other.right)
                : rows(tree).equals(rows(other));
    }

    private static <K, V> List<Map.Entry<K, V>> rows(@Nullable Row<K, V> from) {
        var rows = new ArrayList<Map.Entry<K, V>>();
        walk(from, (key, value) -> rows.add(Map.entry(key, value)));
        return rows;
    }

    @Override
    public int hashCode() {
        return rows(root).hashCode();
    }

    @Override
    public String toString() {
        return rows(root).toString();
    }
}
