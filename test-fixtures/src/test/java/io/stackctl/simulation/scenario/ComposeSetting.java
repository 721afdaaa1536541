package io.stackctl.simulation.scenario;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Generates a part of a compose file, in two variants. {@code compose-settings.txt} explains the notation. */
record ComposeSetting(List<Trait> traits, String template) {
    enum Trait {
        MIXES,
        SINGLE,
        PROJECT,
        STACK,
        SERVICE,
        FIXED,
        LABELS,
        REFUSED
    }

    static List<ComposeSetting> all() {
        try (var in = Objects.requireNonNull(ComposeSetting.class.getResourceAsStream("compose-settings.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("\n ", "")
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(ComposeSetting::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ComposeSetting parse(String line) {
        var parts = line.split(": ", 2);
        return new ComposeSetting(
                Stream.of(parts[0].toUpperCase(Locale.ROOT).split(" ", -1))
                        .map(Trait::valueOf)
                        .toList(),
                parts[1]);
    }

    static ObjectNode yaml(String entries) {
        return (ObjectNode) YAMLMapper.shared().readTree("{" + entries + "}");
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns a copy of the file with one variant of this setting. */
    ObjectNode addTo(ObjectNode file, boolean firstVariant) {
        var part = yaml(template.replaceAll("<([^|]*)\\|([^>]*)>", firstVariant ? "$1" : "$2"));
        if (part.has("web")) {
            part.withObjectProperty("services").set("web", part.remove("web"));
        }
        var result = file.deepCopy();
        merge(result, part);
        return result;
    }

    private static void merge(ObjectNode target, ObjectNode part) {
        for (var entry : part.properties()) {
            switch (target.path(entry.getKey())) {
                case ObjectNode old when entry.getValue() instanceof ObjectNode added -> merge(old, added);
                case ArrayNode old when entry.getValue() instanceof ArrayNode added -> old.addAll(added);
                default -> target.set(entry.getKey(), entry.getValue());
            }
        }
    }
}
