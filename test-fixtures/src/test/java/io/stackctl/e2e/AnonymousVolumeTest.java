package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service with one anonymous volume in its file and one in its image, on a real engine. */
@Tag("e2e")
class AnonymousVolumeTest {
    static final String IMAGE = "test/with-volume:1";

    @TempDir
    private Path root = Path.of("");

    @Test
    void aRunningServiceBecomesAProjectAndKeepsItsDataUntilItIsRenewed() throws Exception {
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var node = Installation.founded(root, engine.host())) {
            docker(engine, "create", "--name", "build", TestImages.BOX, "true");
            docker(engine, "commit", "--change", "VOLUME /var/lib/.db/", "build", IMAGE);
            docker(engine, "rm", "build");

            good(node, "deploy", "-c", file(node, 1, "serve"), "demo");
            shell(node, "echo 1 > /var/lib/.db/rows");
            assertThat(good(node, "diff", "-c", file(node, 2, "serve"), "demo")).doesNotContain("stackctl cp");
            shell(node, "echo a > /store/rows");

            // The first deploy as a project fails, and rolls back to the spec of the plain stack.
            var failed =
                    node.query("deploy", "--project", "--on-failure", "rollback", "-c", file(node, 2, "fail"), "demo");
            assertThat(failed.code()).as(failed.all()).isEqualTo(3);
            assertThat(rows(node)).isEqualTo("1 a");
            shell(node, "echo 2 >> /var/lib/.db/rows");
            good(node, "deploy", "--project", "-c", file(node, 3, "serve"), "demo");
            assertThat(good(node, "volume", "ls", "--format", "{{.Name}} {{.Status}}")
                            .lines())
                    .containsExactly("demo_db.1.store current", "demo_db.1.var.lib.--2edb current");

            node.killDaemon();
            engine.crash();
            engine.boot();
            node.restartDaemon();
            node.awaitDaemon();
            Await.until(
                    "the task is replaced",
                    Duration.ofSeconds(60),
                    () -> node.query("exec", "demo_db", "true").code() == 0);
            assertThat(rows(node)).isEqualTo("1 2 a");
            assertThat(good(node, "run", "demo_db", "find", "/store", "/var/lib/.db"))
                    .doesNotContain("rows");

            assertThat(good(node, "deploy", "--project", "-V", "-c", file(node, 3, "serve"), "demo"))
                    .contains("demo_db.1.store", "demo_db.1.var.lib.--2edb");
            assertThat(rows(node)).isEmpty();
            shell(node, "echo 3 > /var/lib/.db/rows");
            good(node, "stop", "demo_db");
            good(node, "start", "demo_db");
            assertThat(rows(node)).isEqualTo("3");
            good(node, "rollback", "demo");
            assertThat(rows(node)).isEqualTo("1 2 a");

            good(node, "rm", "--volumes", "--yes", "demo");
            assertThat(good(node, "volume", "ls", "--quiet")).isEmpty();
        }
    }

    @Test
    void aPlainStackKeepsWhatTasksWroteAndMixesNoFiles() throws Exception {
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var node = Installation.founded(root, engine.host())) {
            String volumes = "/var/lib/.db/ /modules /var/log/app /run/app";
            image(engine, "first", volumes);

            // With unwritten volumes, the new task starts beside the old one, and gets the new image's files.
            good(node, "deploy", "-c", startingFirst(node, 1), "demo");
            shell(node, "echo pid > /run/app/pid; echo line > /var/log/app/log");
            image(engine, "second", volumes);
            good(node, "deploy", "-c", startingFirst(node, 2), "demo");
            assertThat(shell(node, "echo $(cat /modules/lib /var/log/app/log; ls /run/app)")
                            .strip())
                    .isEqualTo("second line");

            shell(node, "echo 1 > /var/lib/.db/rows; echo a > /store/rows; echo task > /modules/own");
            image(engine, "second", volumes);
            good(node, "deploy", "-c", startingFirst(node, 3), "demo");
            assertThat(rows(node)).isEqualTo("1 a");
            assertThat(shell(node, "cat /modules/own").strip()).isEqualTo("task");

            String container = shell(node, "hostname");
            image(engine, "third", volumes);
            var mixing = node.query("deploy", "-c", startingFirst(node, 4), "demo");
            assertThat(mixing.code()).as(mixing.all()).isEqualTo(3);
            assertThat(mixing.all()).contains("anonymous volume at /modules", "nocopy: true", "--renew-anon-volumes");
            image(engine, "second", "/var/lib /modules");
            var moved = node.query("deploy", "-c", startingFirst(node, 4), "demo");
            assertThat(moved.code()).as(moved.all()).isEqualTo(3);
            assertThat(moved.all()).contains("VOLUME has moved from /var/lib/.db", "--renew-anon-volumes");
            assertThat(shell(node, "hostname")).isEqualTo(container);

            image(engine, "third", volumes);
            String keeping = startingFirst(node, 4);
            Files.writeString(
                    Path.of(keeping),
                    Files.readString(Path.of(keeping))
                            .replace("[/store]", "[/store, {type: volume, target: /modules, volume: {nocopy: true}}]"));
            good(node, "deploy", "-c", keeping, "demo");
            assertThat(shell(node, "echo $(cat /modules/lib /modules/own)").strip())
                    .isEqualTo("second task");

            good(node, "stop", "demo_db");
            good(node, "start", "demo_db");
            assertThat(rows(node)).isEqualTo("1 a");

            node.killDaemon();
            engine.crash();
            engine.boot();
            node.restartDaemon();
            node.awaitDaemon();
            Await.until(
                    "the task is replaced",
                    Duration.ofSeconds(60),
                    () -> node.query("exec", "demo_db", "true").code() == 0);
            assertThat(rows(node)).isEqualTo("1 a");

            good(node, "rm", "demo");
            good(node, "deploy", "-c", keeping, "demo");
            assertThat(rows(node)).isEqualTo("1 a");

            image(engine, "fourth", "/var/lib /modules");
            good(node, "deploy", "-V", "-c", startingFirst(node, 4), "demo");
            assertThat(rows(node)).isEmpty();
            assertThat(shell(node, "cat /modules/lib /proc/mounts"))
                    .startsWith("fourth")
                    .doesNotContain("/var/lib/.db");
            image(engine, "third", volumes);
            good(node, "rollback", "demo");
            assertThat(rows(node)).isEqualTo("1 a");

            good(node, "rm", "--volumes", "--yes", "demo");
            assertThat(good(node, "volume", "ls", "--quiet")).isEmpty();
        }
    }

    /** Gives {@link #IMAGE} a new ID, the text in {@code /modules/lib}, and these volumes. */
    static void image(TestEngine engine, String text, String volumes) {
        docker(
                engine,
                "run",
                "--name",
                "build",
                "--network",
                "none",
                TestImages.BOX,
                "sh",
                "-c",
                "mkdir /modules && echo " + text + " > /modules/lib");
        docker(engine, "commit", "--change", "VOLUME " + volumes, "build", IMAGE);
        docker(engine, "rm", "build");
    }

    private static String startingFirst(Installation node, int release) throws IOException {
        Path file = Path.of(file(node, release, "serve"));
        return Files.writeString(
                        file, Files.readString(file).replace("{monitor: 1s}", "{monitor: 1s, order: start-first}"))
                .toString();
    }

    private static String file(Installation node, int release, String behavior) throws IOException {
        return node.write("compose.yaml", """
                        services:
                          db:
                            image: %s
                            command: [sh, -c, "[ %s = serve ] && exec sleep 100000"]
                            environment: {RELEASE: "%d"}
                            stop_signal: SIGKILL
                            x-drain: 0s
                            volumes: [/store]
                            deploy:
                              restart_policy: {condition: any, delay: 100ms}
                              update_config: {monitor: 1s}
                              rollback_config: {monitor: 100ms}
                        """.formatted(IMAGE, behavior, release))
                .toString();
    }

    private static String rows(Installation node) {
        return shell(node, "echo $(cat /var/lib/.db/rows /store/rows 2>/dev/null)")
                .strip();
    }

    private static String shell(Installation node, String script) {
        return good(node, "exec", "demo_db", "--", "sh", "-c", script);
    }

    static String good(Installation node, String... arguments) {
        var ended = node.query(arguments);
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended.output() + ended.errors();
    }

    private static void docker(TestEngine engine, String... arguments) {
        Commands.require(Stream.concat(
                        Stream.of(Commands.path("docker", "docker.io"), "-H", engine.host()), Stream.of(arguments))
                .toList());
    }
}
