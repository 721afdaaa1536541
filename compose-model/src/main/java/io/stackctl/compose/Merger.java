package io.stackctl.compose;

import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Merges a normalized file over earlier files. Normalization omits {@code false}, {@code ""} and {@code []}, so these
 * values do not override earlier values.
 */
final class Merger {
    private static final Set<String> OBJECT_SECTIONS = Set.of("networks", "volumes", "secrets", "configs");
    private static final Set<String> REPLACED_KEYS = Set.of("command", "entrypoint", "x-pre-deploy");
    private static final Set<String> SHALLOW_MERGED = Set.of("ulimits");

    private final ComposeDialect dialect;
    private final Diagnostics.Collector diagnostics;

    Merger(ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        this.dialect = dialect;
        this.diagnostics = diagnostics;
    }

    Yaml.Mapping merge(Yaml.Mapping base, Yaml.Mapping override) {
        Yaml.Mapping merged = base;
        for (Yaml.Entry entry : override.entries().values()) {
            String key = entry.key().name();
            if (key.equals("services")) {
                merged = merged.with(key, mergeServices(base.get(key).orElseThrow(), entry.value()));
            } else if (OBJECT_SECTIONS.contains(key)) {
                Yaml value = base.get(key)
                        .map(baseValue -> mergeObjects(key, baseValue, entry.value()))
                        .orElse(entry.value());
                merged = merged.with(key, value);
            } else if (key.equals("x-accept")) {
                var tokens = new ArrayList<>(ValueReader.of(base).items(key));
                tokens.addAll(ValueReader.of(override).items(key));
                merged =
                        merged.with(key, new Yaml.Sequence(tokens, entry.value().span()));
            } else if (key.equals("name")) {
                merged = (Yaml.Mapping) shallowMerge(
                        merged, Yaml.Mapping.of(List.of(entry), entry.key().span()));
            }
        }
        return merged; // the versions are equal, and other top-level extension fields come from the first file
    }

    /**
     * Merges a top-level section such as {@code networks}. Under the rules of {@code docker stack} ({@link
     * ComposeDialect#DOCKER_STACK}), a later definition replaces the earlier one instead.
     */
    private Yaml mergeObjects(String section, Yaml base, Yaml override) {
        if (dialect == ComposeDialect.DOCKER_STACK) {
            return shallowMerge(base, override);
        }
        ObjectMerger merger = new ObjectMerger(diagnostics);
        return mergeByKey(
                (Yaml.Mapping) base,
                (Yaml.Mapping) override,
                (key, baseValue, overrideValue) ->
                        merger.merge(section, key, (Yaml.Mapping) baseValue, (Yaml.Mapping) overrideValue));
    }

    /** Merges two definitions of one service, network, volume, secret or config. */
    Yaml mergeDefinition(String section, String name, Yaml.Mapping base, Yaml.Mapping override) {
        return section.equals("services")
                ? mergeService(base, override)
                : new ObjectMerger(diagnostics).merge(section, name, base, override);
    }

    private Yaml mergeServices(Yaml base, Yaml override) {
        return mergeByKey(
                (Yaml.Mapping) base,
                (Yaml.Mapping) override,
                (_, baseValue, overrideValue) -> mergeService((Yaml.Mapping) baseValue, (Yaml.Mapping) overrideValue));
    }

    /** Merges the values of a key that both mappings contain. */
    private interface ValueMerger {
        Yaml merge(String key, Yaml baseValue, Yaml overrideValue);
    }

    /** Returns the union of both mappings in one pass. A shared key keeps its position in {@code base}. */
    private static Yaml.Mapping mergeByKey(Yaml.Mapping base, Yaml.Mapping override, ValueMerger valueMerger) {
        SequencedMap<String, Yaml.Entry> merged = new LinkedHashMap<>(base.entries());
        for (Yaml.Entry entry : override.entries().values()) {
            String name = entry.key().name();
            Yaml.Entry baseEntry = base.entries().get(name);
            merged.put(
                    name,
                    baseEntry == null
                            ? entry
                            : new Yaml.Entry(
                                    baseEntry.key(), valueMerger.merge(name, baseEntry.value(), entry.value())));
        }
        return new Yaml.Mapping(merged, base.span());
    }

    /**
     * Merges a service over the service that it {@code extends}. The rules are the same as for merging files, except
     * that list entries are deduplicated rather than merged by key.
     */
    Yaml.Mapping extend(Yaml.Mapping base, Yaml.Mapping override) {
        Yaml.Mapping merged = mergeByKey(base, override, this::mergeAttribute);
        if (dialect == ComposeDialect.PROJECT) {
            merged = withScalarsOf(merged, override, Limits.MAX_SCHEMA_DEPTH);
        }
        for (Yaml.Entry entry : merged.entries().values()) {
            String key = entry.key().name();
            if (entry.value() instanceof Yaml.Sequence list
                    && base.get(key).isPresent()
                    && !REPLACED_KEYS.contains(key)) {
                merged = merged.with(key, KeyedList.deduplicate(key, list));
            }
        }
        Optional<Yaml> test = YamlPath.of("healthcheck", "test").find(override);
        Optional<Yaml.Mapping> check = merged.get("healthcheck").flatMap(ValueReader::asMapping);
        return test.isPresent() && check.isPresent()
                ? merged.with("healthcheck", check.get().with("test", test.get()))
                : merged;
    }

