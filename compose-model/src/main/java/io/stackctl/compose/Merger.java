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
    private static final Set<String> OBJECTS = Set.of("networks", "volumes", "secrets", "configs");
    private static final Set<String> REPLACED = Set.of("command", "entrypoint", "x-pre-deploy");
    private static final Set<String> UNITED_WHOLE = Set.of("ulimits");

    private final Reading reading;
    private final Diagnostics.Collector diagnostics;

    Merger(Reading reading, Diagnostics.Collector diagnostics) {
        this.reading = reading;
        this.diagnostics = diagnostics;
    }

    Yaml.Mapping merge(Yaml.Mapping base, Yaml.Mapping over) {
        Yaml.Mapping merged = base;
        for (Yaml.Entry entry : over.entries().values()) {
            String key = entry.key().name();
            if (key.equals("services")) {
                merged = merged.with(key, services(base.get(key).orElseThrow(), entry.value()));
            } else if (OBJECTS.contains(key)) {
                Yaml value = base.get(key)
                        .map(below -> objects(key, below, entry.value()))
                        .orElse(entry.value());
                merged = merged.with(key, value);
            } else if (key.equals("name")) {
                merged = (Yaml.Mapping) unite(
                        merged, Yaml.Mapping.of(List.of(entry), entry.key().span()));
            }
        }
        return merged; // the versions are equal, and top-level extension fields come from the first file
    }

    /** Docker replaces the earlier object instead of merging. */
    private Yaml objects(String section, Yaml base, Yaml over) {
        if (reading == Reading.PEER) {
            return unite(base, over);
        }
        ObjectMerger merger = new ObjectMerger(diagnostics);
        return united(
                (Yaml.Mapping) base,
                (Yaml.Mapping) over,
                (key, below, above) -> merger.merge(section, key, (Yaml.Mapping) below, (Yaml.Mapping) above));
    }

    private Yaml services(Yaml base, Yaml over) {
        return united(
                (Yaml.Mapping) base,
                (Yaml.Mapping) over,
                (_, below, above) -> service((Yaml.Mapping) below, (Yaml.Mapping) above));
    }

    /** Merges the values of a key that both mappings contain. */
    private interface Both {
        Yaml merge(String key, Yaml below, Yaml above);
    }

    /** Returns the union of both mappings in one pass. A shared key keeps its position in the first. */
    private static Yaml.Mapping united(Yaml.Mapping base, Yaml.Mapping over, Both both) {
        SequencedMap<String, Yaml.Entry> merged = new LinkedHashMap<>(base.entries());
        for (Yaml.Entry entry : over.entries().values()) {
            String name = entry.key().name();
            Yaml.Entry below = base.entries().get(name);
            merged.put(
                    name,
                    below == null
                            ? entry
                            : new Yaml.Entry(below.key(), both.merge(name, below.value(), entry.value())));
        }
        return new Yaml.Mapping(merged, base.span());
    }

    /**
     * Merges a service over its base service. The rules are those for files, except that distinct list entries are
     * kept.
     */
    Yaml.Mapping extend(Yaml.Mapping base, Yaml.Mapping over) {
        Yaml.Mapping merged = united(base, over, this::attribute);
        if (reading == Reading.PROJECT) {
            merged = withScalarsOf(merged, over, Limits.SCHEMA_DEPTH);
        }
        for (Yaml.Entry entry : merged.entries().values()) {
            String key = entry.key().name();
            if (entry.value() instanceof Yaml.Sequence list && base.get(key).isPresent() && !REPLACED.contains(key)) {
                merged = merged.with(key, KeyedList.keepingEach(key, list));
            }
        }
        Optional<Yaml> test = YamlPath.of("healthcheck", "test").find(over);
        Optional<Yaml.Mapping> check = merged.get("healthcheck").flatMap(ValueReader::asMapping);
        return test.isPresent() && check.isPresent()
                ? merged.with("healthcheck", check.get().with("test", test.get()))
                : merged;
    }

    /** In Compose, {@code false}, zero and empty values override like any other. */
    private static Yaml.Mapping withScalarsOf(Yaml.Mapping merged, Yaml.Mapping over, int depth) {
        return Trees.mapValues(merged, entry -> switch (over.get(entry.key().name())
                .orElse(null)) {
            case Yaml.Scalar scalar when entry.value() instanceof Yaml.Scalar -> scalar;
            case Yaml.Mapping above
            when depth > 0 && entry.value() instanceof Yaml.Mapping below -> withScalarsOf(below, above, depth - 1);
            case null, default -> entry.value();
        });
    }

    private Yaml service(Yaml.Mapping base, Yaml.Mapping over) {
        if (reading == Reading.PROJECT) {
            // Compose merges files and base services by the same rules.
            return extend(base, over);
        }
        Yaml.Mapping merged = united(base, over, this::attribute);
        for (KeyedList keyed : KeyedList.values()) {
            Optional<Yaml> list = merged.get(keyed.attribute());
            if (list.isPresent() && base.get(keyed.attribute()).isPresent()) {
                merged = merged.with(keyed.attribute(), keyed.collapse((Yaml.Sequence) list.get(), diagnostics));
            }
        }
        return merged;
    }

    private Yaml attribute(String key, Yaml base, Yaml over) {
        if (REPLACED.contains(key) || (key.equals(BackupForm.KEY) && reading != Reading.PEER)) {
            return over;
        }
        if (UNITED_WHOLE.contains(key)) {
            return unite(base, over);
        }
        return switch (key) {
            case "logging" -> logging((Yaml.Mapping) base, (Yaml.Mapping) over);
            case "networks" -> attachments((Yaml.Mapping) base, (Yaml.Mapping) over);
            case "depends_on" -> DependencyForm.merge(base, over);
            default -> deep(base, over);
        };
    }

    /** Merges mappings by key and appends lists. Other values are replaced unless the new value is empty. */
    static Yaml deep(Yaml base, Yaml over) {
        if (base instanceof Yaml.Mapping below && over instanceof Yaml.Mapping above) {
            return united(below, above, (_, earlier, later) -> deep(earlier, later));
        }
        if (base instanceof Yaml.Sequence below && over instanceof Yaml.Sequence above) {
            List<Yaml> items = new ArrayList<>(below.items());
            items.addAll(above.items());
            return new Yaml.Sequence(items, above.span());
        }
        return isEmptyValue(over) ? base : over;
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
    private static Yaml logging(Yaml.Mapping base, Yaml.Mapping over) {
        Optional<String> below = ValueReader.of(base).text("driver");
        Optional<String> above = ValueReader.of(over).text("driver");
        boolean sameDriver = below.isEmpty() || above.isEmpty() || below.equals(above);
        return sameDriver ? deep(base, over) : over;
    }

    /** In a stack, a network's aliases are replaced. Compose combines them. */
    private Yaml attachments(Yaml.Mapping base, Yaml.Mapping over) {
        return united(base, over, (_, below, above) -> {
            if (below instanceof Yaml.Mapping earlier && above instanceof Yaml.Mapping) {
                return reading == Reading.PROJECT
                        ? withAliasesOf(earlier, (Yaml.Mapping) unite(below, above))
                        : unite(below, above);
            }
            return above instanceof Yaml.Mapping || !(below instanceof Yaml.Mapping) ? above : below;
        });
    }

    private static Yaml withAliasesOf(Yaml.Mapping base, Yaml.Mapping merged) {
        Map<Object, Yaml> aliases = new LinkedHashMap<>();
        for (Yaml.Mapping attachment : List.of(base, merged)) {
            ValueReader.of(attachment)
                    .items("aliases")
                    .forEach(alias -> aliases.putIfAbsent(Forms.given(alias), alias));
        }
        return aliases.isEmpty() ? merged : Trees.withItems(merged, "aliases", List.copyOf(aliases.values()));
    }

    /** Replaces whole entries, including key positions, so that diagnostics point to the winning file. */
    private static Yaml unite(Yaml base, Yaml over) {
        SequencedMap<String, Yaml.Entry> merged = new LinkedHashMap<>(((Yaml.Mapping) base).entries());
        merged.putAll(((Yaml.Mapping) over).entries());
        return new Yaml.Mapping(merged, base.span());
    }
}
