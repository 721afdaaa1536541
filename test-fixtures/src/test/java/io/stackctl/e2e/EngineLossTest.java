package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Container;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.agent.Exec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests restarts of the engine and of the whole host. */
@Tag("e2e")
class EngineLossTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String STACK = """
            services:
              web:
                image: %s
                secrets: [password]
                stop_grace_period: 1s
                deploy: {update_config: {monitor: 1s}}
            secrets:
              password: {external: true}
            """.formatted(TestImages.IDLE);

    private static TestEngine engine;

    @TempDir
    static Path root;

    private Installation host;
    private String file = "";

    @BeforeAll
    static void boot() {
        engine = TestEngine.start(EngineOptions.withLiveRestore());
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    @BeforeEach
    void init() throws IOException {
        host = Installation.founded(root, engine.host());
        var created = host.query("sesame".getBytes(StandardCharsets.US_ASCII), "secret", "create", "password", "-");
        assertThat(created.code()).as(created.all()).isZero();
        file = host.write("stack.yml", STACK).toString();
    }

    @AfterEach
    void leave() {
        host.close();
        engine.clear();
    }

    @Test
    void withoutAnEngineAStackWaitsAndReportsForWhat() {
        engine.kill();
        Await.until(
                "the manager knows that the engine is down",
                LIMIT,
                () -> host.query("node", "ls", "--format", "{{.EngineVersion}}")
                        .output()
                        .isBlank());
        assertThat(host.query("info").all()).contains("cannot reach the Docker Engine");

        var waiting = host.query("deploy", "--detach", "-c", file, "demo");
        assertThat(waiting.code()).as(waiting.all()).isZero();
        Await.until(
                "the task waits for the engine",
                LIMIT,
                () -> host.query("ps", "--no-trunc", "demo")
                        .output()
                        .contains("Docker Engine not responding on 1 node"));

        engine.boot();
        var converged = host.query("deploy", "-c", file, "demo");
        assertThat(converged.code()).as(converged.all()).isZero();
    }

    @Test
    void anEngineThatRestartsWithLiveRestoreChangesNothing() {
        deployed();
        var before = containers();

        engine.kill();
        engine.boot();

        var again = host.query("deploy", "-c", file, "demo");
        assertThat(again.code()).as(again.all()).isZero();
        assertThat(containers()).isEqualTo(before);
    }

    @Test
    void afterAPowerCutServicesComeUpOnNewTasksWithTheirSecrets() throws Exception {
        deployed();
        var before = containers();

        host.killDaemon();
        host.loseMemory();
        engine.crash();
        engine.boot();
        host.restartDaemon();

        Await.until(
                "another container runs",
                LIMIT,
                () -> containers().stream().anyMatch(container -> !before.contains(container)));
        host.awaitDaemon();
        var again = host.query("deploy", "-c", file, "demo");
        assertThat(again.code()).as(again.all()).isZero();
        assertThat(containers())
                .singleElement()
                .satisfies(container -> assertThat(Exec.run(engine.client(), container, "cat /run/secrets/password"))
                        .isEqualTo("sesame"));
    }

    private void deployed() {
        var deployed = host.query("deploy", "-c", file, "demo");
        assertThat(deployed.code()).as(deployed.all()).isZero();
    }

    /** The IDs of the running containers. */
    private static Set<String> containers() {
        return engine.client().listContainersCmd().exec().stream()
                .map(Container::getId)
                .collect(Collectors.toSet());
    }
}
