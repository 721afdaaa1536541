package io.stackctl.compose;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses the bundled schema into maps, lists, strings, numbers and booleans for {@link FastSchemaCheck}. Assumes that the
 * input is valid JSON.
 */
final class SchemaReader {
    private final StreamTokenizer tokens;

    private SchemaReader(StreamTokenizer tokens) {
        this.tokens = tokens;
    }

    /** Parses JSON whose strings contain no Unicode escapes. */
    static Object read(String json) throws IOException {
        var tokens = new StreamTokenizer(new StringReader(json));
        tokens.ordinaryChar('/');
        tokens.ordinaryChar('\'');
        tokens.nextToken();
        return new SchemaReader(tokens).value();
    }

    /** Reads a value, starting at its first token and stopping at its last. */
    private Object value() throws IOException {
        return switch (tokens.ttype) {
            case '{' -> object();
            case '[' -> array();
            case '"' -> tokens.sval;
            case StreamTokenizer.TT_NUMBER -> (long) tokens.nval;
            case StreamTokenizer.TT_WORD -> Boolean.parseBoolean(tokens.sval);
            default -> throw new IllegalStateException("the schema is not valid JSON at line " + tokens.lineno());
        };
    }

    private Map<String, Object> object() throws IOException {
        var object = new HashMap<String, Object>();
        while (tokens.nextToken() != '}') {
            if (tokens.ttype != ',') {
                var key = tokens.sval;
                tokens.nextToken();
                tokens.nextToken();
                object.put(key, value());
            }
        }
        return object;
    }

    private List<Object> array() throws IOException {
        var array = new ArrayList<>();
        while (tokens.nextToken() != ']') {
            if (tokens.ttype != ',') {
                array.add(value());
            }
        }
        return array;
    }
}
