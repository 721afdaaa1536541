package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PreDeployTest {
    private static final String FILE = """
            services:
              line: {image: web, x-pre-deploy: "./migrate --to 'the latest'"}
              list: {image: web, x-pre-deploy: [./migrate, 2]}
              none: {image: web}
            """;

    @Test
    void aCommandLineAndAListOfWordsReachTheSpec() {
        assertThat(preDeploy(ComposeDialect.STACKCTL, "line")).containsExactly("./migrate", "--to", "the latest");
        assertThat(preDeploy(ComposeDialect.STACKCTL, "list")).containsExactly("./migrate", "2");
        assertThat(preDeploy(ComposeDialect.STACKCTL, "none")).isEmpty();
    }

    @Test
    void dockerTakesNoNotice() {
        assertThat(preDeploy(ComposeDialect.DOCKER_STACK, "line")).isEmpty();
    }

    @Test
    void thatOfTheLastFileCounts() {
        Files files = MemoryFiles.of(Map.of(
                "a.yaml", "services: {web: {image: web, x-pre-deploy: ./migrate}}",
                "b.yaml", "services: {web: {x-pre-deploy: ./check all}}"));
        var loaded = ComposeLoader.load(
                List.of("a.yaml", "b.yaml"), Environment.of(Map.of()), files, ComposeDialect.STACKCTL);
        assertThat(preDeploy(loaded, ComposeDialect.STACKCTL, "web")).containsExactly("./check", "all");
    }

    private static List<String> preDeploy(ComposeDialect dialect, String service) {
        Files files = MemoryFiles.of(Map.of("compose.yaml", FILE));
        return preDeploy(
                ComposeLoader.load(List.of("compose.yaml"), Environment.of(Map.of()), files, dialect),
                dialect,
                service);
    }

    private static List<String> preDeploy(ComposeLoader.Loaded loaded, ComposeDialect dialect, String service) {
        return StackConverter.convert("demo", loaded.file().orElseThrow(), MemoryFiles.of(Map.of()), dialect)
                .stack()
                .orElseThrow()
                .services()
                .stream()
                .filter(spec -> spec.name().equals("demo_" + service))
                .findFirst()
                .orElseThrow()
                .preDeploy();
    }
}