    /**
     * Copies the scalars of {@code override} into {@code merged}, because in docker compose even {@code false}, zero
     * and empty values override earlier values.
     */
    private static Yaml.Mapping withScalarsOf(Yaml.Mapping merged, Yaml.Mapping override, int depth) {
        return Trees.mapValues(merged, entry -> switch (override.get(entry.key().name())
                .orElse(null)) {
            case Yaml.Scalar scalar when entry.value() instanceof Yaml.Scalar -> scalar;
            case Yaml.Mapping overrideValue
            when depth > 0 && entry.value() instanceof Yaml.Mapping baseValue ->
                withScalarsOf(baseValue, overrideValue, depth - 1);
            case null, default -> entry.value();
        });
    }

    private Yaml mergeService(Yaml.Mapping base, Yaml.Mapping override) {
        if (dialect == ComposeDialect.PROJECT) {
            // docker compose merges files by the same rules as `extends`.
            return extend(base, override);
        }
        Yaml.Mapping merged = mergeByKey(base, override, this::mergeAttribute);
        for (KeyedList keyed : KeyedList.values()) {
            Optional<Yaml> list = merged.get(keyed.attribute());
            if (list.isPresent() && base.get(keyed.attribute()).isPresent()) {
                var all = (Yaml.Sequence) list.get();
                merged = merged.with(
                        keyed.attribute(),
                        dialect == ComposeDialect.DOCKER_STACK
                                ? keyed.collapse(all, diagnostics)
                                : keyed.merge(base, override, all.span()));
            }
        }
        return merged;
    }

    private Yaml mergeAttribute(String key, Yaml base, Yaml override) {
        if (REPLACED_KEYS.contains(key)
                || (key.equals(BackupExtension.KEY) && dialect != ComposeDialect.DOCKER_STACK)) {
            return override;
        }
        if (SHALLOW_MERGED.contains(key)) {
            return shallowMerge(base, override);
        }
        return switch (key) {
            case "logging" -> mergeLogging((Yaml.Mapping) base, (Yaml.Mapping) override);
            case "networks" -> mergeNetworkAttachments((Yaml.Mapping) base, (Yaml.Mapping) override);
            case "depends_on" -> DependencyNormalizer.merge(base, override);
            default -> deepMerge(base, override);
        };
    }

    /** Merges mappings by key and appends lists. Other values are replaced unless the new value is empty. */
    static Yaml deepMerge(Yaml base, Yaml override) {
        if (base instanceof Yaml.Mapping baseValue && override instanceof Yaml.Mapping overrideValue) {
            return mergeByKey(baseValue, overrideValue, (_, earlier, later) -> deepMerge(earlier, later));
        }
        if (base instanceof Yaml.Sequence baseValue && override instanceof Yaml.Sequence overrideValue) {
            List<Yaml> items = new ArrayList<>(baseValue.items());
            items.addAll(overrideValue.items());
            return new Yaml.Sequence(items, overrideValue.span());
        }
        return isEmptyValue(override) ? base : override;
    }

    private static boolean isEmptyValue(Yaml value) {
        return value instanceof Yaml.Scalar scalar
                && switch (scalar.value()) {
                    case ScalarValue.Null() -> true;
                    case ScalarValue.Bool(var bool) -> !bool;
                    case ScalarValue.Text(var text) -> text.isEmpty() || text.equals("0s");
                    case ScalarValue.Int _, ScalarValue.Real _, ScalarValue.Timestamp _ -> false;
                };
    }

    /** Merges options if the driver is the same; a different driver replaces them. */
    private static Yaml mergeLogging(Yaml.Mapping base, Yaml.Mapping override) {
        Optional<String> baseDriver = ValueReader.of(base).text("driver");
        Optional<String> overrideDriver = ValueReader.of(override).text("driver");
        boolean sameDriver = baseDriver.isEmpty() || overrideDriver.isEmpty() || baseDriver.equals(overrideDriver);
        return sameDriver ? deepMerge(base, override) : override;
    }

    /**
     * Merges a service's {@code networks}. Later aliases replace earlier ones in a stack; in a project they are
     * combined, as in docker compose.
     */
    private Yaml mergeNetworkAttachments(Yaml.Mapping base, Yaml.Mapping override) {
        return mergeByKey(base, override, (_, baseValue, overrideValue) -> {
            if (baseValue instanceof Yaml.Mapping earlier && overrideValue instanceof Yaml.Mapping) {
                return dialect == ComposeDialect.PROJECT
                        ? withAliasesOf(earlier, (Yaml.Mapping) shallowMerge(baseValue, overrideValue))
                        : shallowMerge(baseValue, overrideValue);
            }
            return overrideValue instanceof Yaml.Mapping || !(baseValue instanceof Yaml.Mapping)
                    ? overrideValue
                    : baseValue;
        });
    }

    private static Yaml withAliasesOf(Yaml.Mapping base, Yaml.Mapping merged) {
        Map<Object, Yaml> aliases = new LinkedHashMap<>();
        for (Yaml.Mapping attachment : List.of(base, merged)) {
            ValueReader.of(attachment)
                    .items("aliases")
                    .forEach(alias -> aliases.putIfAbsent(Normalizers.textOrEmpty(alias), alias));
        }
        return aliases.isEmpty() ? merged : Trees.withItems(merged, "aliases", List.copyOf(aliases.values()));
    }

    /** Replaces whole entries, including key positions, so that diagnostics point to the winning file. */
    private static Yaml shallowMerge(Yaml base, Yaml override) {
        SequencedMap<String, Yaml.Entry> merged = new LinkedHashMap<>(((Yaml.Mapping) base).entries());
        merged.putAll(((Yaml.Mapping) override).entries());
        return new Yaml.Mapping(merged, base.span());
    }
}
