package io.stackctl.wire.engine;

import io.stackctl.template.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A JSON object in a request. As in Docker, field names are case-insensitive and the last duplicate wins. Absent and
 * null fields are equivalent; a value of the wrong type is rejected with its path. The object tracks which fields were
 * read, so that no field is dropped without a warning.
 */
public final class RequestObject {
    private static final int MAX_WARNINGS = 20;
    private static final int MAX_NAME_LENGTH = 64;

    private final String path;
    private final SortedMap<String, JsonNode> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> handled = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Value> values = new LinkedHashMap<>();
    private final Map<String, RequestObject> objects = new LinkedHashMap<>();
    private final Map<String, List<RequestObject>> lists = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /** {@code path} is the object's path for error messages, such as {@code ServiceSpec}. */
    public RequestObject(String path, JsonNode json) {
        this.path = path;
        for (var field : json.properties()) {
            if (!field.getValue().isNull()) {
                fields.put(field.getKey(), field.getValue());
            }
        }
    }

    /** Returns whether the field is present and not null. An empty object counts as present. */
    public boolean has(String name) {
        return fields.containsKey(name);
    }

    public boolean isEmpty() {
        return fields.isEmpty();
    }

    /** Returns whether any field has a non-empty value. Some clients send every field, set or not. */
    public boolean hasValue() {
        return fields.values().stream().anyMatch(RequestObject::hasValue);
    }

    /** Zero counts as a value: a swap limit of 0 disables swap. */
    private static boolean hasValue(JsonNode value) {
        if (value.isContainer()) {
            // A stream for each of the 500 levels that the JSON parser allows would overflow the daemon's stack.
            for (var child : value) {
                if (hasValue(child)) {
                    return true;
                }
            }
            return false;
        }
        return value.isBoolean()
                ? value.booleanValue()
                : !value.isNull() && !value.asString("").isEmpty();
    }

    private JsonNode field(String name, String type, Predicate<JsonNode> isValid) throws SpecException {
        var value = fields.getOrDefault(name, MissingNode.getInstance());
        if (has(name) && !isValid.test(value)) {
            var found = value.isNumber()
                    ? "number " + value
                    : value.getNodeType().name().toLowerCase(Locale.ROOT);
            throw new SpecException(
                    SpecException.Kind.MALFORMED,
                    "invalid JSON: json: cannot unmarshal " + found + " into Go struct field " + path + "." + name
                            + " of type " + type);
        }
        handled.add(name);
        return value;
    }

    private void recordAccepted(String name, Value value) {
        if (has(name)) {
            values.put(name, value);
        }
    }

    public String text(String name) throws SpecException {
        var text = field(name, "string", JsonNode::isString).stringValue("");
        recordAccepted(name, Value.of(text));
        return text;
    }

    /** Returns empty if the field is absent or an empty string. */
    public Optional<String> optionalText(String name) throws SpecException {
        return Optional.of(text(name)).filter(text -> !text.isEmpty());
    }

    /** Reads one of the enumerations whose case Docker ignores, in lower case. */
    String keyword(String name) throws SpecException {
        var keyword = text(name).toLowerCase(Locale.ROOT);
        recordAccepted(name, Value.of(keyword));
        return keyword;
    }

    public boolean flag(String name) throws SpecException {
        boolean set = field(name, "bool", JsonNode::isBoolean).booleanValue(false);
        recordAccepted(name, Value.of(set));
        return set;
    }

    /** Returns 0 if the field is absent. */
    public long number(String name) throws SpecException {
        var value = field(name, "int64", json -> json.canConvertToExactIntegral() && json.canConvertToLong());
        long number = has(name) ? value.longValue() : 0;
        recordAccepted(name, Value.of(number));
        return number;
    }

    /** Reads a non-negative integer. */
    public int count(String name) throws SpecException {
        long number = number(name);
        var _ = field(name, "uint64", _ -> number >= 0 && number <= Integer.MAX_VALUE);
        return (int) number;
    }

