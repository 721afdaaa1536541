package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests canaries, aborts, pre-deploy commands and stopped stacks on a real engine. */
@Tag("e2e")
class RolloutsTest {
    private static TestEngine engine;
    private static Installation host;

    @TempDir
    static Path root;

    @BeforeAll
    static void start() throws IOException {
        engine = TestEngine.start(EngineOptions.withLiveRestore());
        host = Installation.founded(root, engine.host());
    }

    @AfterAll
    static void stop() {
        host.close();
        engine.close();
    }

    @BeforeEach
    void deploy() throws IOException {
        var deployed = deploy("1", "true");
        assertThat(deployed.code()).as(deployed.all()).isZero();
    }

    /** A different {@code release} replaces the tasks. {@code migration} is the pre-deploy command. */
    private static Installation.Ended deploy(String release, String migration, String... options) throws IOException {
        var file = host.write("stack.yml", """
                services:
                  web:
                    image: %s
                    command: ["sleep", "100000"]
                    stop_grace_period: 1s
                    environment: {RELEASE: "%s"}
                    x-pre-deploy: ["sh", "-c", "%s"]
                    deploy: {replicas: 3, update_config: {monitor: 1s}}
                """.formatted(TestImages.BOX, release, migration));
        var words = new ArrayList<>(List.of("deploy", "-c", file.toString()));
        words.addAll(List.of(options));
        words.add("demo");
        return host.query(words.toArray(String[]::new));
    }

    private static long running(String release) {
        long count = 0;
        for (int slot = 1; slot <= 3; slot++) {
            var output = host.query("exec", "demo_web." + slot, "sh", "-c", "echo $RELEASE");
            count += output.output().strip().equals(release) ? 1 : 0;
        }
        return count;
    }

    @Test
    void aMigrationThatFailsLeavesTheOldReleaseAndShowsItsOutput() throws IOException {
        var failed = deploy("2", "echo no such column; exit 4");
        assertThat(failed.code()).as(failed.all()).isEqualTo(3);
        assertThat(failed.errors())
                .contains("no such column", "failed and was rolled back", "exited with code 4", "web 3 of 3, on ");
        assertThat(running("1")).isEqualTo(3);
        assertThat(host.query("logs", "demo_web-pre-deploy").output()).contains("no such column");
    }

    @Test
    void aCanaryIsHeldAndThenPromotedOrAborted() throws IOException {
        var held = deploy("2", "true", "--canary", "1");
        assertThat(held.code()).as(held.all()).isZero();
        assertThat(held.errors()).contains("1 of 3 tasks have the new version");
        assertThat(running("2")).isEqualTo(1);
        assertThat(host.query("history", "demo").output()).contains("canary");

        var aborted = host.query("abort", "demo");
        assertThat(aborted.code()).as(aborted.all()).isZero();
        assertThat(running("1")).isEqualTo(3);

        deploy("3", "true", "--canary", "1");
        var promoted = host.query("promote", "demo");
        assertThat(promoted.code()).as(promoted.all()).isZero();
        assertThat(running("3")).isEqualTo(3);
    }

    @Test
    void aStackIsStoppedAndComesBackWithAsManyTasks() {
        var stopped = host.query("stop", "demo");
        assertThat(stopped.code()).as(stopped.all()).isZero();
        assertThat(host.query("services", "demo").output()).contains("0/0 (stopped)");

        var started = host.query("start", "demo");
        assertThat(started.code()).as(started.all()).isZero();
        assertThat(running("1")).isEqualTo(3);
    }
}
