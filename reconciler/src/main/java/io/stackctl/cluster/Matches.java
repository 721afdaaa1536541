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
            String word, Supplier<Stream<T>> all, Function<T, String> id, Function<T, String> name) {
        var byId = fitting(all, item -> id.apply(item).equals(word));
        if (!byId.isEmpty()) {
            return byId;
        }
        var byName = fitting(all, item -> name.apply(item).equals(word));
        return byName.isEmpty() ? fitting(all, item -> id.apply(item).startsWith(word)) : byName;
    }

    private static <T> List<T> fitting(Supplier<Stream<T>> all, Predicate<T> fits) {
        return all.get().filter(fits).toList();
    }
}
