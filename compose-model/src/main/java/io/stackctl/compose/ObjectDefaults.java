package io.stackctl.compose;

import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fills in defaults for top-level networks, volumes, secrets and configs. This runs after merging, so that a later
 * file's default does not override an earlier file's explicit value.
 */
final class ObjectDefaults {
    private static final List<String> SECTIONS = List.of("networks", "volumes", "secrets", "configs");
    private static final List<String> FILE_SECTIONS = List.of("secrets", "configs");

    private ObjectDefaults() {}

    /**
     * Returns the normalized file with defaults filled in.
     *
     * @param directory the base directory for relative paths
     */
    static Yaml.Mapping fill(Yaml.Mapping file, String directory) {
        Yaml.Mapping filled = file;
        for (String section : SECTIONS) {
            Optional<Yaml.Mapping> objects = file.get(section).flatMap(ValueReader::asMapping);
            if (objects.isPresent()) {
                filled = filled.with(section, fill(section, objects.get(), directory));
            }
        }
        return filled;
    }

    private static Yaml.Mapping fill(String section, Yaml.Mapping objects, String directory) {
        List<Yaml.Entry> entries = new ArrayList<>();
        for (Yaml.Entry entry : objects.entries().values()) {
            Yaml.Mapping object = (Yaml.Mapping) entry.value();
            entries.add(new Yaml.Entry(entry.key(), fill(section, entry.key(), object, directory)));
        }
        return Yaml.Mapping.of(entries, objects.span());
    }

    private static Yaml.Mapping fill(String section, Yaml.Key key, Yaml.Mapping object, String directory) {
        if (ValueReader.of(object).flag("external")) {
            return object.entries().containsKey("name")
                    ? object
                    : object.with(
                            "name",
                            Yaml.Scalar.text(
                                    key.name(),
                                    object.get("external").orElseThrow().span()));
        }
        Yaml.Mapping created = object.without("external");
        boolean sourceless = Stream.of("file", "content", "environment", "driver")
                .noneMatch(source -> created.entries().containsKey(source));
        return FILE_SECTIONS.contains(section) && sourceless
                ? created.with("file", Yaml.Scalar.text(directory, object.span()))
                : created;
    }
}
