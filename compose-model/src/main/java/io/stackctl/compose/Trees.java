package io.stackctl.compose;

import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Edits normalized trees. */
final class Trees {
    private Trees() {}

    static Yaml.Mapping empty(Span span) {
        return Yaml.Mapping.of(List.of(), span);
    }

    /** The mapping at a key; an empty one if there is none. */
    static Yaml.Mapping child(Yaml.Mapping parent, String key) {
        return parent.get(key).flatMap(ValueReader::asMapping).orElseGet(() -> empty(parent.span()));
    }

    /** Sets a value, creating the mappings on its path. */
    static Yaml.Mapping put(Yaml.Mapping parent, List<String> path, Yaml value) {
        String key = path.getFirst();
        return parent.with(
                key, path.size() == 1 ? value : put(child(parent, key), path.subList(1, path.size()), value));
    }

    /** Replaces the list at a key; an empty list removes the key. */
    static Yaml.Mapping withItems(Yaml.Mapping parent, String key, List<Yaml> items) {
        return items.isEmpty()
                ? parent.without(key)
                : parent.with(
                        key, new Yaml.Sequence(items, ValueReader.of(parent).valueSpan(key)));
    }

    static Yaml.Mapping mapValues(Yaml.Mapping mapping, Function<Yaml.Entry, Yaml> function) {
        return Yaml.Mapping.of(
                mapping.entries().values().stream()
                        .map(entry -> new Yaml.Entry(entry.key(), function.apply(entry)))
                        .toList(),
                mapping.span());
    }

    /** Applies the function to each service. */
    static Yaml.Mapping mapServices(Yaml.Mapping file, BiFunction<Yaml.Key, Yaml.Mapping, Yaml.Mapping> function) {
        return file.with(
                "services",
                mapValues(
                        child(file, "services"),
                        entry -> entry.value() instanceof Yaml.Mapping service
                                ? function.apply(entry.key(), service)
                                : entry.value()));
    }
}
