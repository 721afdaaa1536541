package io.stackctl.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.compose.Environment;
import io.stackctl.compose.Files;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectEnvironmentTest {
    private record Disk(String workingDirectory) implements Files {
        private static final Map<String, String> CONTENTS = Map.of(
                "/app/compose.yaml",
                "services: {}",
                "/app/.env",
                "STAGE=test\nURL=db/${STAGE}",
                "/app/live/.env",
                "STAGE=live",
                "/live/.env",
                "COMPOSE_FILE=../app/compose.yaml\nSTAGE=live");

        @Override
        public Files.Content read(String path) {
            String text = CONTENTS.get(path);
            return text == null
                    ? new Files.Content.Failed("no such file")
                    : new Files.Content.Found(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static Environment variables(String directory, Map<String, String> shell, String... composeFiles) {
        return ProjectEnvironment.find(List.of(composeFiles), List.of(), shell, new Disk(directory))
                .variables()
                .environment();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/live", "/app/live"})
    void theShellWinsThenTheWorkingDirectoryThenTheProject(String directory) {
        assertThat(variables(directory, Map.of()).get("URL")).contains("db/live");
        assertThat(variables(directory, Map.of("STAGE", "shell")).get("URL")).contains("db/shell");
        assertThat(variables(directory, Map.of()).get("PWD")).contains(directory);
    }

    @Test
    void aNamedFileHasOnlyTheVariablesBesideIt() {
        assertThat(variables("/live", Map.of(), "/app/compose.yaml").get("STAGE"))
                .contains("test");
    }

    @Test
    void defaultFilesCanBeDisabled() {
        assertThat(variables("/app/live", Map.of("COMPOSE_DISABLE_ENV_FILE", "true"))
                        .get("STAGE"))
                .isEmpty();
    }
}
