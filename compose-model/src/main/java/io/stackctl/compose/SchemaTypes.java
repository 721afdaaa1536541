package io.stackctl.compose;

import io.stackctl.yaml.YamlPath;
import java.util.List;
import java.util.Map;

/** Looks up the JSON types that the compose schema allows at a path. */
final class SchemaTypes {
    private SchemaTypes() {}

    /** Empty where the schema does not know the path or allows any type. */
    static List<?> at(YamlPath path) {
        if (path.length() > Limits.SCHEMA_DEPTH) {
            return List.of();
        }
        Map<?, ?> schema = FastSchemaCheck.schema();
        for (String step : path.steps()) {
            schema = child(schema, step);
            if (schema.get("$ref") instanceof String reference) {
                schema = FastSchemaCheck.named(reference);
            }
        }
        return switch (schema.get("type")) {
            case null -> List.of();
            case List<?> several -> several;
            case Object one -> List.of(one);
        };
    }

    private static Map<?, ?> child(Map<?, ?> schema, String step) {
        if (FastSchemaCheck.map(schema, "properties").get(step) instanceof Map<?, ?> property) {
            return property;
        }
        if (schema.get("items") instanceof Map<?, ?> item && step.chars().allMatch(Character::isDigit)) {
            return item;
        }
        for (var pattern : FastSchemaCheck.map(schema, "patternProperties").entrySet()) {
            if (pattern.getValue() instanceof Map<?, ?> property && FastSchemaCheck.matches(pattern.getKey(), step)) {
                return property;
            }
        }
        return Map.of();
    }
}
