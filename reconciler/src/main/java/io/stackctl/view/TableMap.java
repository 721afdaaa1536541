package io.stackctl.view;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Table} as an immutable map. It lets a desired node state share structure with the previous one, so that
 * neither building nor comparing them visits what is unchanged.
 */
@SuppressWarnings("JdkObsolete") // The components of DesiredNodeState are sorted maps.
final class TableMap<K extends Comparable<K>, V> extends AbstractMap<K, V> implements SortedMap<K, V> {
    private final Table<K, V> table;

    TableMap(Table<K, V> table) {
        this.table = table;
    }

    static <K extends Comparable<K>, V> SortedMap<K, V> immutable(SortedMap<K, V> map) {
        return map instanceof TableMap<K, V> ? map : Immutable.sorted(map);
    }

    static <K extends Comparable<K>, V> Table<K, V> tableOf(SortedMap<K, V> map) {
        if (map instanceof TableMap<K, V> shared) {
            return shared.table;
        }
        var table = Table.<K, V>empty();
        for (var entry : map.entrySet()) {
            table = table.with(entry.getKey(), entry.getValue());
        }
        return table;
    }

    /** Reports the values of {@code after} that are not the identical objects in {@code before}. They may be equal. */
    @SuppressWarnings("ReferenceEquality") // Testing equality would cost each node as much as the shared comparison.
    static <K extends Comparable<K>, V> void forEachReplaced(
            SortedMap<K, V> before, SortedMap<K, V> after, BiConsumer<K, V> action) {
        tableOf(before).forEachChange(tableOf(after), (old, current) -> old == current, action, _ -> {});
    }

    @Override
    public int size() {
        return table.size();
    }

    @Override
    @SuppressWarnings("unchecked") // As in a TreeMap, a key of another type is the caller's error.
    public @Nullable V get(Object key) {
        return table.get((K) key).orElse(null);
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        table.forEach(action::accept);
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return table.size();
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                var entries = new ArrayList<Entry<K, V>>(table.size());
                table.forEach((key, value) -> entries.add(Map.entry(key, value)));
                return Collections.unmodifiableList(entries).iterator();
            }
        };
    }

    @Override
    public @Nullable Comparator<? super K> comparator() {
        return null;
    }

    @Override
    public SortedMap<K, V> subMap(K from, K to) {
        return Immutable.sorted(this).subMap(from, to);
    }

    @Override
    public SortedMap<K, V> headMap(K to) {
        return Immutable.sorted(this).headMap(to);
    }

    @Override
    public SortedMap<K, V> tailMap(K from) {
        return Immutable.sorted(this).tailMap(from);
    }

    @Override
    public K firstKey() {
        return Immutable.sorted(this).firstKey();
    }

    @Override
    public K lastKey() {
        return Immutable.sorted(this).lastKey();
    }
}
