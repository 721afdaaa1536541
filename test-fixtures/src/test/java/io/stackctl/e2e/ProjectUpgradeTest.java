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
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project that an earlier release deployed keeps what its tasks have written, on a real engine. */
@Tag("cluster")
class ProjectUpgradeTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String IMAGE = "test/with-volume:1";
    private static final String ROWS = "echo $(cat /store/rows /image/rows)";
    private static final String EDITED_FILE = "echo $(cat /etc/editor.ini)";

    @TempDir
    private Path root;

    @Test
    void anonymousVolumesAndWritesToBoundPathsSurviveTheUpgrade() throws Exception {
        var previous = FormerBuild.of(FormerBuild.PREVIOUS);
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var node = Installation.ofBuild(previous, root, engine.host(), true)) {
            var docker = Commands.path("docker", "docker.io") + " -H " + engine.host();
            good(node.shell(docker + " commit --change 'VOLUME /image' $(" + docker + " create " + TestImages.BOX
                    + " true) " + IMAGE));
            good(node.shell(previous.resolve("bin/stackctl") + " deploy --project -c " + project(1) + " demo"));
            for (var service : List.of("db", "crashing")) {
                exec(node, service, "echo a > /store/rows; echo b > /image/rows");
            }
            exec(node, "app", "echo c > /etc/app/attachment");
            exec(node, "editor", "echo d >> /etc/editor.ini");
            // The new CLI changes nothing.
            assertThat(good(node.query("deploy", "--project", "-c", project(1), "demo")))
                    .doesNotContain("Updating");

            node.upgrade();
            Await.until(
                    "the node has reconnected",
                    LIMIT,
                    () -> node.query("exec", "demo_crashing", "hostname").code() == 0);
            exec(node, "crashing", "touch /crashed");
            good(node.shell("%1$s kill $(%1$s ps -q --filter name=demo_crashing)".formatted(docker)));
            Await.until(
                    "the task is replaced",
                    LIMIT,
                    () -> node.query("exec", "demo_crashing", "--", "test", "!", "-e", "/crashed")
                                    .code()
                            == 0);
            assertThat(exec(node, "crashing", ROWS)).isEqualTo("a b");

            for (int release = 2; release <= 3; release++) {
                assertThat(good(node.query("deploy", "--project", "-c", project(release), "demo")))
                        .doesNotContain("can no longer reach");
                assertThat(exec(node, "db", ROWS)).isEqualTo("a b");
                assertThat(exec(node, "crashing", ROWS)).isEqualTo("a b");
                assertThat(exec(node, "app", "echo $(cat /etc/app/attachment /etc/app/app.conf)"))
                        .isEqualTo("c " + release);
                assertThat(exec(node, "editor", EDITED_FILE)).isEqualTo("sent d");
            }

            good(node.query("rollback", "--to", "1", "demo"));
            assertThat(exec(node, "app", "cat /etc/app/attachment")).isEqualTo("c");
            assertThat(exec(node, "db", ROWS)).isEqualTo("a b");

            assertThat(exec(node, "editor", EDITED_FILE)).isEqualTo("sent d");
            good(node.query("deploy", "--project", "-c", project(3), "demo"));
            assertThat(exec(node, "editor", EDITED_FILE)).isEqualTo("sent d");
        }
    }

    private String project(int release) throws IOException {
        var settings = Files.createDirectories(root.resolve("project/settings"));
        Files.writeString(settings.resolve("app.conf"), release + "\n");
        Files.writeString(settings.resolveSibling("editor.ini"), "sent\n");
        return Files.writeString(settings.resolveSibling("compose.yaml"), """
                        x-service: &service
                          image: %s
                          command: [sleep, "100000"]
                          environment: {RELEASE: "%d"}
                          stop_signal: SIGKILL
                          x-drain: 0s
                          volumes: [/store]
                          deploy:
                            restart_policy: {condition: any, delay: 100ms}
                            update_config: {monitor: 100ms}
                            rollback_config: {monitor: 100ms}
                        services:
                          db: *service
                          crashing: *service
                          app: {<<: *service, image: %s, volumes: ["./settings:/etc/app"]}
                          editor: {<<: *service, image: %3$s, volumes: ["./editor.ini:/etc/editor.ini"]}
                        """.formatted(IMAGE, release, TestImages.BOX))
                .toString();
    }

    private static String exec(Installation node, String service, String script) {
        var ended = node.query("exec", "demo_" + service, "--", "sh", "-c", script);
        good(ended);
        return ended.output().strip();
    }

    private static String good(Installation.Ended ended) {
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended.all();
    }
}
