package io.stackctl.inspect;

import io.stackctl.template.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Builds an object in Engine API format. Empty values are omitted, as the engine does. */
public final class Fields {
    private final LinkedHashMap<String, Value> fields = new LinkedHashMap<>();

    /** Creates an empty object. */
    public Fields() {}

    public Fields put(String name, Value value) {
        fields.put(name, value);
        return this;
    }

    public Fields text(String name, String text) {
        return text.isEmpty() ? this : put(name, Value.of(text));
    }

    public Fields text(String name, Optional<String> text) {
        return text(name, text.orElse(""));
    }

    public Fields number(String name, long number) {
        return number == 0 ? this : put(name, Value.of(number));
    }

    public Fields time(String name, Optional<Duration> time) {
        time.ifPresent(duration -> put(name, Value.of(duration.toNanos())));
        return this;
    }

    public Fields flag(String name, boolean set) {
        return set ? put(name, Value.of(true)) : this;
    }

    public Fields texts(String name, List<String> texts) {
        return texts.isEmpty() ? this : put(name, Value.of(texts));
    }

    public Fields pairs(String name, Map<String, String> pairs) {
        return pairs.isEmpty() ? this : put(name, Value.of(pairs));
    }

    public Fields object(String name, Fields object) {
        return put(name, object.value());
    }

    public <T> Fields objects(String name, List<T> items, Function<T, Fields> object) {
        return items.isEmpty()
                ? this
                : put(
                        name,
                        new Value.Items(items.stream()
                                .map(item -> (Value) object.apply(item).value())
                                .toList()));
    }

    public Fields without(String name) {
        fields.remove(name);
        return this;
    }

    public Value.Struct value() {
        return new Value.Struct(fields);
    }
}
