package io.stackctl.inspect;

import io.stackctl.template.Shape;
import io.stackctl.template.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Declares the fields of an Engine API object once, for both its JSON and the shape that templates see. Empty values are
 * omitted from the JSON unless a method says otherwise.
 */
final class JsonType<T> {
    private final List<BiConsumer<T, Fields>> writers = new ArrayList<>();
    private Shape.Struct shape = Shape.Struct.EMPTY;

    Shape.Struct shape() {
        return shape;
    }

    Fields write(T object) {
        return write(object, new Fields());
    }

    private Fields write(T object, Fields fields) {
        writers.forEach(writer -> writer.accept(object, fields));
        return fields;
    }

    private JsonType<T> add(Shape.Struct extended, BiConsumer<T, Fields> writer) {
        shape = extended;
        writers.add(writer);
        return this;
    }

    /** A field that is written whenever it is present, even if it is zero. */
    JsonType<T> value(String name, Shape type, Function<T, Optional<Value>> get) {
        return add(shape.with(type, name), (one, fields) -> get.apply(one).ifPresent(value -> fields.put(name, value)));
    }

    JsonType<T> text(String name, Function<T, String> get) {
        return add(shape.texts(name), (one, fields) -> fields.text(name, get.apply(one)));
    }

    JsonType<T> optionalText(String name, Function<T, Optional<String>> get) {
        return text(name, one -> get.apply(one).orElse(""));
    }

    JsonType<T> number(String name, ToLongFunction<T> get) {
        return add(shape.wholes(name), (one, fields) -> fields.number(name, get.applyAsLong(one)));
    }

    JsonType<T> numberOrZero(String name, ToLongFunction<T> get) {
        return add(shape.wholes(name), (one, fields) -> fields.put(name, Value.of(get.applyAsLong(one))));
    }

    JsonType<T> time(String name, Function<T, Optional<Duration>> get) {
        return add(shape.wholes(name), (one, fields) -> fields.time(name, get.apply(one)));
    }

    JsonType<T> flag(String name, Predicate<T> get) {
        return add(shape.flags(name), (one, fields) -> fields.flag(name, get.test(one)));
    }

    JsonType<T> texts(String name, Function<T, List<String>> get) {
        return add(shape.lists(name), (one, fields) -> fields.texts(name, get.apply(one)));
    }

    JsonType<T> pairs(String name, Function<T, Map<String, String>> get) {
        return add(shape.dictionaries(name), (one, fields) -> fields.pairs(name, get.apply(one)));
    }

    <P> JsonType<T> object(String name, JsonType<P> type, Function<T, P> get) {
        return optionalObject(name, type, one -> Optional.of(get.apply(one)));
    }

    <P> JsonType<T> optionalObject(String name, JsonType<P> type, Function<T, Optional<P>> get) {
        return value(
                name,
                type.shape,
                one -> get.apply(one).map(part -> type.write(part).value()));
    }

    <P> JsonType<T> objects(String name, JsonType<P> type, Function<T, List<P>> get) {
        return add(shape.several(name, type.shape), (one, fields) -> fields.objects(name, get.apply(one), type::write));
    }

    /** Adds the fields of another type to this object. */
    <P> JsonType<T> inline(JsonType<P> type, Function<T, P> get) {
        writers.add((one, fields) -> type.write(get.apply(one), fields));
        return unwritten(type.shape);
    }

    /** Docker's fields that a spec does not store. Templates may still name them. */
    JsonType<T> unwritten(Shape.Struct fields) {
        fields.fields().forEach((name, type) -> shape = shape.with(type, name));
        return this;
    }

    /** Selects one case of a sealed interface. */
    static <T, C extends T> Function<T, Optional<C>> is(Class<C> type) {
        return one -> Optional.of(one).filter(type::isInstance).map(type::cast);
    }
}
