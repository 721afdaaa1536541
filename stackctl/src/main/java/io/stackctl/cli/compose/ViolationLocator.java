package io.stackctl.cli.compose;

import io.stackctl.policy.Violation;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds where the compose files contain a setting that the manager refused. The manager sees only the spec, so it
 * cannot report the location.
 */
record ViolationLocator(String stack, Yaml.Mapping tree) {
    /**
     * Returns the most precise location found: the refused item, the setting's key, or the object that has the setting,
     * such as a service. Empty if the files do not define the object.
     */
    Optional<Span> locate(Violation violation) {
        return objects(violation.section(), violation.name())
                .findFirst()
                .map(object ->
                        setting(object.value(), violation).orElse(object.key().span()));
    }

    private Optional<Span> setting(Yaml object, Violation violation) {
        var key = violation.key();
        var networkMode = key.equals("networks") ? entry(object, "network_mode") : Optional.<Yaml.Entry>empty();
        // A service refers to a network, secret or config by its key, which may differ from its name in the cluster.
        var names = Stream.concat(
                        Stream.of(violation.item()),
                        objects(key, violation.item())
                                .map(definition -> definition.key().name()))
                .toList();
        return networkMode
                .or(() -> entry(object, key))
                .or(() -> key.equals("gpus") ? entry(object, "deploy") : Optional.empty())
                .map(setting -> item(setting.value(), key.equals("volumes") ? "target" : "source", names)
                        .orElse(setting.key().span()));
    }

    private static Optional<Span> item(Yaml setting, String identifyingKey, List<String> names) {
        return switch (setting) {
            case Yaml.Sequence sequence ->
                sequence.items().stream()
                        .filter(item -> text(entry(item, identifyingKey)
                                        .map(Yaml.Entry::value)
                                        .orElse(item))
                                .filter(text -> names.stream().anyMatch(name -> matchesName(text, name)))
                                .isPresent())
                        .findFirst()
                        .map(Yaml::span);
            case Yaml.Mapping mapping ->
                names.stream()
                        .flatMap(name -> mapping.entry(name).stream())
                        .findFirst()
                        .map(entry -> entry.key().span());
            case Yaml.Scalar _ -> Optional.empty();
        };
    }

    /**
     * Also matches a device in short syntax ({@code NAME:TARGET}), and a capability in any letter case, with or without
     * {@code CAP_}.
     */
    private static boolean matchesName(String text, String name) {
        return text.equals(name)
                || text.startsWith(name + ":")
                || text.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "").equals(name);
    }

    /** Returns the entries of a top-level section, such as {@code networks}, that are deployed under the given name. */
    private Stream<Yaml.Entry> objects(String section, String name) {
        return tree.get(section).stream()
                .flatMap(objects ->
                        objects instanceof Yaml.Mapping mapping ? mapping.entries().values().stream() : Stream.empty())
                .filter(object -> entry(object.value(), "name")
                        .or(() ->
                                entry(object.value(), "external").flatMap(external -> entry(external.value(), "name")))
                        .flatMap(nameEntry -> text(nameEntry.value()))
                        .map(name::equals)
                        .orElseGet(() -> name.equals(object.key().name())
                                || name.equals(stack + "_" + object.key().name())));
    }

    private static Optional<Yaml.Entry> entry(Yaml node, String key) {
        return node instanceof Yaml.Mapping mapping ? mapping.entry(key) : Optional.empty();
    }

    private static Optional<String> text(Yaml node) {
        return node instanceof Yaml.Scalar scalar && scalar.value() instanceof ScalarValue.Text(var text)
                ? Optional.of(text)
                : Optional.empty();
    }
}
