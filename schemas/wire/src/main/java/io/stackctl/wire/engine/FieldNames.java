package io.stackctl.wire.engine;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Normalizes field names. Docker matches them case-insensitively, and some clients start them with a lower-case letter.
 */
final class FieldNames {
    private FieldNames() {}

    /** Returns the object with capitalized field names. Nested values are unchanged. */
    static JsonNode capitalized(JsonNode object) {
        if (object.properties().stream().noneMatch(field -> isSmall(field.getKey()))) {
            return object;
        }
        var all = JsonNodeFactory.instance.objectNode();
        for (var field : object.properties()) {
            var name = field.getKey();
            var documented = isSmall(name) ? Character.toUpperCase(name.charAt(0)) + name.substring(1) : name;
            if (documented.equals(name) || !object.has(documented)) {
                all.set(documented, field.getValue());
            }
        }
        return all;
    }

    private static boolean isSmall(String name) {
        return !name.isEmpty() && Character.isLowerCase(name.charAt(0));
    }
}
