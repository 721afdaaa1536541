package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Files that extend, include, reset and override others. */
class CompositionTest {
    @Test
    void aServiceExtendsOneOfItsFile() {
        assertThat(config(Map.of("compose.yaml", """
                services:
                  base:
                    image: app:1
                    environment: {A: "1", B: "2"}
                    ports: ["80:80", "443:443"]
                    command: [serve, serve]
                    healthcheck: {test: [CMD, a], interval: 5s}
                  web:
                    extends: base
                    environment: {B: "3"}
                    ports: ["80:80", "9000:9000"]
                    healthcheck: {test: [CMD, b]}
                """))).contains("""
                          web:
                            command:
                              - serve
                              - serve
                            environment:
                              A: "1"
                              B: "3"
                            healthcheck:
                              interval: 5s
                              test:
                                - CMD
                                - b
                            image: app:1
                            ports:
                              - mode: ingress
                                protocol: tcp
                                published: 80
                                target: 80
                              - mode: ingress
                                protocol: tcp
                                published: 443
                                target: 443
                              - mode: ingress
                                protocol: tcp
                                published: 9000
                                target: 9000
                        """.indent(0));
    }

    @Test
    void aServiceOfAnotherFileBringsThePathsOfThatFile() {
        String config = config(Map.of(
                "compose.yaml", "services:\n  web:\n    extends: {file: common/base.yaml, service: app}\n",
                "common/base.yaml", """
                        services:
                          app:
                            extends: root
                            volumes: ["./data:/data"]
                          root:
                            image: app:1
                        """));

        assertThat(config).contains("image: app:1", "/common/data\n").doesNotContain("root:");
    }

    @Test
    void aCycleOfServicesIsReported() {
        assertThat(errors(Map.of("compose.yaml", """
                services:
                  one: {image: a, extends: two}
                  two: {extends: one}
                """))).contains(Code.CIRCULAR_REFERENCE);
    }

    @Test
    void aServiceThatIsNotThereIsReportedWithTheNameThatWasMeant() {
        ComposeLoader.MergedFiles loaded = load(Map.of("compose.yaml", """
                services:
                  base: {image: a}
                  web: {image: b, extends: {service: bsae}}
                """));

        Diagnostic error = loaded.diagnostics().errors().getFirst();
        assertThat(error.code()).isEqualTo(Code.UNDEFINED_REFERENCE);
        assertThat(error.label()).hasValue("did you mean `base`?");
        assertThat(error.span().orElseThrow()).hasToString("compose.yaml:3:38");
    }

    @Test
    void anIncludedFileHasItsOwnDirectoryAndVariables() {
        String config = config(Map.of(
                "compose.yaml", "include: [db/compose.yaml]\nservices: {web: {image: nginx, networks: [back]}}\n",
                "db/compose.yaml", """
                        services:
                          db:
                            image: "postgres:${TAG}"
                            volumes: ["./data:/data"]
                        networks: {back: {}}
                        """,
                "db/.env", "TAG=17\n"));

        assertThat(config).contains("image: postgres:17", "/db/data\n", "web:", "back: {}");
    }

    @Test
    void aFileAddsSettingsToWhatItIncludes() {
        assertThat(config(Map.of(
                        "compose.yaml", "include: [{path: other.yaml}]\nservices: {db: {image: b}}\n",
                        "other.yaml", "services: {db: {image: a, user: kept}}\n")))
                .contains("image: b", "user: kept");
    }

    @Test
    void aCycleOfFilesIsReported() {
        assertThat(errors(Map.of(
                        "compose.yaml", "include: [other.yaml]\nservices: {web: {image: b}}\n",
                        "other.yaml", "include: [compose.yaml]\n")))
                .containsExactly(Code.CIRCULAR_REFERENCE);
    }

    @Test
    void tagsTakeEarlierValuesAwayOrReplaceThem() {
        Map<String, String> files = Map.of(
                "compose.yaml", """
                        services:
                          web:
                            image: app:1
                            ports: ["80:80"]
                            dns: [1.1.1.1]
                            cap_add: [BPF]
                            environment: {A: "1", B: "2"}
                        """,
                "over.yaml", """
                        services:
                          web:
                            ports: !reset []
                            dns: !override [8.8.8.8]
                            cap_add: [KILL]
                            environment:
                              A: !reset null
                        """);
        ComposeLoader.MergedFiles ours = ComposeLoader.loadForDisplay(
                List.of("compose.yaml", "over.yaml"),
                Environment.of(Map.of()),
                MemoryFiles.of(files),
                true,
                ComposeDialect.STACKCTL);
        ComposeLoader.MergedFiles peers = ComposeLoader.loadForDisplay(
                List.of("compose.yaml", "over.yaml"),
                Environment.of(Map.of()),
                MemoryFiles.of(files),
                true,
                ComposeDialect.DOCKER_STACK);

        assertThat(ConfigPrinter.print(ours.tree().orElseThrow())).isEqualTo("""
                version: "3.13"
                services:
                  web:
                    cap_add:
                      - BPF
                      - KILL
                    dns:
                      - 8.8.8.8
                    environment:
                      B: "2"
                    image: app:1
                """);
        assertThat(ConfigPrinter.print(peers.tree().orElseThrow())).contains("published: 80", "1.1.1.1");
    }

    @Test
    void anOverridingScalarHasTheTypeThatItsKeyRequires() {
        assertThat(config(Map.of("compose.yaml", """
                services:
                  web:
                    image: app:1
                    read_only: !override true
                    environment: {VERSION: !override 1.10}
                    deploy: {replicas: !override 3, update_config: {max_failure_ratio: !override 0.5}}
                """)))
                .contains("read_only: true", "replicas: 3", "max_failure_ratio: 0.5", "VERSION: \"1.10\"");
    }

    private static String config(Map<String, String> files) {
        ComposeLoader.MergedFiles loaded = load(files);
        return ConfigPrinter.print(loaded.tree().orElseThrow(() -> new AssertionError(loaded.diagnostics())));
    }

    private static List<Code> errors(Map<String, String> files) {
        return load(files).diagnostics().errors().stream().map(Diagnostic::code).toList();
    }

    private static ComposeLoader.MergedFiles load(Map<String, String> files) {
        return ComposeLoader.loadForDisplay(
                List.of("compose.yaml"),
                Environment.of(Map.of()),
                MemoryFiles.of(files),
                true,
                ComposeDialect.STACKCTL);
    }
}
