package io.stackctl.e2e;

import static io.stackctl.e2e.AnonymousVolumeTest.good;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A release whose web server crashes, while its worker runs the new image on the same volume. */
@Tag("e2e")
class FailedWriterTest {
    @TempDir
    private Path root = Path.of("");

    @Test
    void theOldImageReturnsUnlessTheNewOneHasWrittenToDataThatTwoVersionsMustNotShare() throws Exception {
        try (var engine = TestEngine.start();
                var node = Installation.founded(root, engine.host())) {
            good(node, "deploy", "-c", file(node, TestImages.IDLE, "true", false), "demo");
            good(node, "exec", "demo_worker", "--", "sh", "-c", "echo 1 > /data/schema");

            var unwritten = node.query("deploy", "-c", file(node, TestImages.IDLE_2, "true", false), "demo");
            assertThat(unwritten.code()).as(unwritten.all()).isEqualTo(3);
            assertThat(images(node)).containsOnly(TestImages.IDLE);

            var concurrent =
                    node.query("deploy", "-c", file(node, TestImages.IDLE_2, "touch /data/upload", true), "demo");
            assertThat(concurrent.code()).as(concurrent.all()).isEqualTo(3);
            assertThat(images(node)).containsOnly(TestImages.IDLE);

            var savedAtExit =
                    node.query("deploy", "-c", file(node, TestImages.IDLE_2, "echo 2 > /data/schema", false), "demo");
            assertThat(savedAtExit.code()).as(savedAtExit.all()).isEqualTo(4);
            assertThat(savedAtExit.all())
                    .contains("may have upgraded the files in volume demo_data", "x-concurrent: true");
            assertThat(images(node)).containsOnly(TestImages.IDLE_2);
            Await.until(
                    "the worker runs again",
                    Duration.ofSeconds(60),
                    () -> node.query("exec", "demo_worker", "cat", "/data/schema")
                            .output()
                            .equals("2\n"));
        }
    }

    private static List<String> images(Installation node) {
        return node.query("services", "--format", "{{.Image}}", "demo")
                .output()
                .lines()
                .toList();
    }

    /** The second image of the web server waits until that of the worker runs, and then crashes. */
    private static String file(Installation node, String image, String atExit, boolean concurrent) throws IOException {
        return node.write("compose.yaml", """
                        x-app: &app
                          image: %s
                          x-drain: 0s
                          volumes: ["data:/data", "signals:/signals"]
                          deploy:
                            restart_policy: {delay: 1s}
                            update_config: {monitor: %s}
                            rollback_config: {monitor: 100ms}
                        services:
                          web:
                            <<: *app
                            command: [sh, -c, '[ "$$VERSION" = 2 ] || exec idle; until rm /signals/started; do sleep 0.1; done; exit 1']
                          worker:
                            <<: *app
                            command: [sh, -c, '[ "$$VERSION" = 2 ] || exec idle; trap "%s; exit" TERM; touch /signals/started; sleep 9999 & wait']
                        volumes:
                          data: {x-concurrent: %s}
                          signals: {x-concurrent: true}
                        """.formatted(
                                image, image.equals(TestImages.IDLE) ? "100ms" : "30s", atExit, concurrent))
                .toString();
    }
}
