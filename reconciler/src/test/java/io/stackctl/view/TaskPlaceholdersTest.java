package io.stackctl.view;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.template.GoTemplate;
import io.stackctl.template.TemplateException;
import io.stackctl.template.Value;
import org.junit.jupiter.api.Test;

class TaskPlaceholdersTest {
    /** Managers expand host names and mounts, and exit when they run out of memory. */
    @Test
    void aSmallTemplateCannotJoinGigabytes() {
        var text = "{{join `" + "x".repeat(100_000) + "`" + " 1".repeat(30_000) + "}}";
        var template = GoTemplate.parse(text, TaskPlaceholders.FUNCTIONS);

        assertThatThrownBy(() -> template.apply(Value.nothing()))
                .isInstanceOf(TemplateException.class)
                .hasMessageContaining("too long");
    }
}
