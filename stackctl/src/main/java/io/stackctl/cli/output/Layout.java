package io.stackctl.cli.output;

import io.stackctl.template.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The default formats of a list.
 *
 * @param table the row template
 * @param quiet the row template for {@code -q}
 * @param raw the row template for {@code --format raw}
 * @param headers the column header of each field that a template may use
 */
public record Layout(String table, String quiet, String raw, SequencedMap<String, String> headers) {
    public Layout {
        headers = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(headers));
    }

    /**
     * Creates a layout from a flat list of headers.
     *
     * @param fieldsAndHeaders alternating field names and headers
     */
    public static Layout of(String table, String quiet, String raw, String... fieldsAndHeaders) {
        var headers = new LinkedHashMap<String, String>();
        for (int i = 0; i < fieldsAndHeaders.length; i += 2) {
            headers.put(fieldsAndHeaders[i], fieldsAndHeaders[i + 1]);
        }
        return new Layout(table, quiet, raw, headers);
    }

    /**
     * Returns the header row. Fields without a header are empty, and a template method such as {@code .Label "key"}
     * uses its argument as the header.
     */
    Value headerRow(SequencedMap<String, Value> row) {
        var fields = new LinkedHashMap<String, Value>();
        row.forEach((name, value) -> {
            if (value instanceof Value.Method) {
                fields.put(name, new Value.Method(Value::of));
            }
        });
        headers.forEach((name, header) -> fields.put(name, Value.of(header)));
        return new Value.Struct(fields);
    }
}
