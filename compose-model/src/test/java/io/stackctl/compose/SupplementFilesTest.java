package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Override files and included files give the results of Compose 5.5.1. */
class SupplementFilesTest {
    private static final String WEB = "version: '3.8'\nservices: {web: {image: app}}";
    private static final Map<String, String> INCLUDED = Map.of(
            "db/db.yaml",
                    "services: {db: {image: one, environment: [A=1, TZ=UTC, OWN], env_file: db.env, ports: ['80:80'], volumes: ['./x:/x', 'data:/v']}}\nvolumes: {data: {labels: {a: b}}}",
            "db/db.env", "FILE=included\nDERIVED=${OWN}\n",
            "db/.env", "OWN=own\n",
            "two.yaml", "services: {db: {image: two, environment: [B=2]}}",
            "main.env", "FILE=main\n",
            "empty.yaml", "# nothing yet\n");

    /** Returns the merged files, or empty if they are refused. */
    private static Optional<String> load(ComposeDialect dialect, String... contents) {
        var files = new HashMap<>(INCLUDED);
        var names = List.of("compose.yaml", "override.yaml").subList(0, contents.length);
        for (int i = 0; i < contents.length; i++) {
            files.put(names.get(i), contents[i]);
        }
        return ComposeLoader.load(names, Environment.of(Map.of()), MemoryFiles.of(files), dialect)
                .file()
                .map(file -> JsonView.of(file.tree()).toString());
    }

    /** Returns the merged project, with each setting as {@code key=value}. */
    private static String project(String main) {
        return load(ComposeDialect.PROJECT, main)
                .orElseThrow()
                .replace("\":", "=")
                .replace("\"", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "# services:\n#   web:\n", "version: '3.8'\nservices: {web: }"})
    void anOverrideWithoutSettingsChangesNothing(String override) {
        for (var dialect : List.of(ComposeDialect.PROJECT, ComposeDialect.STACKCTL)) {
            assertThat(load(dialect, WEB, override)).isPresent().isEqualTo(load(dialect, WEB));
        }
    }

    @Test
    void aProjectWithAnEmptyOverrideHasAName() {
        var files = MemoryFiles.of(Map.of("compose.yaml", "name: shop", "empty.yaml", "# nothing yet"));
        var environment = Environment.of(Map.of());
        assertThat(ProjectFiles.name(List.of("compose.yaml", "empty.yaml"), environment, files))
                .contains("shop");
        assertThat(ProjectFiles.name(List.of("empty.yaml", "compose.yaml"), environment, files))
                .isEmpty();
    }

    @Test
    void anEmptyMainFileIsRefused() {
        assertThat(load(ComposeDialect.PROJECT, "")).isEmpty();
        assertThat(load(ComposeDialect.PROJECT, "# services:\n", "")).isEmpty();
        assertThat(load(ComposeDialect.PROJECT, "", WEB)).isEmpty();
        assertThat(load(ComposeDialect.PROJECT, "include: [empty.yaml]")).isEmpty();
        assertThat(load(ComposeDialect.PROJECT, "include: [empty.yaml]\n" + WEB))
                .isPresent();
    }

    @Test
    void aServiceWithoutSettingsMustBeDefinedElsewhere() {
        assertThat(load(ComposeDialect.PROJECT, WEB, "services: {other: }")).isEmpty();
        assertThat(project("include: [db/db.yaml]\nservices: {db: }")).isEqualTo(project("include: [db/db.yaml]"));
    }

    @Test
    void settingsAreMergedOverAnIncludedService() {
        assertThat(project("""
 include: [db/db.yaml]
 services: {db: {environment: [TZ=CET], env_file: main.env, ports: ['81:81'], volumes: ['./y:/y']}}
 volumes: {data: {labels: {c: d}}}
 """))
                .contains(
                        "A=1",
                        "TZ=CET",
                        "FILE=main",
                        "OWN=own",
                        "DERIVED=own",
                        "target=80",
                        "target=81",
                        "/db/x",
                        "a=b",
                        "c=d")
                .doesNotContain("UTC", "/db/y");
    }

    @Test
    void tagsDiscardIncludedSettings() {
        assertThat(project("include: [db/db.yaml]\nservices: {db: {ports: !reset [], environment: !override [Z=1]}}"))
                .contains("Z=1", "FILE=included")
                .doesNotContain("target=80", "A=1");
    }

    @Test
    void theFirstOfTwoIncludedFilesWins() {
        assertThat(project("include: [db/db.yaml, two.yaml]")).contains("image=one", "B=2");
        assertThat(project("include: [db/db.yaml, db/db.yaml]")).isEqualTo(project("include: [db/db.yaml]"));
    }

    @Test
    void theVariableThatDeterminesAnIncludedSettingIsTraced() {
        var files = MemoryFiles.of(Map.of(
                "compose.yaml", "include: [a.yaml, b.yaml]\nservices: {copy: {extends: db}}",
                "a.yaml", "services: {db: {image: app, user: '${FIRST:-a}'}}",
                "b.yaml", "services: {db: {user: '${SECOND:-b}'}}"));
        var loaded =
                ComposeLoader.load(List.of("compose.yaml"), Environment.of(Map.of()), files, ComposeDialect.PROJECT);
        for (String service : List.of("db", "copy")) {
            assertThat(loaded.inputs().of(service).values().stream()
                            .flatMap(List::stream)
                            .map(InputTrace.Use::name))
                    .contains("FIRST")
                    .doesNotContain("SECOND");
        }
    }

    @Test
    void aServiceExtendsAnIncludedOne() {
        assertThat(project("include: [two.yaml]\nservices: {copy: {extends: db}}")
                        .split("image=two", -1))
                .hasSize(3);
    }
}
