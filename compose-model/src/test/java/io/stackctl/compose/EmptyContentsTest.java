package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.diagnostic.Code;
import io.stackctl.spec.FileReference;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EmptyContentsTest {
    private static final Files FILES = MemoryFiles.of(Map.of("blank.txt", "", "compose.yml", """
            services:
              web: {image: nginx, secrets: [file, variable], configs: [file, variable, inline]}
            secrets:
              file: {file: blank.txt}
              variable: {environment: BLANK}
            configs:
              file: {file: blank.txt}
              variable: {environment: BLANK}
              inline: {content: "${BLANK}"}
            """));

    private static ComposeLoader.Loaded load(ComposeDialect dialect, Map<String, String> variables) {
        return ComposeLoader.load(List.of("compose.yml"), Environment.of(variables), FILES, dialect);
    }

    @Test
    void aProjectMountsAnEmptyFileAndSkipsOtherEmptySources() {
        var loaded = load(ComposeDialect.PROJECT, Map.of("BLANK", ""));
        assertThat(loaded.diagnostics().all()).isEmpty();
        var converted = StackConverter.convert("shop", loaded.file().orElseThrow(), FILES, ComposeDialect.PROJECT);
        var stack = converted.stack().orElseThrow();
        var container = stack.services().getFirst().container();

        assertThat(container.secrets()).extracting(FileReference::name).containsExactly("shop_file");
        assertThat(container.configs()).extracting(FileReference::name).containsExactly("shop_file");
        assertThat(stack.secrets()).hasSize(1);
        assertThat(stack.configs()).hasSize(1);
    }

    @Test
    void aVariableThatIsNotSetRemainsAnErrorInAProject() {
        assertThat(load(ComposeDialect.PROJECT, Map.of()).diagnostics().errors())
                .hasSize(2)
                .allMatch(error -> error.code() == Code.REQUIRED_VARIABLE);
    }

    @Test
    void aStackRefusesEmptyContentWithARemedy() {
        assertThat(load(ComposeDialect.STACKCTL, Map.of("BLANK", ""))
                        .diagnostics()
                        .errors())
                .hasSize(5)
                .allSatisfy(error -> {
                    assertThat(error.code()).isEqualTo(Code.INVALID_CONTENT_SIZE);
                    assertThat(error.toString()).contains("add content");
                });
    }
}
