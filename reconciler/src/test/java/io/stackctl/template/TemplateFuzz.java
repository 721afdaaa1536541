package io.stackctl.template;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.plan.rules.TemplateRules;
import io.stackctl.view.TaskPlaceholders;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A target of {@code packaging/fuzz}. A template fails with a {@link TemplateException} or stays within its budget. */
public final class TemplateFuzz {
    private static final int BUDGET = 100_000;
    private static final Value DATA = data(Map.of("tier", "web", "é", ""));

    private TemplateFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        var text = new String(input, StandardCharsets.UTF_8);
        var _ = TemplateRules.checkContent(text, false);
        for (var functions : List.of(TaskPlaceholders.FUNCTIONS, Functions.ROW_FUNCTIONS)) {
            try {
                assertThat(GoTemplate.parse(text, functions)
                                .applyStrictly(DATA, BUDGET)
                                .length())
                        .isLessThan(BUDGET);
            } catch (TemplateException rejected) {
                assertThat(rejected.line()).isPositive();
            }
        }
    }

    static Value data(Map<String, String> labels) {
        var fields = new LinkedHashMap<String, Value>();
        fields.put("Name", Value.of("web"));
        fields.put("Labels", Value.of(labels));
        fields.put("Tags", Value.of(List.of("a", "b", "c")));
        fields.put("Label", new Value.Method(Value::of));
        return new Value.Struct(
                fields,
                Shape.Struct.EMPTY.lists("Args").decimals("Ratio").with(Shape.Struct.EMPTY.texts("ID"), "Node"));
    }
}
