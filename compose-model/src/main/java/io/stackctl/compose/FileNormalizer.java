package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Normalizes a file to the long syntax that {@code config} prints: every value has one canonical form, paths are
 * absolute, and empty values are omitted. Merging and binding work only on normalized trees.
 */
final class FileNormalizer {
    private FileNormalizer() {}

    static Yaml.Mapping normalize(Yaml.Mapping file, Context context) {
        List<Yaml.Entry> sections = new ArrayList<>();
        sections.add(new Yaml.Entry(
                new Yaml.Key("version", file.span()),
                Yaml.Scalar.text(context.version().toString(), file.span())));
        file.entry("name").ifPresent(sections::add);
        file.entry("models")
                .ifPresent(models -> context.warn(
                        models.key().span(),
                        Code.IGNORED_KEY,
                        "`models` has no effect in a stack",
                        "it applies only to local development with docker compose"));
        Yaml services = file.get("services").orElseGet(() -> Yaml.Mapping.of(List.of(), file.span()));
        sections.add(new Yaml.Entry(
                file.entry("services").map(Yaml.Entry::key).orElseGet(() -> new Yaml.Key("services", file.span())),
                normalizeEntries(
                        services,
                        (_, value) -> ValueReader.asMapping(value)
                                .map(service -> ServiceNormalizer.apply(service, context)))));
        section(file, "networks", (key, value) -> Optional.of(ObjectNormalizer.network(key, value, context)))
                .ifPresent(sections::add);
        section(file, "volumes", (key, value) -> Optional.of(ObjectNormalizer.volume(key, value, context)))
                .ifPresent(sections::add);
        section(
                        file,
                        "secrets",
                        (key, value) -> Optional.of(ObjectNormalizer.fileObject("secret", key, value, context)))
                .ifPresent(sections::add);
        section(
                        file,
                        "configs",
                        (key, value) -> Optional.of(ObjectNormalizer.fileObject("config", key, value, context)))
                .ifPresent(sections::add);
        file.entries().values().stream()
                .filter(entry -> entry.key().name().startsWith("x-"))
                .forEach(sections::add);
        Yaml.Mapping normalized = Yaml.Mapping.of(sections, file.span());
        return context.dialect() == ComposeDialect.DOCKER_STACK
                ? ObjectDefaults.fill(normalized, context.directory())
                : normalized;
    }

    private interface EntryNormalizer {
        Optional<Yaml.Mapping> apply(String key, Yaml value);
    }

    private static Optional<Yaml.Entry> section(Yaml.Mapping file, String name, EntryNormalizer normalizer) {
        return file.entry(name)
                .map(entry -> new Yaml.Entry(entry.key(), normalizeEntries(entry.value(), normalizer)))
                .filter(entry -> Normalizers.isNotEmpty(entry.value()));
    }

    private static Yaml normalizeEntries(Yaml section, EntryNormalizer normalizer) {
        List<Yaml.Entry> entries = new ArrayList<>();
        ValueReader.asMapping(section)
                .ifPresent(mapping -> mapping.entries()
                        .values()
                        .forEach(entry -> normalizer
                                .apply(entry.key().name(), entry.value())
                                .ifPresent(value -> entries.add(new Yaml.Entry(entry.key(), value)))));
        return Yaml.Mapping.of(entries, section.span());
    }
}