    public double ratio(String name) throws SpecException {
        var value = field(
                name,
                "float32",
                json -> json.isNumber() && Float.isFinite(json.numberValue().floatValue()));
        // Clients use single precision, so 0.2 must be read as 0.2, not as its widened double value.
        double ratio = has(name) ? Double.parseDouble(Float.toString((float) value.doubleValue())) : 0;
        recordAccepted(name, new Value.Decimal(ratio));
        return ratio;
    }

    /** Reads a duration in nanoseconds, or returns empty if the field is absent. */
    public Optional<Duration> duration(String name) throws SpecException {
        long nanos = number(name);
        if (nanos < 0) {
            throw new SpecException(path + "." + name + " must not be negative");
        }
        return has(name) ? Optional.of(Duration.ofNanos(nanos)) : Optional.empty();
    }

    public List<String> texts(String name) throws SpecException {
        var texts = field(
                        name,
                        "[]string",
                        json -> json.isArray() && json.valueStream().allMatch(JsonNode::isString))
                .valueStream()
                .map(JsonNode::stringValue)
                .toList();
        recordAccepted(name, Value.of(texts));
        return texts;
    }

    public SortedMap<String, String> pairs(String name) throws SpecException {
        var pairs = new TreeMap<String, String>();
        field(
                        name,
                        "map[string]string",
                        json -> json.isObject()
                                && json.valueStream().allMatch(value -> value.isString() || value.isNull()))
                .forEachEntry((key, value) -> pairs.put(key, value.isNull() ? "" : value.stringValue()));
        recordAccepted(name, Value.of(pairs));
        return pairs;
    }

    /** Returns an empty object if the field is absent. */
    public RequestObject object(String name) throws SpecException {
        var json = field(name, "object", JsonNode::isObject);
        return objects.computeIfAbsent(name, _ -> new RequestObject(path + "." + name, json));
    }

    public List<RequestObject> objects(String name) throws SpecException {
        var items = field(
                name, "array", json -> json.isArray() && json.valueStream().allMatch(JsonNode::isObject));
        return lists.computeIfAbsent(
                name,
                _ -> items.valueStream()
                        .map(item -> new RequestObject(path + "." + name, item))
                        .toList());
    }

    /** Excludes a field that was read from {@link #acceptedFields}. */
    void discard(String name) {
        values.remove(name);
    }

    /** Adds a warning that starts with the field's path. {@code message} must not quote values, which may be secret. */
    void warn(String name, String message) {
        warnings.add(path + "." + name + " " + message);
    }

    /** Returns a warning for each field that has a value but was not read. Call it after reading the request. */
    public List<String> warnings() {
        var all = allWarnings().distinct().limit(MAX_WARNINGS + 1L).toList();
        return all.size() <= MAX_WARNINGS
                ? all
                : Stream.concat(all.stream().limit(MAX_WARNINGS), Stream.of("further fields were ignored"))
                        .toList();
    }

    private Stream<String> allWarnings() {
        var unread = fields.entrySet().stream()
                .filter(field -> !handled.contains(field.getKey()) && hasValue(field.getValue()))
                .map(Map.Entry::getKey)
                .map(name -> path + "." + name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH))
                        + " is not supported and was ignored");
        var children =
                Stream.concat(objects.values().stream(), lists.values().stream().flatMap(List::stream));
        return Stream.concat(Stream.concat(warnings.stream(), unread), children.flatMap(RequestObject::allWarnings));
    }

    /** The fields that were sent and read, under their documented names. */
    Value.Struct acceptedFields() {
        var acceptedFields = new LinkedHashMap<>(values);
        objects.forEach((name, child) -> acceptedFields.put(name, child.acceptedFields()));
        lists.forEach((name, children) -> acceptedFields.put(
                name,
                new Value.Items(children.stream()
                        .<Value>map(RequestObject::acceptedFields)
                        .toList())));
        acceptedFields.keySet().removeIf(name -> !has(name));
        return new Value.Struct(acceptedFields);
    }
}
