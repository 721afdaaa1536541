package io.stackctl.compose;

import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts a YAML tree to JSON for the schema validator, omitting levels deeper than the schema describes. */
final class JsonView {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Stands in for a date during validation, so that the schema accepts it as a number but not as an integer. */
    private static final double DATE = 0.5;

    private final ComposeDialect dialect;

    private JsonView(ComposeDialect dialect) {
        this.dialect = dialect;
    }

    /** Converts a value for equality comparison. */
    static JsonNode of(Yaml yaml) {
        return of(yaml, ComposeDialect.STACKCTL);
    }

    static JsonNode of(Yaml yaml, ComposeDialect dialect) {
        return new JsonView(dialect).of(yaml, 0);
    }

    private JsonNode of(Yaml yaml, int depth) {
        if (depth > Limits.MAX_SCHEMA_DEPTH) {
            return NODES.nullNode();
        }
        return switch (yaml) {
            case Yaml.Scalar scalar -> of(scalar.value());
            case Yaml.Sequence sequence -> {
                ArrayNode array = NODES.arrayNode(sequence.items().size());
                sequence.items().forEach(item -> array.add(of(item, depth + 1)));
                yield array;
            }
            case Yaml.Mapping mapping -> {
                ObjectNode object = NODES.objectNode();
                mapping.entries().forEach((key, entry) -> object.set(key, of(entry.value(), depth + 1)));
                yield object;
            }
        };
    }

    /**
     * Represents a date as a string, or as a number under the rules of {@code docker stack}, which rejects a date where
     * a string is required, but accepts it where a number is allowed and converts it to a string.
     */
    private JsonNode date(String text) {
        return dialect == ComposeDialect.DOCKER_STACK ? NODES.numberNode(DATE) : NODES.stringNode(text);
    }

    private JsonNode of(ScalarValue value) {
        return switch (value) {
            case ScalarValue.Null() -> NODES.nullNode();
            case ScalarValue.Bool(var bool) -> NODES.booleanNode(bool);
            case ScalarValue.Int(var number) -> NODES.numberNode(number);
            case ScalarValue.Real(var number) -> NODES.numberNode(number);
            case ScalarValue.Timestamp(var text) -> date(text);
            case ScalarValue.Text(var text) -> NODES.stringNode(text);
        };
    }
}
