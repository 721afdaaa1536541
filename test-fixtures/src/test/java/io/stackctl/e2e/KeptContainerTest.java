package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project's service and its sidecar count their starts in a file outside any volume, on a real engine. */
@Tag("e2e")
class KeptContainerTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    private static final String FILE = """
            x-counter: &counter
              image: %s
              command:
                - sh
                - -c
                - >-
                  rm -f /crash; echo >> /starts; echo "start $$(wc -l < /starts)";
                  trap "exit 0" TERM; until [ -e /crash ]; do sleep 0.1; done; exit 7
              x-drain: 0s
              deploy:
                restart_policy: {condition: any, delay: 100ms}
                update_config: {monitor: 100ms, order: start-first}
            services:
              app:
                <<: *counter
                secrets: [token]
                networks: [default, back]
              side:
                <<: *counter
                network_mode: service:app
            networks:
              back: {}
            secrets:
              token: {file: ./token}
            """.formatted(TestImages.BOX);

    @TempDir
    private Path root = Path.of("");

    @Test
    void filesSurviveUntilTheContainersAreRecreated() throws Exception {
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var node = Installation.founded(root, engine.host())) {
            node.write("token", "secret");
            String file = node.write("compose.yaml", FILE).toString();
            good(node, "up", "--project", "-c", file, "demo");

            good(node, "restart", "demo_app");
            awaitStarts(node, 2);

            var _ = node.query("exec", "demo_app", "touch", "/crash");
            awaitStarts(node, 3);
            assertThat(good(node, "logs", "--raw", "demo_app").lines())
                    .containsExactly("start 1", "start 2", "start 3");
            String crashed = good(node, "service", "ps", "--no-trunc", "--format", "{{.ID}} {{.Error}}", "demo_app")
                    .lines()
                    .filter(line -> line.contains("(7)"))
                    .findFirst()
                    .orElseThrow()
                    .split(" ", -1)[0];
            assertThat(good(node, "logs", "--raw", "--tail", "1", crashed).lines())
                    .containsExactly("start 2");

            good(node, "stop", "demo");
            good(node, "start", "demo");
            good(node, "up", "--project", "-c", file, "demo");
            awaitStarts(node, 4);

            node.killDaemon();
            engine.crash();
            node.loseMemory();
            engine.boot();
            node.restartDaemon();
            node.awaitDaemon();
            awaitStarts(node, 5);
            assertThat(good(node, "exec", "demo_app", "cat", "/run/secrets/token"))
                    .isEqualTo("secret");
            assertThat(good(node, "exec", "demo_app", "--", "ping", "-c1", "-W5", "tasks.app"))
                    .contains("1 packets received");

            good(node, "up", "--project", "--force-recreate", "-c", file, "demo");
            awaitStarts(node, 1);

            good(node, "rm", "demo");
            Await.until(
                    "no container is left",
                    LIMIT,
                    () -> engine.client()
                            .listContainersCmd()
                            .withShowAll(true)
                            .exec()
                            .isEmpty());
        }
    }

    private static void awaitStarts(Installation node, int count) {
        for (String service : List.of("demo_app", "demo_side")) {
            Await.until(
                    service + " has counted " + count + " starts",
                    LIMIT,
                    () -> node.query("exec", service, "cat", "/starts").output().equals("\n".repeat(count)));
        }
    }

    private static String good(Installation node, String... arguments) {
        var ended = node.query(arguments);
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended.output();
    }
}
