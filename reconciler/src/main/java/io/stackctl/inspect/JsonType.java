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
 * Declares the fields of an Engine API object once, for both its JSON and the {@link Shape} that describes its fields
 * to Go templates. Empty values are omitted from the JSON unless a method says otherwise.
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
    JsonType<T> value(String name, Shape type, Function<T, Optional<Value>> getter) {
        return add(
                shape.with(type, name),
                (source, fields) -> getter.apply(source).ifPresent(value -> fields.put(name, value)));
    }

    JsonType<T> text(String name, Function<T, String> getter) {
        return add(shape.texts(name), (source, fields) -> fields.text(name, getter.apply(source)));
    }

    JsonType<T> optionalText(String name, Function<T, Optional<String>> getter) {
        return text(name, source -> getter.apply(source).orElse(""));
    }

    JsonType<T> number(String name, ToLongFunction<T> getter) {
        return add(shape.wholes(name), (source, fields) -> fields.number(name, getter.applyAsLong(source)));
    }

    JsonType<T> numberOrZero(String name, ToLongFunction<T> getter) {
        return add(shape.wholes(name), (source, fields) -> fields.put(name, Value.of(getter.applyAsLong(source))));
    }

    JsonType<T> duration(String name, Function<T, Optional<Duration>> getter) {
        return add(shape.wholes(name), (source, fields) -> fields.time(name, getter.apply(source)));
    }

    JsonType<T> flag(String name, Predicate<T> getter) {
        return add(shape.flags(name), (source, fields) -> fields.flag(name, getter.test(source)));
    }

    JsonType<T> texts(String name, Function<T, List<String>> getter) {
        return add(shape.lists(name), (source, fields) -> fields.texts(name, getter.apply(source)));
    }

    JsonType<T> pairs(String name, Function<T, Map<String, String>> getter) {
        return add(shape.dictionaries(name), (source, fields) -> fields.pairs(name, getter.apply(source)));
    }

    <P> JsonType<T> object(String name, JsonType<P> type, Function<T, P> getter) {
        return optionalObject(name, type, source -> Optional.of(getter.apply(source)));
    }

    <P> JsonType<T> optionalObject(String name, JsonType<P> type, Function<T, Optional<P>> getter) {
        return value(
                name,
                type.shape,
                source -> getter.apply(source).map(part -> type.write(part).value()));
    }

    <P> JsonType<T> objects(String name, JsonType<P> type, Function<T, List<P>> getter) {
        return add(
                shape.several(name, type.shape),
                (source, fields) -> fields.objects(name, getter.apply(source), type::write));
    }

    /** Adds the fields of another type to this object. */
    <P> JsonType<T> inline(JsonType<P> type, Function<T, P> getter) {
        writers.add((source, fields) -> type.write(getter.apply(source), fields));
        return templateOnlyFields(type.shape);
    }

    /**
     * Declares Docker fields that a spec does not store. They never appear in the JSON, but Go templates may refer to
     * them.
     */
    JsonType<T> templateOnlyFields(Shape.Struct fields) {
        fields.fields().forEach((name, type) -> shape = shape.with(type, name));
        return this;
    }

    /** Selects one case of a sealed interface. */
    static <T, C extends T> Function<T, Optional<C>> ofType(Class<C> type) {
        return source -> Optional.of(source).filter(type::isInstance).map(type::cast);
    }
}
