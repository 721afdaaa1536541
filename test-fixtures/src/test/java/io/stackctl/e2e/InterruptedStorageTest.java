package io.stackctl.e2e;

import static io.stackctl.e2e.AnonymousVolumeTest.image;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.node.agent.volume.Aside;
import io.stackctl.node.agent.volume.VolumeDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The daemon is killed before every step with which it swaps, moves or deletes the directory of an anonymous volume. */
@Tag("cluster")
class InterruptedStorageTest {
    private static final Duration LIMIT = Duration.ofMinutes(8);

    @TempDir
    private Path root = Path.of("");

    @Test
    void noStepLosesOrMixesFiles() throws Exception {
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var node = Installation.founded(root, engine.host());
                var killer = new StepKiller(
                        node,
                        Map.of(
                                Aside.class.getName(), Set.of("create", "swap", "moveTo", "delete"),
                                VolumeDirectory.class.getName(), Set.of("moveTo")))) {
            image(engine, "first", "/modules");
            release(node, "replaced", "true", "order: stop-first", "");
            image(engine, "second", "/modules");
            release(node, "replaced", ":", "order: stop-first", "");
            assertThat(files(node, "replaced")).isEqualTo("second");
            assertThat(killer.takeKills())
                    .anyMatch(line -> line.startsWith("swap"))
                    .anyMatch(line -> line.startsWith("delete"));

            // The old task first writes as it stops, after its successor has started.
            release(node, "overlapped", "echo saved > /modules/rows", "order: start-first", "");
            release(node, "overlapped", "true", "order: start-first", "");
            String left = Await.value(
                    "the files have a volume",
                    LIMIT,
                    () -> node.query("volume", "ls", "--quiet")
                            .output()
                            .lines()
                            .filter(name -> name.contains("-left-"))
                            .findFirst());
            Await.until(
                    "the status names the volume",
                    LIMIT,
                    () -> node.query("status", "overlapped").all().contains(left));
            assertThat(node.query("volume", "export", "--node", hostname(node), left)
                            .output())
                    .contains("saved");
            assertThat(files(node, "overlapped")).isEqualTo("second");
            assertThat(killer.takeKills()).anyMatch(line -> line.startsWith("moveTo"));

            // The engine names the volumes of a disposable service, as it did for all services in early releases.
            release(node, "named", "echo saved > /modules/rows", "order: stop-first", "io.stackctl.disposable: 'true'");
            release(node, "named", "true", "order: stop-first", "");
            assertThat(files(node, "named")).isEqualTo("second saved");
            assertThat(killer.takeKills()).anyMatch(line -> line.startsWith("moveTo"));
        }
    }

    private static String hostname(Installation node) {
        return node.query("node", "ls", "--format", "{{.Hostname}}").output().strip();
    }

    private static String files(Installation node, String stack) {
        return Await.value(
                        "the task responds",
                        LIMIT,
                        () -> Optional.of(node.query("exec", stack + "_db", "--", "sh", "-c", "echo $(cat /modules/*)"))
                                .filter(ended -> ended.code() == 0))
                .output()
                .strip();
    }

    private static void release(Installation node, String stack, String atExit, String order, String label)
            throws IOException {
        Path file = node.write("compose.yaml", """
                services:
                  db:
                    image: %s
                    command: [sh, -c, "trap '%s; exit' TERM; sleep 9999 & wait"]
                    x-drain: 0s
                    deploy: {update_config: {monitor: 100ms, %s}, labels: {%s}}
                """.formatted(AnonymousVolumeTest.IMAGE, atExit, order, label));
        Await.until(
                "the deploy is accepted",
                LIMIT,
                () -> node.listens()
                        && node.query("deploy", "--detach", "-c", file.toString(), stack)
                                        .code()
                                == 0);
        Await.until(
                "the release has ended",
                LIMIT,
                () -> node.listens() && node.query("status", stack).output().startsWith(stack + ": converged"));
    }
}
