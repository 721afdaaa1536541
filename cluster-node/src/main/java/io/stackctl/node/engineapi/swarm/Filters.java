package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.engineapi.http.ApiPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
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
    static Filters any(ApiPath path) throws ApiException {
        var text = path.parameter("filters").orElse("");
        return text.isEmpty()
                ? new Filters(new TreeMap<>())
                : of(
                        path,
                        read(text).properties().stream().map(Map.Entry::getKey).toList());
    }

    SortedSet<String> keys() {
        return new TreeSet<>(values.keySet());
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

    private static List<String> values(JsonNode given) throws ApiException {
        var values = new ArrayList<String>();
        if (given.isArray()) {
            given.forEach(value -> values.add(value.asString("")));
        } else if (given.isObject()) {
            given.properties().forEach(value -> values.add(value.getKey()));
        } else {
            throw ApiException.invalid("invalid filter");
        }
        return values;
    }

    List<String> get(String key) {
        return values.getOrDefault(key, List.of());
    }

    boolean has(String key) {
        return !get(key).isEmpty();
    }

    /** Whether the key is absent or one of its values matches. */
    boolean any(String key, Predicate<String> fits) {
        return !has(key) || get(key).stream().anyMatch(fits);
    }

    /** Like {@link #any}, for a single-valued attribute of an object. */
    boolean any(String key, String own, BiPredicate<String, String> fits) {
        return any(key, wanted -> fits.test(own, wanted));
    }

    /** Whether the labels match every {@code key} or {@code key=value} filter. */
    boolean labels(String key, SortedMap<String, String> own) {
        return get(key).stream().allMatch(wanted -> {
            int equals = wanted.indexOf('=');
            var name = equals < 0 ? wanted : wanted.substring(0, equals);
            var value = own.get(name);
            return value != null && (equals < 0 || value.equals(wanted.substring(equals + 1)));
        });
    }
}
