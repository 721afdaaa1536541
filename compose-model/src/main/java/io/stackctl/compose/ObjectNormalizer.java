package io.stackctl.compose;

import static java.util.Map.entry;

import io.stackctl.compose.model.Located;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Normalizes top-level networks, volumes, secrets and configs, without filling in defaults; see {@link ObjectDefaults}.
 */
final class ObjectNormalizer {
    private static final ComposeVersion VOLUME_NAME_SINCE = new ComposeVersion(4);
    private static final ComposeVersion OBJECT_NAME_SINCE = new ComposeVersion(5);

    private static final Map<String, ValueNormalizer> POOL =
            Map.of("gateway", Normalizers::text, "ip_range", Normalizers::text, "subnet", Normalizers::text);

    private static final ValueNormalizer IPAM = Normalizers.nonEmptyMapping(
            Map.of("config", Normalizers.list(Normalizers.mapping(POOL)), "driver", Normalizers::text));

    private static final Map<String, ValueNormalizer> NETWORK = Map.ofEntries(
            entry("attachable", Normalizers::flag),
            entry("driver", Normalizers::text),
            entry("driver_opts", Normalizers::pairs),
            entry("enable_ipv6", Normalizers::flag),
            entry("external", Normalizers::asIs),
            entry("internal", Normalizers::flag),
            entry("ipam", IPAM),
            entry("labels", Normalizers::pairs),
            entry("name", Normalizers::text));

    private static final Map<String, ValueNormalizer> VOLUME = Map.ofEntries(
            entry("driver", Normalizers::text),
            entry("driver_opts", Normalizers::pairs),
            entry("external", Normalizers::asIs),
            entry("labels", Normalizers::pairs),
            entry("name", Normalizers::text));

    private static final Map<String, ValueNormalizer> FILE_OBJECT = Map.ofEntries(
            entry("driver", Normalizers::text),
            entry("driver_opts", Normalizers::pairs),
            entry("content", Normalizers::text),
            entry("environment", Normalizers::text),
            entry("external", Normalizers::asIs),
            entry("file", Normalizers::text),
            entry("labels", Normalizers::pairs),
            entry("name", Normalizers::text),
            entry("template_driver", Normalizers::text));

    private static final Map<String, ValueNormalizer> EXTERNAL = Map.of("name", Normalizers::text);

    static final String DISPOSABLE = "x-disposable";

    private static final String CLUSTER_SPEC = "x-cluster-spec";
    private static final ValueNormalizer TOPOLOGIES =
            Normalizers.list(Normalizers.mapping(Map.of("segments", Normalizers::pairs)));
    private static final Map<String, ValueNormalizer> CLUSTER_SPEC_PARTS = Map.of(
            "capacity_range",
                    Normalizers.mapping(Map.of("required_bytes", Normalizers::size, "limit_bytes", Normalizers::size)),
            "accessibility_requirements",
                    Normalizers.mapping(Map.of("requisite", TOPOLOGIES, "preferred", TOPOLOGIES)));

    private ObjectNormalizer() {}

    static Yaml.Mapping network(String key, Yaml value, Context context) {
        Yaml.Mapping network = Normalizers.apply(mapping(value), NETWORK, context);
        return isExternal(network)
                ? withExtensions(normalizeExternal("network", key, network, OBJECT_NAME_SINCE, context), value)
                : network;
    }

    static Yaml.Mapping volume(String key, Yaml value, Context context) {
        Yaml.Mapping volume = Normalizers.apply(mapping(value), VOLUME, context);
        if (!isExternal(volume)) {
            List<Yaml.Entry> entries = new ArrayList<>(volume.entries().values());
            if (context.dialect() != ComposeDialect.DOCKER_STACK) {
                Stream.of(DISPOSABLE, BackupExtension.KEY, ConcurrentExtension.KEY, StandbyExtension.KEY)
                        .forEach(extension -> mapping(value).entry(extension).ifPresent(entries::add));
            }
            Yaml.Mapping managed = Yaml.Mapping.of(entries, volume.span());
            return clusterSpec(value, context)
                    .map(spec -> managed.with(CLUSTER_SPEC, spec))
                    .orElse(managed);
        }
        for (String conflicting : List.of("driver", "driver_opts", "labels")) {
            volume.entry(conflicting)
                    .ifPresent(entry -> context.diagnostics()
                            .add(Diagnostic.at(
                                            entry.key().span(),
                                            Code.CONFLICTING_KEYS,
                                            "external volume `" + key + "` cannot have `" + conflicting + "`")
                                    .withLabel("an external volume is created outside the stack; remove this key")));
        }
        return withExtensions(normalizeExternal("volume", key, volume, VOLUME_NAME_SINCE, context), value);
    }

