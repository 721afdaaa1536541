package io.stackctl.wire.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * A JSON object in a request. Absent and null fields are equivalent; a value of the wrong type is rejected with its
 * path.
 */
public final class RequestObject {
    private final String place;
    private final JsonNode json;

    /** {@code place} is the object's path for error messages, such as {@code ServiceSpec}. */
    public RequestObject(String place, JsonNode json) {
        this.place = place;
        this.json = FieldNames.capitalized(json);
    }

    /** Returns whether the field is present and not null. An empty object counts as present. */
    public boolean has(String name) {
        return !json.path(name).isMissingNode() && !json.path(name).isNull();
    }

    public boolean isEmpty() {
        return json.isEmpty();
    }

    /** Returns whether any field has a non-empty value. Some clients send every field, set or not. */
    public boolean says() {
        for (var field : json.properties()) {
            var value = field.getValue();
            boolean empty = value.isContainer()
                    ? !new RequestObject(place, value).says()
                    : value.asString("").isEmpty();
            if (!empty && !value.isNull() && !(value.isBoolean() && !value.booleanValue())) {
                return true;
            }
        }
        return false;
    }

    private SpecException wrong(String name, String type) {
        var value = json.path(name);
        var found = value.isNumber()
                ? "number " + value
                : value.getNodeType().name().toLowerCase(Locale.ROOT);
        return new SpecException("invalid JSON: json: cannot unmarshal " + found + " into Go struct field " + place
                + "." + name + " of type " + type);
    }

    public String text(String name) throws SpecException {
        if (has(name) && !json.path(name).isString()) {
            throw wrong(name, "string");
        }
        return has(name) ? json.path(name).stringValue() : "";
    }

    /** Returns empty if the field is absent or an empty string. */
    public Optional<String> given(String name) throws SpecException {
        return Optional.of(text(name)).filter(text -> !text.isEmpty());
    }

    public boolean flag(String name) throws SpecException {
        if (has(name) && !json.path(name).isBoolean()) {
            throw wrong(name, "bool");
        }
        return has(name) && json.path(name).booleanValue();
    }

    /** Returns 0 if the field is absent. */
    public long number(String name) throws SpecException {
        var value = json.path(name);
        if (has(name) && !(value.canConvertToExactIntegral() && value.canConvertToLong())) {
            throw wrong(name, "int64");
        }
        return has(name) ? value.longValue() : 0;
    }

    /** Reads a non-negative integer. */
    public int count(String name) throws SpecException {
        long number = number(name);
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw wrong(name, "uint64");
        }
        return (int) number;
    }

    public double ratio(String name) throws SpecException {
        if (has(name) && !json.path(name).isNumber()) {
            throw wrong(name, "float32");
        }
        // Clients use single precision, so 0.2 must be read as 0.2, not as its widened double value.
        return has(name)
                ? Double.parseDouble(Float.toString((float) json.path(name).doubleValue()))
                : 0;
    }

    /** Reads a duration in nanoseconds, or returns empty if the field is absent. */
    public Optional<Duration> time(String name) throws SpecException {
        long nanos = number(name);
        if (nanos < 0) {
            throw new SpecException(place + "." + name + " must not be negative");
        }
        return has(name) ? Optional.of(Duration.ofNanos(nanos)) : Optional.empty();
    }

    public List<String> texts(String name) throws SpecException {
        var texts = new ArrayList<String>();
        if (has(name) && !json.path(name).isArray()) {
            throw wrong(name, "[]string");
        }
        for (var text : json.path(name)) {
            if (!text.isString()) {
                throw wrong(name, "[]string");
            }
            texts.add(text.stringValue());
        }
        return texts;
    }

    public SortedMap<String, String> pairs(String name) throws SpecException {
        var pairs = new TreeMap<String, String>();
        if (has(name) && !json.path(name).isObject()) {
            throw wrong(name, "map[string]string");
        }
        for (var pair : json.path(name).properties()) {
            if (!pair.getValue().isString()) {
                throw wrong(name, "map[string]string");
            }
            pairs.put(pair.getKey(), pair.getValue().stringValue());
        }
        return pairs;
    }

    /** Returns an empty object if the field is absent. */
    public RequestObject part(String name) throws SpecException {
        if (has(name) && !json.path(name).isObject()) {
            throw wrong(name, "object");
        }
        return new RequestObject(place + "." + name, json.path(name));
    }

    public List<RequestObject> parts(String name) throws SpecException {
        var parts = new ArrayList<RequestObject>();
        if (has(name) && !json.path(name).isArray()) {
            throw wrong(name, "array");
        }
        for (var part : json.path(name)) {
            if (!part.isObject()) {
                throw wrong(name, "array");
            }
            parts.add(new RequestObject(place + "." + name, part));
        }
        return parts;
    }
}
