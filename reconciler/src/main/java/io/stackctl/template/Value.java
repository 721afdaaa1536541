package io.stackctl.template;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;

/** A tree of values that the CLI prints through a template, as JSON or as YAML. */
public sealed interface Value {
    record Text(String text) implements Value {}

    /** An integer. */
    record IntegerValue(long number) implements Value {}

    record Decimal(double number) implements Value {}

    /** A boolean. */
    record Flag(boolean set) implements Value {}

    record Items(List<Value> items) implements Value {
        public Items {
            items = List.copyOf(items);
        }
    }

    /**
     * Ordered, named fields. Referencing an unknown field in a template is an error.
     *
     * @param shape the fields that it may omit; omitted fields do not appear in JSON or YAML
     */
    record Struct(SequencedMap<String, Value> fields, Shape.Struct shape) implements Value {
        public Struct {
            fields = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(fields));
        }

        public Struct(SequencedMap<String, Value> fields) {
            this(fields, Shape.Struct.EMPTY);
        }
    }

    /** A map with user-defined keys, such as labels. A template gets {@code <no value>} for a missing key. */
    record Dictionary(SequencedMap<String, Value> entries) implements Value {
        public Dictionary {
            entries = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(entries));
        }
    }

    /** A field that takes one argument, such as {@code .Label "tier"}. It does not appear in JSON or YAML. */
    record Method(Function<String, Value> call) implements Value {}

    /** An omitted list, map or struct field. An omitted scalar is represented by its zero value instead. */
    record Absent(Shape shape) implements Value {}

    /** Go's nil, or a missing map entry. */
    record Nothing() implements Value {}

    static Value nothing() {
        return new Nothing();
    }

    static Value of(String text) {
        return new Text(text);
    }

    static Value of(long number) {
        return new IntegerValue(number);
    }

    static Value of(boolean set) {
        return new Flag(set);
    }

    static Value of(List<String> texts) {
        return new Items(texts.stream().map(Value::of).toList());
    }

    /** Keeps the map's iteration order. */
    static Value of(Map<String, String> texts) {
        var entries = new LinkedHashMap<String, Value>();
        texts.forEach((name, text) -> entries.put(name, of(text)));
        return new Dictionary(entries);
    }

    /** The value as a condition: empty and zero values are false. */
    default boolean truth() {
        return switch (this) {
            case Text(var text) -> !text.isEmpty();
            case IntegerValue(var number) -> number != 0;
            case Decimal(var number) -> number != 0;
            case Flag(var set) -> set;
            case Items(var items) -> !items.isEmpty();
            case Dictionary(var entries) -> !entries.isEmpty();
            case Struct _, Method _ -> true;
            case Absent _, Nothing _ -> false;
        };
    }

    /** Replaces an absent list or dictionary with an empty one. Only JSON output distinguishes absent from empty. */
    default Value present() {
        return switch (this) {
            case Absent(Shape.Items _) -> new Items(List.of());
            case Absent(Shape.Dictionary _) -> new Dictionary(new LinkedHashMap<>());
            default -> this;
        };
    }

    /** As Go's {@code %v} prints it. */
    default String text() {
        return switch (this) {
            case Text(var text) -> text;
            case IntegerValue(var number) -> Long.toString(number);
            case Decimal(var number) -> GoNumber.text(number);
            case Flag(var set) -> Boolean.toString(set);
            case Items(var items) ->
                "[" + String.join(" ", items.stream().map(Value::nestedText).toList()) + "]";
            case Dictionary(var entries) ->
                "map["
                        + String.join(
                                " ",
                                entries.entrySet().stream()
                                        .sorted(Map.Entry.comparingByKey())
                                        .map(entry -> entry.getKey() + ":"
                                                + entry.getValue().nestedText())
                                        .toList())
                        + "]";
            case Struct(var fields, var _) ->
                "{"
                        + String.join(
                                " ",
                                fields.values().stream().map(Value::nestedText).toList()) + "}";
            case Method _ -> "<method>";
            case Absent(var shape) ->
                shape instanceof Shape.Struct ? "<nil>" : present().text();
            case Nothing _ -> "<no value>";
        };
    }

    /** The Go type name. Error messages use it instead of the value, which may be secret. */
    default String kind() {
        return switch (this) {
            case Text _ -> "string";
            case IntegerValue _ -> "int";
            case Decimal _ -> "float64";
            case Flag _ -> "bool";
            case Items _ -> "slice";
            case Dictionary _ -> "map";
            case Struct _ -> "struct";
            case Method _ -> "func";
            case Absent _, Nothing _ -> "nil";
        };
    }

    private String nestedText() {
        return this instanceof Nothing ? "<nil>" : text();
    }
}
