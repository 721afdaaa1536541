package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectVariablesTest {
    @Test
    void aProjectReadsComposeEnvFilesAndItsProfileOptionReplacesTheVariable(@TempDir Path project) throws IOException {
        var file = Files.writeString(
                        project.resolve("compose.yml"),
                        "services: {web: {image: 'app:${TAG}', profiles: [a]}, debug: {image: 'debug:1', profiles: [b]}}")
                .toString();
        Files.writeString(project.resolve(".env"), "TAG=default");
        var chosen = Files.writeString(project.resolve("chosen.env"), "TAG=chosen");
        var variables = Map.of("COMPOSE_ENV_FILES", chosen.toString(), "COMPOSE_PROFILES", "b");

        var asProject =
                CommandRun.withoutDaemonIn(variables, "stack", "config", "--project", "--profile", "a", "-c", file);
        assertThat(asProject.out()).as(asProject.err()).contains("app:chosen").doesNotContain("debug:1");
        assertThat(CommandRun.withoutDaemonIn(variables, "stack", "config", "--profile", "a", "-c", file)
                        .out())
                .contains("app:default", "debug:1");
    }

    @Test
    void aSecretOfAnIncludedFileComesFromThatFilesVariables(@TempDir Path project) throws IOException {
        var part = Files.createDirectory(project.resolve("part"));
        Files.writeString(part.resolve(".env"), "TOKEN=hunter2");
        Files.writeString(
                part.resolve("compose.yml"),
                "services: {web: {image: 'app:1', pull_policy: always, secrets: [token]}}\nsecrets: {token: {environment: TOKEN}}");
        var file = Files.writeString(project.resolve("compose.yml"), "name: demo\ninclude: [part/compose.yml]");

        try (var cluster = new FakeCluster()) {
            var deploy = CommandRun.inProject(cluster, file, "", "deploy", "-d", "--project");

            assertThat(deploy.code()).as(deploy.err()).isZero();
            assertThat(cluster.deploys
                            .getLast()
                            .getSecretContents(0)
                            .getContent()
                            .toStringUtf8())
                    .isEqualTo("hunter2");
            assertThat(CommandRun.inProject(cluster, file, "", "config", "--project")
                            .out())
                    .contains("TOKEN")
                    .doesNotContain("hunter2");
        }
    }
}
