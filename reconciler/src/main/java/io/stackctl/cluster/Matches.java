package io.stackctl.cluster;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Resolves a user-supplied reference by full ID, then by name, then by ID prefix. Docker uses the same order. */
public final class Matches {
    private Matches() {}

    public static <T> List<T> of(
            String reference, Supplier<Stream<T>> all, Function<T, String> id, Function<T, String> name) {
        var byId = matching(all, item -> id.apply(item).equals(reference));
        if (!byId.isEmpty()) {
            return byId;
        }
        var byName = matching(all, item -> name.apply(item).equals(reference));
        return byName.isEmpty() ? matching(all, item -> id.apply(item).startsWith(reference)) : byName;
    }

    private static <T> List<T> matching(Supplier<Stream<T>> all, Predicate<T> predicate) {
        return all.get().filter(predicate).toList();
    }
}
