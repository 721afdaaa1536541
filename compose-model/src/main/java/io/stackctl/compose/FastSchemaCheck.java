package io.stackctl.compose;

import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A fast schema check for the common case of a valid file. A file that fails here may still be valid: the full
 * validator decides and produces the error messages. Initializing that validator takes longer than the rest of a
 * command.
 */
final class FastSchemaCheck {
    /** The schema, as {@link SchemaReader} reads it. */
    private static final class Whole {
        static final Map<?, ?> SCHEMA = read();

        private static Map<?, ?> read() {
            try (var in = FastSchemaCheck.class.getResourceAsStream(VersionedSchema.RESOURCE)) {
                var text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
                return (Map<?, ?>) SchemaReader.read(text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final Map<Object, Pattern> PATTERNS = new ConcurrentHashMap<>();

    private final ComposeVersion version;

    private FastSchemaCheck(ComposeVersion version) {
        this.version = version;
    }

    static Map<?, ?> schema() {
        return Whole.SCHEMA;
    }

    /** Whether a key matches one of the schema's {@code patternProperties}. */
    static boolean matches(Object pattern, String key) {
        return PATTERNS.computeIfAbsent(pattern, FastSchemaCheck::compiled)
                .matcher(key)
                .find();
    }

    /** Loads the schema if it is not loaded yet. */
    static void prepare() {
        Objects.requireNonNull(Whole.SCHEMA);
    }

    /**
     * Returns true if the file is certainly valid for this version under {@link Reading#OURS}; false is inconclusive.
     */
    static boolean fits(Yaml.Mapping file, ComposeVersion version) {
        return new FastSchemaCheck(version).fits(file, Whole.SCHEMA, 0);
    }

    private boolean fits(Yaml value, Map<?, ?> schema, int depth) {
        if (depth > Limits.SCHEMA_DEPTH) {
            return false;
        }
        if (schema.get("$ref") instanceof String place && !fits(value, named(place), depth)) {
            return false;
        }
        return isOfType(value, schema)
                && switch (value) {
                    case Yaml.Scalar scalar -> fits(scalar.value(), schema);
                    case Yaml.Sequence list -> fits(list, schema, depth);
                    case Yaml.Mapping mapping -> fits(mapping, schema, depth);
                };
    }

    /** Resolves a reference. All references in the schema point into {@code $defs}. */
    static Map<?, ?> named(String place) {
        return map(map(Whole.SCHEMA, "$defs"), place.substring("#/$defs/".length()));
    }

    static Map<?, ?> map(Map<?, ?> in, Object key) {
        return in.get(key) instanceof Map<?, ?> map ? map : Map.of();
    }

    private boolean isOfType(Yaml value, Map<?, ?> schema) {
        return switch (schema.get("type")) {
            case null -> true;
            case List<?> several -> several.stream().anyMatch(type -> isOfType(value, type, schema));
            case Object one -> isOfType(value, one, schema);
        };
    }

    private boolean isOfType(Yaml value, Object type, Map<?, ?> schema) {
        if (isNewer(map(schema, "typeSince").get(type))) {
            return false;
        }
        return switch (value) {
            case Yaml.Sequence _ -> type.equals("array");
            case Yaml.Mapping _ -> type.equals("object");
            case Yaml.Scalar scalar ->
                switch (scalar.value()) {
                    case ScalarValue.Null() -> type.equals("null");
                    case ScalarValue.Bool(var _) -> type.equals("boolean");
                    case ScalarValue.Int(var _) -> type.equals("integer") || type.equals("number");
                    case ScalarValue.Real(var _) -> type.equals("number");
                    case ScalarValue.Timestamp(var _), ScalarValue.Text(var _) -> type.equals("string");
                };
        };
    }

    /** Returns whether a {@code since} annotation names a version later than the file's. */
    private boolean isNewer(@Nullable Object since) {
        return since instanceof String text
                && !text.equals(VersionedSchema.SPECIFICATION)
                && version.isBefore(ComposeVersion.parse(text).orElseThrow());
    }

    private static boolean fits(ScalarValue value, Map<?, ?> schema) {
        boolean text = value instanceof ScalarValue.Text;
        boolean listed = !(schema.get("enum") instanceof List<?> all) || (text && all.contains(value.print()));
        boolean enough = !(schema.get("minimum") instanceof Long least)
                || text
                || (value instanceof ScalarValue.Int(var number) && number.compareTo(BigInteger.valueOf(least)) >= 0);
        return listed
                && enough
                && (!(schema.get("format") instanceof String format) || ValueFormats.fits(format, value.print()));
    }

    private boolean fits(Yaml.Sequence list, Map<?, ?> schema, int depth) {
        boolean unique = schema.get("uniqueItems") instanceof Boolean wanted
                && wanted
                && (!(schema.get("uniqueBefore") instanceof String end) || isNewer(end));
        if (unique && !areDifferent(list.items(), depth + 1)) {
            return false;
        }
        var each = map(schema, "items");
        return each.isEmpty() || list.items().stream().allMatch(item -> fits(item, each, depth + 1));
    }

    private static boolean areDifferent(List<Yaml> items, int depth) {
        var seen = new HashSet<>();
        return items.stream().allMatch(item -> seen.add(content(item, depth)));
    }

    /**
     * Returns a position-independent key for equality. Values that differ only below the depth limit have equal keys.
     */
    private static Object content(Yaml value, int depth) {
        if (depth > Limits.SCHEMA_DEPTH) {
            return "";
        }
        return switch (value) {
            case Yaml.Scalar scalar -> scalar.value().print();
            case Yaml.Sequence list ->
                list.items().stream().map(item -> content(item, depth + 1)).toList();
            case Yaml.Mapping mapping -> {
                var contents = new HashMap<String, Object>();
                mapping.entries().forEach((key, entry) -> contents.put(key, content(entry.value(), depth + 1)));
                yield contents;
            }
        };
    }

    private boolean fits(Yaml.Mapping mapping, Map<?, ?> schema, int depth) {
        boolean complete = !(schema.get("required") instanceof List<?> keys)
                || keys.stream().allMatch(mapping.entries()::containsKey);
        return complete
                && mapping.entries().entrySet().stream()
                        .allMatch(entry -> fits(entry.getKey(), entry.getValue().value(), schema, depth + 1));
    }

    /** In Java, {@code $} also matches before a final line break, so it is replaced with a strict end anchor. */
    private static Pattern compiled(Object pattern) {
        return Pattern.compile(pattern.toString().replaceFirst("\\$$", "\\\\z"));
    }

    private boolean fits(String key, Yaml value, Map<?, ?> schema, int depth) {
        boolean known = false;
        if (map(schema, "properties").get(key) instanceof Map<?, ?> property && !isNewer(property.get("since"))) {
            known = true;
            if (!fits(value, property, depth)) {
                return false;
            }
        }
        for (var pattern : map(schema, "patternProperties").entrySet()) {
            if (pattern.getValue() instanceof Map<?, ?> property
                    && !isNewer(property.get("since"))
                    && matches(pattern.getKey(), key)) {
                known = true;
                if (!fits(value, property, depth)) {
                    return false;
                }
            }
        }
        return known || !Boolean.FALSE.equals(schema.get("additionalProperties"));
    }
}
