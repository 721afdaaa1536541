package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Merges a top-level network, volume, secret or config over an earlier definition, key by key, so that a later file can
 * change just the name. If the definitions conflict, the later file wins: making an object external drops the earlier
 * settings for creating it, a new driver drops the earlier driver options, and a new content source replaces the
 * earlier one.
 */
final class ObjectMerger {
    /** Where the content of a secret or config comes from. */
    private static final Set<String> SOURCES = Set.of("file", "content", "environment", "driver");

    /** Keys that apply only to objects that the stack creates. */
    private static final Set<String> CREATION_KEYS = Set.of("driver", "driver_opts", "enable_ipv6", "ipam", "internal");

    private final Diagnostics.Collector diagnostics;

    ObjectMerger(Diagnostics.Collector diagnostics) {
        this.diagnostics = diagnostics;
    }

    /** @param section the section name, such as {@code volumes} */
    Yaml.Mapping merge(String section, String key, Yaml.Mapping base, Yaml.Mapping override) {
        Yaml.Mapping merged = mergeDefinition(section, key, base, override);
        if (!section.equals("volumes")) {
            return merged;
        }
        // A policy is replaced as a whole, even by `false`, and is kept when the volume becomes external.
        for (String extension : List.of(BackupExtension.KEY, ConcurrentExtension.KEY, StandbyExtension.KEY)) {
            Optional<Yaml> policy = override.get(extension).or(() -> base.get(extension));
            if (policy.isPresent()) {
                merged = merged.with(extension, policy.get());
            }
        }
        return merged;
    }

    private Yaml.Mapping mergeDefinition(String section, String key, Yaml.Mapping base, Yaml.Mapping override) {
        if (isExternal(override)) {
            return base.entry("name")
                    .filter(_ -> !has(override, "name"))
                    .map(name -> override.with("name", name.value()))
                    .orElse(override);
        }
        boolean hasContent = section.equals("secrets") || section.equals("configs");
        if (!isExternal(base)) {
            return hasContent ? mergeSecretOrConfig(base, override) : mergeNetworkOrVolume(base, override);
        }
        if (has(override, "external") || (hasContent && hasSource(override))) {
            return override;
        }
        Optional<Yaml.Entry> creationKey = override.entries().values().stream()
                .filter(entry -> CREATION_KEYS.contains(entry.key().name()))
                .findFirst();
        if (creationKey.isPresent()) {
            warn(
                    ValueReader.of(base).keySpan("external"),
                    "external",
                    creationKey.get(),
                    "this key means that the stack creates `" + key + "`");
            return override;
        }
        return (Yaml.Mapping)
                Merger.deepMerge(base, section.equals("volumes") ? withoutLabels(key, base, override) : override);
    }

    private Yaml.Mapping withoutLabels(String key, Yaml.Mapping base, Yaml.Mapping override) {
        override.entry("labels")
                .ifPresent(labels -> warn(
                        labels.key().span(),
                        "labels",
                        base.entry("external").orElseThrow(),
                        "volume `" + key + "` is external"));
        return override.without("labels");
    }

    private void warn(Span span, String ignored, Yaml.Entry cause, String reason) {
        diagnostics.add(Diagnostic.at(span, Code.IGNORED_KEY, "`" + ignored + "` has no effect")
                .withLabel("it conflicts with another file")
                .withRelated(cause.key().span(), reason));
    }

    private static Yaml.Mapping mergeSecretOrConfig(Yaml.Mapping base, Yaml.Mapping override) {
        Yaml.Mapping prunedBase = hasSource(override)
                ? without(
                        base,
                        Stream.concat(SOURCES.stream(), Stream.of("driver_opts"))
                                .toList())
                : base;
        return (Yaml.Mapping) Merger.deepMerge(prunedBase, override);
    }

    /**
     * Merges a network or volume, and drops the earlier driver options if the driver changes. Address pools are
     * replaced rather than appended, so a new subnet supersedes the old one.
     */
    private static Yaml.Mapping mergeNetworkOrVolume(Yaml.Mapping base, Yaml.Mapping override) {
        Optional<String> driver = ValueReader.of(override).text("driver");
        boolean driverChanged =
                driver.isPresent() && !driver.equals(ValueReader.of(base).text("driver"));
        Yaml.Mapping prunedBase = driverChanged && has(base, "driver") ? without(base, List.of("driver_opts")) : base;
        Optional<Yaml.Mapping> ipam = prunedBase.get("ipam").flatMap(ValueReader::asMapping);
        boolean overridesPools = override.get("ipam")
                .flatMap(ValueReader::asMapping)
                .filter(found -> has(found, "config"))
                .isPresent();
        if (overridesPools && ipam.isPresent()) {
            prunedBase = prunedBase.with("ipam", ipam.get().without("config"));
        }
        return (Yaml.Mapping) Merger.deepMerge(prunedBase, override);
    }

    private static Yaml.Mapping without(Yaml.Mapping object, List<String> keys) {
        Yaml.Mapping result = object;
        for (String key : keys) {
            result = result.without(key);
        }
        return result;
    }

    private static boolean has(Yaml.Mapping object, String key) {
        return object.entries().containsKey(key);
    }

    private static boolean hasSource(Yaml.Mapping object) {
        return SOURCES.stream().anyMatch(source -> has(object, source));
    }

    private static boolean isExternal(Yaml.Mapping object) {
        return ValueReader.of(object).flag("external");
    }
}
