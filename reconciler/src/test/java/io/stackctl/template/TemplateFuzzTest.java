package io.stackctl.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.plan.rules.TemplateRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays the fuzzer's seeds and findings, and inputs that are too large for it to find. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class TemplateFuzzTest {
    /** Half of the daemon's stack, because the size of a frame depends on the JIT compiler. */
    private static final int EXECUTION_STACK_BYTES = 512 << 10;

    @ParameterizedTest
    @MethodSource("inputs")
    void anInputIsReadOrRejected(Path input) throws IOException {
        TemplateFuzz.fuzzerTestOneInput(Files.readAllBytes(input));
    }

    static List<Path> inputs() throws IOException {
        try (var files = Files.list(Path.of("src/test/resources/fuzz/template"))) {
            return files.sorted().toList();
        }
    }

    @Test
    void workWithoutOutputIsLimited() {
        var loops = "{{range $.Labels}}%s{{end}}";
        assertThat(List.of(
                        loops.formatted("{{if 0}}{{end}}".repeat(2000)),
                        loops.formatted("{{range $.Labels}}{{break}}{{end}}"),
                        "{{$a := 1}}".repeat(2000) + loops.formatted("{{$b := $}}"),
                        "{{printf `" + "%.0s".repeat(200) + "`" + " $".repeat(200) + "}}"))
                .allSatisfy(
                        text -> assertThatThrownBy(() -> GoTemplate.parse(text).applyStrictly(manyLabels(), 10_000))
                                .hasMessageContaining("exceeds the limit"));
    }

    /** Volume names have a small budget, and must not depend on the size of unrelated labels. */
    @Test
    void aLookupDoesNotPayForTheWholeMap() {
        assertThat(GoTemplate.parse("{{index .Labels `key7`}}".repeat(200)).applyStrictly(manyLabels(), 10_000))
                .isEqualTo("value".repeat(200));
    }

    private static Value manyLabels() {
        var labels = new TreeMap<String, String>();
        for (int i = 0; i < 2000; i++) {
            labels.put("key" + i, "value");
        }
        return TemplateFuzz.data(labels);
    }

    @Test
    void theNumberOfTokensIsLimited() {
        assertThatThrownBy(() -> GoTemplate.parse("{{" + ".a".repeat(600_000) + "}}"))
                .hasMessageContaining("too long");
    }

    @Test
    void escapingStopsBeforeItsResultIsTooLong() {
        for (var function : List.of("html", "js", "urlquery")) {
            assertThatThrownBy(() -> GoTemplate.parse("{{" + function + " .}}")
                            .applyStrictly(Value.of("&".repeat(6 << 20)), 16 << 20))
                    .hasMessageContaining("the output is too long");
        }
    }

    @Test
    void theDeepestExpressionFitsTheStackOfTheDaemon() throws Exception {
        var text = "{{" + "(or ".repeat(99) + ".Node" + ")".repeat(99) + "}}";
        assertThat(onStackOf(256 << 10, () -> TemplateRules.checkContent(text, false)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(%s)",
                "(or %s)",
                "(print %s)",
                "(%s | print)",
                "($.Label %s)",
                "{{if 1}}%s{{end}}",
                "{{if 0}}{{else}}%s{{end}}",
                "{{with $}}%s{{end}}",
                "{{range $.Labels}}%s{{end}}",
                "{{range $.Args}}{{else}}%s{{end}}"
            })
    void everyKindOfNestingIsCheckedAndExecutedWithinTheStackOfTheDaemon(String level) throws Exception {
        var text = level.startsWith("(") ? "{{" + nest(level, "$.Name") + "}}" : nest(level, "{{$.Name}}");
        var data = TemplateFuzz.data(Map.of("key", "value"));

        var output = onStackOf(EXECUTION_STACK_BYTES, () -> {
            var template = GoTemplate.parse(text);
            template.requireFields(data);
            return template.applyStrictly(data, 10_000);
        });

        assertThat(output).isEqualTo("web");
    }

    private static String nest(String level, String innermost) {
        var text = innermost;
        for (int i = 0; i < 99; i++) {
            text = level.formatted(text);
        }
        return text;
    }

    private static <T> T onStackOf(int bytes, Callable<T> work) throws Exception {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().stackSize(bytes).start(task);
        return task.get();
    }
}
