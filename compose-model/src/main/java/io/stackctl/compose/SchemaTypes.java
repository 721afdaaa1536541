package io.stackctl.compose;

import io.stackctl.yaml.YamlPath;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Looks up the JSON types that the compose schema allows at a path. */
final class SchemaTypes {
    /** The compiled keys of the schema's {@code patternProperties}. */
    private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

    private SchemaTypes() {}

    /** Returns the allowed types; empty if the schema does not describe the path or allows any type. */
    static List<String> allowedAt(YamlPath path) {
        if (path.length() > Limits.MAX_SCHEMA_DEPTH) {
            return List.of();
        }
        JsonNode root = VersionedSchema.bundled();
        JsonNode schema = root;
        for (String step : path.steps()) {
            schema = child(schema, step);
            if (schema.has("$ref")) {
                // Every reference has the form #/$defs/NAME.
                schema = root.path("$defs").path(schema.path("$ref").asString().substring("#/$defs/".length()));
            }
        }
        JsonNode type = schema.path("type");
        return type.isString()
                ? List.of(type.asString())
                : type.valueStream().map(JsonNode::asString).toList();
    }

    private static JsonNode child(JsonNode schema, String step) {
        if (schema.path("properties").has(step)) {
            return schema.path("properties").path(step);
        }
        if (schema.has("items") && step.chars().allMatch(Character::isDigit)) {
            return schema.path("items");
        }
        for (var pattern : schema.path("patternProperties").properties()) {
            if (PATTERNS.computeIfAbsent(pattern.getKey(), SchemaTypes::compile)
                    .matcher(step)
                    .find()) {
                return pattern.getValue();
            }
        }
        return MissingNode.getInstance();
    }

    /** In Java, {@code $} also matches before a final line break, so it is replaced with a strict end anchor. */
    private static Pattern compile(String pattern) {
        return Pattern.compile(pattern.replaceFirst("\\$$", "\\\\z"));
    }
}
