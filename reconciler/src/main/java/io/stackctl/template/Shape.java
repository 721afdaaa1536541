package io.stackctl.template;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The type of a value, including the fields that an instance may omit. As in Go, a template gets the zero value for an
 * omitted field, and an error for a field that the type does not have.
 */
public sealed interface Shape {
    /** A string (TEXT), integer (WHOLE), floating-point number (DECIMAL) or boolean (FLAG). */
    enum Scalar implements Shape {
        TEXT,
        WHOLE,
        DECIMAL,
        FLAG
    }

    record Items(Shape element) implements Shape {}

    /** An alternative field name that only templates accept: the Go name, where it differs from the JSON name. */
    record Alias(String field) implements Shape {}

    /** A map from user-defined keys to strings. */
    record Dictionary() implements Shape {}

    /** A type with named fields. Each method returns a shape with additional fields. */
    record Struct(SequencedMap<String, Shape> fields) implements Shape {
        public static final Struct EMPTY = new Struct(new LinkedHashMap<>());

        public Struct {
            fields = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(fields));
        }

        public Struct texts(String... names) {
            return with(Scalar.TEXT, names);
        }

        /** Adds integer fields. */
        public Struct wholes(String... names) {
            return with(Scalar.WHOLE, names);
        }

        public Struct decimals(String... names) {
            return with(Scalar.DECIMAL, names);
        }

        public Struct flags(String... names) {
            return with(Scalar.FLAG, names);
        }

        /** Adds fields that are lists of strings. */
        public Struct lists(String... names) {
            return with(new Items(Scalar.TEXT), names);
        }

        public Struct dictionaries(String... names) {
            return with(new Dictionary(), names);
        }

        /** Adds a field that is a list of objects. */
        public Struct several(String name, Struct element) {
            return with(new Items(element), name);
        }

        public Struct with(Shape shape, String... names) {
            var extended = new LinkedHashMap<>(fields);
            for (var name : names) {
                extended.put(name, shape);
            }
            return new Struct(extended);
        }

        /** Returns the object annotated with this shape. */
        public Value.Struct of(Value.Struct object) {
            var shaped = new LinkedHashMap<String, Value>();
            object.fields().forEach((name, value) -> shaped.put(name, shaped(fields.get(name), value)));
            return new Value.Struct(shaped, this);
        }
    }

    private static Value shaped(@Nullable Shape shape, Value value) {
        if (shape instanceof Struct struct && value instanceof Value.Struct object) {
            return struct.of(object);
        }
        if (shape instanceof Items(var element) && value instanceof Value.Items(var items)) {
            return new Value.Items(
                    items.stream().map(item -> shaped(element, item)).toList());
        }
        return value;
    }

    /** The value that a template gets for an omitted field. */
    default Value absent() {
        return switch (this) {
            case Scalar.TEXT -> Value.of("");
            case Scalar.WHOLE -> Value.of(0);
            case Scalar.DECIMAL -> new Value.Decimal(0);
            case Scalar.FLAG -> Value.of(false);
            case Alias _ -> Value.nothing();
            case Items _, Dictionary _, Struct _ -> new Value.Absent(this);
        };
    }
}
