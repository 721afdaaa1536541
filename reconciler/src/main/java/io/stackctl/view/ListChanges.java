package io.stackctl.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Compares two lists that are sorted in the same order and contain no duplicates. */
final class ListChanges {
    private ListChanges() {}

    /** Returns the later list, reusing equal objects from the earlier list so that comparing them again is cheap. */
    static <T> List<T> sharing(List<T> before, List<T> after, Comparator<T> order) {
        var shared = new ArrayList<T>(after.size());
        int old = 0;
        for (var is : after) {
            while (old < before.size() && order.compare(before.get(old), is) < 0) {
                old++;
            }
            shared.add(old < before.size() && before.get(old).equals(is) ? before.get(old) : is);
        }
        return List.copyOf(shared);
    }

    /** {@code put} receives the new and changed elements, and {@code gone} receives the removed elements. */
    static <T> void between(List<T> before, List<T> after, Comparator<T> order, Consumer<T> put, Consumer<T> gone) {
        int old = 0;
        int now = 0;
        while (old < before.size() && now < after.size()) {
            var was = before.get(old);
            var is = after.get(now);
            if (was.equals(is)) {
                old++;
                now++;
                continue;
            }
            int first = order.compare(was, is);
            if (first < 0) {
                gone.accept(was);
            } else {
                put.accept(is);
            }
            old += first <= 0 ? 1 : 0;
            now += first >= 0 ? 1 : 0;
        }
        before.subList(old, before.size()).forEach(gone);
        after.subList(now, after.size()).forEach(put);
    }
}
