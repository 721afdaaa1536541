package io.stackctl.yaml;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An array-backed map for small mappings, in file order. Nearly all mappings are small and a file may have very many;
 * an array needs a third of the memory of a hash table and is as fast at this size.
 */
final class SmallEntryMap extends AbstractMap<String, Yaml.Entry> {
    private static final int MAX_SIZE = 12;
    private static final SmallEntryMap NONE = new SmallEntryMap(new Yaml.Entry[0]);

    private final Yaml.Entry[] array;

    private SmallEntryMap(Yaml.Entry[] array) {
        this.array = array;
    }

    /** Returns an immutable copy of a map of any size. */
    static Map<String, Yaml.Entry> copyOf(Map<String, Yaml.Entry> entries) {
        if (entries instanceof SmallEntryMap small) {
            return small;
        }
        return entries.size() <= MAX_SIZE
                ? new SmallEntryMap(entries.values().toArray(Yaml.Entry[]::new))
                : Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }

    /** For duplicate names, the last entry wins and takes the position of the first. */
    static Map<String, Yaml.Entry> of(Collection<Yaml.Entry> entries) {
        if (entries.isEmpty()) {
            return NONE;
        }
        if (entries.size() <= MAX_SIZE) {
            Yaml.Entry[] array = entries.toArray(Yaml.Entry[]::new);
            if (distinct(array)) {
                return new SmallEntryMap(array);
            }
        }
        Map<String, Yaml.Entry> byName = LinkedHashMap.newLinkedHashMap(entries.size());
        entries.forEach(entry -> byName.put(entry.key().name(), entry));
        return copyOf(byName);
    }

    private static boolean distinct(Yaml.Entry[] array) {
        for (int i = 1; i < array.length; i++) {
            for (int j = 0; j < i; j++) {
                if (array[i].key().name().equals(array[j].key().name())) {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public int size() {
        return array.length;
    }

    @Override
    public Yaml.@Nullable Entry get(@Nullable Object name) {
        for (Yaml.Entry entry : array) {
            if (entry.key().name().equals(name)) {
                return entry;
            }
        }
        return null;
    }

    @Override
    public boolean containsKey(@Nullable Object name) {
        return get(name) != null;
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super Yaml.Entry> action) {
        for (Yaml.Entry entry : array) {
            action.accept(entry.key().name(), entry);
        }
    }

    @Override
    public Collection<Yaml.Entry> values() {
        return Collections.unmodifiableList(Arrays.asList(array));
    }

    @Override
    public Set<Map.Entry<String, Yaml.Entry>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return array.length;
            }

            @Override
            public Iterator<Map.Entry<String, Yaml.Entry>> iterator() {
                return Arrays.stream(array)
                        .map(entry -> Map.entry(entry.key().name(), entry))
                        .iterator();
            }
        };
    }
}
