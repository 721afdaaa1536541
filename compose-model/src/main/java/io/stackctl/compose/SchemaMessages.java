package io.stackctl.compose;

import com.networknt.schema.Error;
import com.networknt.schema.SchemaLocation;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Limits;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Converts the validator's errors to diagnostics with source positions. */
final class SchemaMessages {
    private static final Set<String> NAMED_SECTIONS = Set.of("services", "networks", "volumes", "secrets", "configs");
    private static final int MAX_LISTED_KEYS = 12;

    private final VersionedSchema schema;
    private final ComposeVersion version;
    private final Yaml.Mapping file;
    /** Cached by identity, because a file may have very many errors and comparing keys for equality is expensive. */
    private final IdentityHashMap<SchemaLocation, AllowedKeys> keys = new IdentityHashMap<>();

    private final IdentityHashMap<JsonNode, String> descriptions = new IdentityHashMap<>();

    SchemaMessages(VersionedSchema schema, ComposeVersion version, Yaml.Mapping file) {
        this.schema = schema;
        this.version = version;
        this.file = file;
    }

    /**
     * The keys allowed at one schema location.
     *
     * @param help a help line that lists the keys
     * @param suggestions the cached suggestion for each unknown key
     */
    private record AllowedKeys(List<String> all, String help, Map<String, Optional<String>> suggestions) {}

    Diagnostic diagnostic(Error error, YamlPath path) {
        Yaml node = path.find(file).orElse(file);
        return switch (error.getKeyword()) {
            case "additionalProperties" -> unknownKey(error, path, node);
            case "type" -> wrongType(error, path, node);
            case "required" ->
                Diagnostic.at(
                        node.span(),
                        Code.INVALID_VALUE,
                        "`" + name(path) + "` needs the key `" + error.getProperty() + "`");
            case "uniqueItems" -> duplicate(path, node);
            case "enum" ->
                Diagnostic.at(node.span(), Code.INVALID_VALUE, "`" + name(path) + "` is not one of the allowed values")
                        .withLabel("use " + describe(error.getSchemaNode()));
            case "minimum" ->
                Diagnostic.at(node.span(), Code.INVALID_VALUE, "`" + name(path) + "` is too small")
                        .withLabel("use " + error.getSchemaNode().asString() + " or more");
            case "format" -> wrongFormat(error, path, node);
            default -> throw new IllegalStateException("the schema uses a keyword without a message: " + error);
        };
    }

    /** Returns the path to remove so that the rest of the tree is valid. */
    YamlPath invalidPart(Error error, YamlPath path) {
        return error.getKeyword().equals("additionalProperties") ? path.child(error.getProperty()) : path;
    }

    private Diagnostic unknownKey(Error error, YamlPath path, Yaml node) {
        String key = error.getProperty();
        Span span = node instanceof Yaml.Mapping mapping
                ? mapping.entry(key).map(entry -> entry.key().span()).orElse(node.span())
                : node.span();
        if (path.length() == 1 && NAMED_SECTIONS.contains(path.last())) {
            return Diagnostic.at(span, Code.INVALID_NAME, "`" + key + "` is not a valid name in `" + path.last() + "`")
                    .withLabel("use letters, digits, `.`, `_` and `-`");
        }
        Optional<ComposeVersion> since = schema.since(error.getSchemaLocation(), key);
        if (since.isPresent()) {
            return Diagnostic.at(span, Code.NEWER_KEY, "`" + key + "` requires compose file version " + since.get())
                    .withLabel("this file has version " + version)
                    .withHelp("set `version: \"" + since.get() + "\"`, or omit `version`");
        }
        AllowedKeys known = keys.computeIfAbsent(error.getSchemaLocation(), this::keys);
        String owner = path.length() == 0 ? "a compose file" : "`" + name(path) + "`";
        Diagnostic unknown = Diagnostic.at(span, Code.UNKNOWN_KEY, "`" + key + "` is not a key of " + owner)
                .withLabel(correction(key, known));
        if (path.length() == 0 && key.equals("jobs")) {
            return unknown.withHelp(
                    "declare each job under `services`, with `deploy.mode: replicated-job` and, to repeat it, `x-schedule`");
        }
        return known.all().isEmpty() ? unknown : unknown.withHelp(known.help());
    }

    private Diagnostic wrongType(Error error, YamlPath path, Yaml node) {
        Diagnostic invalid = Diagnostic.at(
                node.span(),
                Code.WRONG_TYPE,
                "`" + name(path) + "` must be " + describe(error.getSchemaNode()) + ", not " + node.kind());
        return remedy(error, node).map(invalid::withLabel).orElse(invalid);
    }