    /**
     * Normalizes a secret or a config.
     *
     * @param kind {@code secret} or {@code config}
     */
    static Yaml.Mapping fileObject(String kind, String key, Yaml value, Context context) {
        Yaml.Mapping object = Normalizers.apply(mapping(value), FILE_OBJECT, context);
        if (isExternal(object)) {
            return withExtensions(normalizeExternal(kind, key, object, OBJECT_NAME_SINCE, context), value);
        }
        Optional<Yaml.Entry> file = object.entry("file");
        if (object.entries().containsKey("driver")) {
            file.ifPresent(entry -> context.reject(
                    entry.key().span(),
                    Code.CONFLICTING_KEYS,
                    kind + " `" + key + "` has both `driver` and `file`",
                    "keep one of them"));
            return withExtensions(object, value);
        }
        if (object.entries().containsKey("content") || object.entries().containsKey("environment")) {
            requireSingleSource(kind, key, object, context);
            return withExtensions(object, value);
        }
        Optional<Located<String>> emptyContent = ValueReader.of(mapping(value)).located("content");
        if (file.isEmpty() && emptyContent.isPresent() && context.dialect() != ComposeDialect.DOCKER_STACK) {
            // Normalizing removes empty text, which would make this look like an object without any source.
            return withExtensions(
                    object.with(
                            "content", Yaml.Scalar.text("", emptyContent.get().span())),
                    value);
        }
        Yaml.Mapping resolved = file.map(Yaml.Entry::value)
                .map(path -> object.with(
                        "file", Yaml.Scalar.text(context.absolute(Normalizers.textOrEmpty(path)), path.span())))
                .orElse(object);
        return withExtensions(resolved, value);
    }

    private static void requireSingleSource(String kind, String key, Yaml.Mapping object, Context context) {
        List<Yaml.Entry> sources = Stream.of("file", "content", "environment")
                .flatMap(source -> object.entry(source).stream())
                .toList();
        if (sources.size() > 1) {
            context.reject(
                    sources.getLast().key().span(),
                    Code.CONFLICTING_KEYS,
                    kind + " `" + key + "` has both `"
                            + sources.getFirst().key().name() + "` and `"
                            + sources.getLast().key().name() + "`",
                    "keep one of them");
        }
    }

    /** Normalizes sizes and segments in {@code x-cluster-spec}, the only volume extension that Docker interprets. */
    private static Optional<Yaml> clusterSpec(Yaml value, Context context) {
        Yaml.Mapping declared = mapping(value);
        if (context.dialect() != ComposeDialect.DOCKER_STACK
                && declared.entries().containsKey(CLUSTER_SPEC)) {
            context.warn(
                    ValueReader.of(declared).keySpan(CLUSTER_SPEC),
                    Code.IGNORED_KEY,
                    "`" + CLUSTER_SPEC + "` has no effect",
                    "cluster volumes are not supported");
        }
        return declared.get(CLUSTER_SPEC).flatMap(ValueReader::asMapping).map(spec -> {
            Yaml.Mapping normalized = spec;
            for (Map.Entry<String, ValueNormalizer> part : CLUSTER_SPEC_PARTS.entrySet()) {
                Optional<Yaml> found = spec.get(part.getKey())
                        .flatMap(partValue -> part.getValue().apply(partValue, context));
                if (found.isPresent()) {
                    normalized = normalized.with(part.getKey(), found.get());
                }
            }
            return normalized;
        });
    }

    private static boolean isExternal(Yaml.Mapping object) {
        return object.get("external")
                .filter(value -> value instanceof Yaml.Mapping || ValueReader.isTrue(value))
                .isPresent();
    }

    /** {@code external: {name: n}} becomes {@code external: true, name: n}. */
    private static Yaml.Mapping normalizeExternal(
            String kind, String key, Yaml.Mapping object, ComposeVersion firstVersionWithName, Context context) {
        Yaml external = object.get("external").orElseThrow();
        ValueReader.asMapping(external).ifPresent(mapping -> Normalizers.apply(mapping, EXTERNAL, context));
        Yaml.Mapping flagged = object.with("external", Yaml.Scalar.bool(true, external.span()));
        Optional<Yaml.Entry> inner = ValueReader.asMapping(external)
                .flatMap(mapping -> mapping.entry("name"))
                .filter(entry -> !Normalizers.textOrEmpty(entry.value()).isEmpty());
        if (inner.isPresent()) {
            if (object.entries().containsKey("name")) {
                context.reject(
                        inner.get().key().span(),
                        Code.CONFLICTING_KEYS,
                        kind + " `" + key + "` has both `name` and `external.name`",
                        "keep `name`");
            } else if (!context.version().isBefore(firstVersionWithName)) {
                context.warn(
                        inner.get().key().span(),
                        Code.DEPRECATED_KEY,
                        "`external.name` of a " + kind + " is deprecated",
                        "write `external: true` and `name: "
                                + Normalizers.textOrEmpty(inner.get().value()) + "`");
            }
            return flagged.with("name", inner.get().value());
        }
        return flagged;
    }

    private static Yaml.Mapping withExtensions(Yaml.Mapping object, Yaml original) {
        List<Yaml.Entry> entries = new ArrayList<>(object.entries().values());
        mapping(original).entries().values().stream()
                .filter(entry -> entry.key().name().startsWith("x-"))
                .forEach(entries::add);
        return Yaml.Mapping.of(entries, object.span());
    }

    private static Yaml.Mapping mapping(Yaml value) {
        return value instanceof Yaml.Mapping mapping ? mapping : Yaml.Mapping.of(List.of(), value.span());
    }
}
