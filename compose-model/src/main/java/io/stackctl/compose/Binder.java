package io.stackctl.compose;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Binds a normalized tree to the model. Binding cannot fail, because earlier phases have validated the structure. */
final class Binder {
    private Binder() {}

    static ComposeFile bind(Yaml.Mapping file, Function<Span, Environment> environment, ComposeDialect dialect) {
        ValueReader reader = ValueReader.of(file);
        return new ComposeFile(
                file,
                reader.located("name"),
                bindSection(reader, "services", (key, service) -> ServiceBinder.bind(key, service, dialect)),
                bindSection(reader, "networks", ObjectBinder::network),
                bindSection(reader, "volumes", ObjectBinder::volume),
                bindSection(reader, "secrets", (key, object) -> ObjectBinder.fileObject(key, object, environment)),
                bindSection(reader, "configs", (key, object) -> ObjectBinder.fileObject(key, object, environment)),
                reader.texts("x-accept"));
    }

    private static <T> SortedMap<String, T> bindSection(
            ValueReader file, String section, BiFunction<Yaml.Key, ValueReader, T> bind) {
        SortedMap<String, T> bound = new TreeMap<>();
        List<Yaml.Entry> entries = file.section(section).entries();
        for (Yaml.Entry entry : entries) {
            ValueReader.asMapping(entry.value())
                    .ifPresent(
                            mapping -> bound.put(entry.key().name(), bind.apply(entry.key(), ValueReader.of(mapping))));
        }
        return bound;
    }
}
