package io.stackctl.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds connected components. */
final class Groups {
    private Groups() {}

    /** Puts items that share a key, directly or through other items, into one group. Keeps their order. */
    static <T> List<List<T>> of(List<T> items, Function<T, Stream<String>> keys) {
        var parents = IntStream.range(0, items.size()).toArray();
        var firstWithKey = new TreeMap<String, Integer>();
        IntStream.range(0, items.size())
                .forEach(index -> keys.apply(items.get(index)).forEach(key -> {
                    int firstRoot = root(parents, firstWithKey.computeIfAbsent(key, _ -> index));
                    int itemRoot = root(parents, index);
                    parents[Math.max(firstRoot, itemRoot)] = Math.min(firstRoot, itemRoot);
                }));
        var groups = new TreeMap<Integer, List<T>>();
        for (int index = 0; index < items.size(); index++) {
            groups.computeIfAbsent(root(parents, index), _ -> new ArrayList<>()).add(items.get(index));
        }
        return List.copyOf(groups.values());
    }

    private static int root(int[] parents, int index) {
        int root = index;
        while (parents[root] != root) {
            root = parents[root];
        }
        return root;
    }
}
