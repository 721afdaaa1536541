package io.stackctl.cli.listing;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The {@code --filter name=value} flags of one command. Values of the same name are combined with OR and different
 * names with AND. All label filters must match.
 */
public final class Filters {
    private final SortedMap<String, List<String>> values = new TreeMap<>();

    private Filters() {}

    /**
     * Parses the flags.
     *
     * @param accepted the filter names that the list supports
     * @throws FilterException with Docker's message, if a filter is malformed or unknown
     */
    public static Filters parse(List<String> flags, String... accepted) {
        var filters = new Filters();
        for (String flag : flags) {
            int equals = flag.indexOf('=');
            if (equals < 0) {
                throw new FilterException("invalid argument \"" + flag
                        + "\" for \"-f, --filter\" flag: bad format of filter (expected name=value)");
            }
            String name = flag.substring(0, equals).strip().toLowerCase(Locale.ROOT);
            if (!List.of(accepted).contains(name)) {
                throw new FilterException(
                        "invalid filter '" + name + "': valid filters are " + String.join(", ", accepted));
            }
            filters.values
                    .computeIfAbsent(name, _ -> new ArrayList<>())
                    .add(flag.substring(equals + 1).strip());
        }
        return filters;
    }

    public List<String> values(String name) {
        return List.copyOf(values.getOrDefault(name, List.of()));
    }

    /** Returns whether the filter {@code name} was given with {@code value}. */
    public boolean has(String name, String value) {
        return values.getOrDefault(name, List.of()).contains(value);
    }

    /** Returns a copy in which {@code replacement} replaces {@code value}. */
    public Filters replace(String name, String value, String replacement) {
        var changed = new Filters();
        changed.values.putAll(values);
        changed.values.computeIfPresent(
                name,
                (_, existing) -> existing.stream()
                        .map(item -> item.equals(value) ? replacement : item)
                        .toList());
        return changed;
    }

    /** Returns whether any value of the filter matches, or true if the filter was not given. */
    public boolean anyMatch(String name, Predicate<String> predicate) {
        List<String> requested = values.getOrDefault(name, List.of());
        return requested.isEmpty() || requested.stream().anyMatch(predicate);
    }

    /** Returns whether all label filters of that name match. Each is {@code key} or {@code key=value}. */
    public boolean allLabelsMatch(String name, Map<String, String> labels) {
        return values.getOrDefault(name, List.of()).stream().allMatch(requested -> matchesLabel(requested, labels));
    }

    /** Returns whether no label filter of that name matches. */
    public boolean noLabelMatches(String name, Map<String, String> labels) {
        return values.getOrDefault(name, List.of()).stream().noneMatch(unwanted -> matchesLabel(unwanted, labels));
    }

    private static boolean matchesLabel(String requested, Map<String, String> labels) {
        int equals = requested.indexOf('=');
        return equals < 0
                ? labels.containsKey(requested)
                : requested.substring(equals + 1).equals(labels.get(requested.substring(0, equals)));
    }

    /**
     * Converts the values of a keyword filter to lower case, and rejects those that can never match.
     *
     * @throws FilterException with Docker's message
     */
    public void requireOneOf(String name, List<String> allowed) {
        for (String value : values.getOrDefault(name, List.of())) {
            if (!allowed.contains(value.toLowerCase(Locale.ROOT))) {
                throw new FilterException(
                        "invalid " + name + " filter: '" + value + "': must be one of " + String.join(", ", allowed));
            }
        }
        values.computeIfPresent(
                name,
                (_, keywords) -> keywords.stream()
                        .map(value -> value.toLowerCase(Locale.ROOT))
                        .toList());
    }
}
