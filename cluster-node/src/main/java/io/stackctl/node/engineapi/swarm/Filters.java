package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.engineapi.http.ApiPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The filters of a list request: JSON in the query, such as {@code {"name":{"web":true}}} or {@code {"name":["web"]}}.
 * An object must match any one value of a key, except for labels, where it must match all.
 */
final class Filters {
    static final String LABEL = "label";

    private final SortedMap<String, List<String>> values;

    private Filters(SortedMap<String, List<String>> values) {
        this.values = values;
    }

    /**
     * Parses filters without validating the keys, for requests where they are validated elsewhere or any key is
     * allowed.
     */
    static Filters parseAnyKeys(ApiPath path) throws ApiException {
        var text = path.parameter("filters").orElse("");
        return text.isEmpty()
                ? new Filters(new TreeMap<>())
                : of(
                        path,
                        read(text).properties().stream().map(Map.Entry::getKey).toList());
    }

    /** Returns a copy with other values for one key. Without values, the key is removed. */
    Filters with(String key, List<String> replacement) {
        var changed = new TreeMap<>(values);
        changed.put(key, replacement);
        changed.values().removeIf(List::isEmpty);
        return new Filters(changed);
    }

    /** Returns the filters as a query parameter for the engine. */
    String json() {
        return Bodies.JSON.writeValueAsString(values);
    }

    /**
     * Parses filters.
     *
     * @param allowed the valid keys for this list
     */
    static Filters of(ApiPath path, List<String> allowed) throws ApiException {
        var values = new TreeMap<String, List<String>>();
        var text = path.parameter("filters").orElse("");
        if (text.isEmpty()) {
            return new Filters(values);
        }
        var json = read(text);
        for (var filter : json.properties()) {
            if (!allowed.contains(filter.getKey())) {
                throw ApiException.invalid("invalid filter '" + filter.getKey() + "'");
            }
            values.put(filter.getKey(), values(filter.getValue()));
        }
        return new Filters(values);
    }

    private static JsonNode read(String text) throws ApiException {
        try {
            var json = Bodies.JSON.readTree(text);
            if (json.isObject() || json.isNull()) {
                return json;
            }
        } catch (JacksonException malformed) {
            // Docker gives no further detail either.
        }
        throw ApiException.invalid("invalid filter");
    }

    private static List<String> values(JsonNode json) throws ApiException {
        var values = new ArrayList<String>();
        if (json.isArray()) {
            json.forEach(value -> values.add(value.asString("")));
        } else if (json.isObject()) {
            json.properties().forEach(value -> values.add(value.getKey()));
        } else if (!json.isNull()) {
            throw ApiException.invalid("invalid filter");
        }
        return values.stream().distinct().toList();
    }

    List<String> get(String key) {
        return values.getOrDefault(key, List.of());
    }

    boolean has(String key) {
        return !get(key).isEmpty();
    }

    /** Whether the key is absent or one of its values matches. */
    boolean anyMatch(String key, Predicate<String> predicate) {
        return !has(key) || get(key).stream().anyMatch(predicate);
    }

    /** Like {@link #anyMatch}, for a single-valued attribute of an object. */
    boolean anyMatch(String key, String actual, BiPredicate<String, String> predicate) {
        return anyMatch(key, wanted -> predicate.test(actual, wanted));
    }

    /** Whether the key is absent or one of its values matches as a {@link FilterPattern}. */
    boolean matches(String key, String actual) throws ApiException {
        for (var wanted : get(key)) {
            if (new FilterPattern(wanted).matches(actual)) {
                return true;
            }
        }
        return !has(key);
    }

    /**
     * Returns the values of a filter on an enumeration, in lower case. Docker ignores case and empty values here.
     *
     * @param allowed the enumeration's constants, in lower case
     */
    List<String> enumValues(String key, List<String> allowed) throws ApiException {
        var enumValues = new ArrayList<String>();
        for (var wanted : get(key)) {
            var constant = wanted.toLowerCase(Locale.ROOT);
            if (allowed.contains(constant)) {
                enumValues.add(constant);
            } else if (!wanted.isEmpty()) {
                throw new ApiException(500, "Invalid " + key + " filter: '" + wanted + "'");
            }
        }
        return enumValues;
    }

    /** Whether the labels of a swarm object match every filter. {@code key} and {@code key=} both match any value. */
    boolean matchesLabels(String key, SortedMap<String, String> actual) {
        return get(key).stream()
                .map(wanted -> !wanted.isEmpty() && wanted.indexOf('=') == wanted.length() - 1
                        ? wanted.substring(0, wanted.length() - 1)
                        : wanted)
                .allMatch(wanted -> hasLabel(actual, wanted));
    }

    /** Like {@link #matchesLabels}, for networks and events, where {@code key=} matches only an empty value. */
    boolean matchesExactLabels(String key, SortedMap<String, String> actual) {
        return get(key).stream().allMatch(wanted -> hasLabel(actual, wanted));
    }

    private static boolean hasLabel(SortedMap<String, String> actual, String wanted) {
        int equals = wanted.indexOf('=');
        var value = actual.get(equals < 0 ? wanted : wanted.substring(0, equals));
        return value != null && (equals < 0 || value.equals(wanted.substring(equals + 1)));
    }
}