    private Optional<String> remedy(Error error, Yaml node) {
        String types = " " + describe(error.getSchemaNode()) + " ";
        if (!(node instanceof Yaml.Scalar scalar)) {
            return Optional.empty();
        }
        return switch (scalar.value()) {
            case ScalarValue.Bool _, ScalarValue.Int _, ScalarValue.Real _, ScalarValue.Timestamp _ -> {
                if (schema.format(error.getSchemaLocation()).equals("duration")) {
                    yield Optional.of("write it with a unit: `" + sourceText(scalar) + "s`");
                }
                yield types.contains(" a string ")
                        ? Optional.of("quote it: \"" + sourceText(scalar) + "\"")
                        : Optional.empty();
            }
            case ScalarValue.Text(var text) ->
                ((types.contains("number") || types.contains("integer")) && text.matches("-?[0-9]+"))
                                || (types.contains("true") && isBoolean(text))
                        ? Optional.of("write it without quotes")
                        : Optional.empty();
            case ScalarValue.Null() -> Optional.of("provide a value, or remove the key");
        };
    }

    private static boolean isBoolean(String text) {
        return text.equals("true") || text.equals("false");
    }

    private static String sourceText(Yaml.Scalar scalar) {
        Span span = scalar.span();
        String line = span.source().line(span.line());
        if (span.line() != span.endLine()) {
            return scalar.value().print();
        }
        int start = span.source().index(span.line(), span.column());
        return line.substring(start, span.source().index(span.line(), span.endColumn()));
    }

    private static Diagnostic duplicate(YamlPath path, Yaml node) {
        Map<JsonNode, Span> seen = new HashMap<>();
        if (node instanceof Yaml.Sequence sequence) {
            for (Yaml item : sequence.items()) {
                Span earlier = seen.putIfAbsent(JsonView.of(item), item.span());
                if (earlier != null) {
                    return Diagnostic.at(
                                    item.span(), Code.DUPLICATE_ITEM, "`" + name(path) + "` contains this value twice")
                            .withRelated(earlier, "first listed here");
                }
            }
        }
        return Diagnostic.at(node.span(), Code.DUPLICATE_ITEM, "`" + name(path) + "` contains a duplicate value");
    }

    private static Diagnostic wrongFormat(Error error, YamlPath path, Yaml node) {
        String text = node instanceof Yaml.Scalar scalar ? scalar.value().print() : "";
        return switch (error.getSchemaNode().asString()) {
            case "duration" ->
                Diagnostic.at(node.span(), Code.INVALID_DURATION, "`" + name(path) + "` is not a valid duration")
                        .withLabel("for example, `1m30s`, `10s` or `500ms`");
            default ->
                Diagnostic.at(node.span(), Code.INVALID_PORT, "invalid port: " + portReason(text))
                        .withHelp(
                                "write `target`, `published:target`, `address:published:target`, with `/udp` if needed");
        };
    }

    private static String portReason(String text) {
        return PortSyntax.parse(text) instanceof PortSyntax.Invalid(var reason) ? reason : "it cannot be parsed";
    }

    /** Describes schema types, as in {@code a string or a list}, or enum values, as in {@code `a` or `b`}. */
    private String describe(JsonNode schemaNode) {
        return descriptions.computeIfAbsent(schemaNode, SchemaMessages::describeUncached);
    }

    private static String describeUncached(JsonNode schemaNode) {
        List<JsonNode> nodes = schemaNode.isArray() ? List.copyOf(schemaNode.values()) : List.of(schemaNode);
        return nodes.stream()
                .map(node -> describeType(node.asString()))
                .distinct()
                .collect(Collectors.joining(" or "));
    }

    private static String describeType(String type) {
        return switch (type) {
            case "string" -> "a string";
            case "number" -> "a number";
            case "integer" -> "an integer";
            case "boolean" -> "true or false";
            case "array" -> "a list";
            case "object" -> "a mapping";
            case "null" -> "empty";
            default -> "`" + type + "`";
        };
    }

    private static String name(YamlPath path) {
        boolean index = !path.last().isEmpty() && path.last().chars().allMatch(Character::isDigit);
        return index ? path.parent().last() + "[" + path.last() + "]" : path.length() == 0 ? "the file" : path.last();
    }

    /** A key of this mapping can be rejected too, under Docker's rules. It needs no other place. */
    private static Optional<String> correction(String key, AllowedKeys known) {
        return ExtensionKeys.correction(key, known.all())
                .filter(_ -> !known.all().contains(key))
                .or(() -> suggestion(key, known));
    }

    /** Caches suggestions, because a typo often repeats, and stops computing new ones at a limit. */
    private static Optional<String> suggestion(String key, AllowedKeys known) {
        return known.suggestions().size() >= Limits.SUGGESTIONS
                        && !known.suggestions().containsKey(key)
                ? Optional.empty()
                : known.suggestions().computeIfAbsent(key, _ -> Suggestion.didYouMean(key, known.all()));
    }

    private AllowedKeys keys(SchemaLocation location) {
        List<String> all = schema.keys(location);
        return new AllowedKeys(all, "allowed here: " + shortened(all), new HashMap<>());
    }

    private static String shortened(List<String> keys) {
        List<String> sorted = keys.stream().sorted().toList();
        String shown = String.join(", ", sorted.subList(0, Math.min(MAX_LISTED_KEYS, sorted.size())));
        return sorted.size() > MAX_LISTED_KEYS ? shown + ", ..." : shown;
    }
}
