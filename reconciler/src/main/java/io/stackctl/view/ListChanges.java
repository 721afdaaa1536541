package io.stackctl.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Compares two lists that are sorted in the same order and contain no duplicates. */
final class ListChanges {
    private ListChanges() {}

    /** Returns the later list, reusing equal objects from the earlier list so that comparing them again is cheap. */
    static <T> List<T> reusingEqual(List<T> before, List<T> after, Comparator<T> order) {
        var shared = new ArrayList<T>(after.size());
        int oldIndex = 0;
        for (var current : after) {
            while (oldIndex < before.size() && order.compare(before.get(oldIndex), current) < 0) {
                oldIndex++;
            }
            shared.add(
                    oldIndex < before.size() && before.get(oldIndex).equals(current) ? before.get(oldIndex) : current);
        }
        return List.copyOf(shared);
    }

    /** {@code put} receives the new and changed elements, and {@code removed} receives the removed elements. */
    static <T> void between(List<T> before, List<T> after, Comparator<T> order, Consumer<T> put, Consumer<T> removed) {
        int oldIndex = 0;
        int newIndex = 0;
        while (oldIndex < before.size() && newIndex < after.size()) {
            var previous = before.get(oldIndex);
            var current = after.get(newIndex);
            if (previous.equals(current)) {
                oldIndex++;
                newIndex++;
                continue;
            }
            int comparison = order.compare(previous, current);
            if (comparison < 0) {
                removed.accept(previous);
            } else {
                put.accept(current);
            }
            oldIndex += comparison <= 0 ? 1 : 0;
            newIndex += comparison >= 0 ? 1 : 0;
        }
        before.subList(oldIndex, before.size()).forEach(removed);
        after.subList(newIndex, after.size()).forEach(put);
    }
}
