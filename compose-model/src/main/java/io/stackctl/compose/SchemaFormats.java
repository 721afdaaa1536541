package io.stackctl.compose;

import com.networknt.schema.ExecutionContext;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.format.Format;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Adapts {@link ValueFormats} to the schema validator. */
final class SchemaFormats {
    static final List<Format> ALL =
            List.of(new ValueFormat(ValueFormats.DURATION, false), new ValueFormat(ValueFormats.PORTS, true));

    private SchemaFormats() {}

    /**
     * A schema format that {@link ValueFormats} checks.
     *
     * @param checksIntegers whether integers are also checked, as strings; other types are left to the type check
     */
    private record ValueFormat(String name, boolean checksIntegers) implements Format {
        @Override
        public String getName() {
            return name;
        }

        @Override
        public boolean matches(ExecutionContext execution, SchemaContext schema, JsonNode node) {
            if (node.isString()) {
                return ValueFormats.matches(name, node.stringValue());
            }
            return !checksIntegers || !node.isIntegralNumber() || ValueFormats.matches(name, node.asString());
        }
    }
}
