package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work that a small change of a project causes. Engine 20.10 ignores the choice of the image store. */
@Tag("cluster")
class ChangedImageTest {
    private static final Pattern BUILD = Pattern.compile("shop-web:latest@(\\p{XDigit}{12})");

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangeIsBuiltAndExportedOnceWhileAnotherJobMovesItsTag(boolean containerd) throws IOException {
        var config = Files.writeString(
                root.resolve("daemon.json"), "{\"features\":{\"containerd-snapshotter\":" + containerd + "}}");
        writeProject();
        try (var engine = TestEngine.start(new EngineOptions(false, List.of("--config-file", config.toString())));
                var node = Installation.founded(root, engine.host())) {
            deploy(node, engine, "one");
            var first = build(node);

            assertThat(deploy(node, engine, "two"))
                    .containsOnlyOnce("sent 1 of ")
                    .doesNotContain("COPY");
            assertThat(calls("(buildx )?build .*")).hasSize(1);
            assertThat(calls("image save .*")).hasSize(1);
            var second = build(node);
            assertThat(second).isNotEqualTo(first);
            assertThat(node.query("history", "--changes", "shop").output()).contains(first, second);

            deploy(node, engine, "two");
            assertThat(calls("image save .*")).isEmpty();
            assertThat(build(node)).isEqualTo(second);
            assertThat(new DockerTool(engine.socket(), root).good("image", "ls"))
                    .contains("shop-worker")
                    .doesNotContain("stackctl.invalid");
        }
    }

    private void writeProject() throws IOException {
        Files.writeString(
                Files.createDirectory(root.resolve("app")).resolve("Dockerfile"),
                "FROM " + TestImages.IDLE + "\nCOPY version /version\n");
        Files.writeString(root.resolve("compose.yml"), """
                services:
                  web: &app {build: app, stop_grace_period: 0s, deploy: {update_config: {monitor: 0.1s}}}
                  worker: *app
                """);
        var docker = Files.writeString(
                Files.createDirectory(root.resolve("programs")).resolve("docker"),
                """
                #!/bin/sh
                echo "$*" >> '%1$s'
                '%2$s' "$@" || exit
                case "$*" in "build "* | "buildx build "*) '%2$s' tag %3$s shop-web ;; esac
                """.formatted(root.resolve("calls"), Commands.path("docker", "docker.io"), TestImages.IDLE));
        Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
    }

    /** Checks that both services run the version, and returns the command's stderr. */
    private String deploy(Installation node, TestEngine engine, String version) throws IOException {
        Files.writeString(root.resolve("app/version"), version);
        Files.writeString(root.resolve("calls"), "");
        var variables = Map.of(
                "DOCKER_HOST", engine.host(),
                "PATH", root.resolve("programs") + ":" + System.getenv("PATH"),
                "XDG_CACHE_HOME", root.resolve("cache").toString());
        var deploy = node.runWith(
                variables,
                "deploy",
                "--project",
                "-c",
                root.resolve("compose.yml").toString(),
                "shop");
        assertThat(deploy.code()).as(deploy.all()).isZero();
        for (var service : List.of("shop_web", "shop_worker")) {
            assertThat(node.query("exec", service, "--", "cat", "/version").output())
                    .isEqualTo(version);
        }
        return deploy.errors();
    }

    private static String build(Installation node) {
        var status = node.query("status", "shop").output();
        return BUILD.matcher(status)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(status))
                .group(1);
    }

    private List<String> calls(String pattern) throws IOException {
        return Files.readAllLines(root.resolve("calls")).stream()
                .filter(call -> call.matches(pattern))
                .toList();
    }
}
