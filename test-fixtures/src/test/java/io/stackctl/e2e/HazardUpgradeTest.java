package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gate during and after an upgrade from the previous release, with both CLIs and a real engine. */
@Tag("cluster")
class HazardUpgradeTest {
    private static final String TOKEN = "detach:shop_data";
    private static final String TASKS = "ps --filter desired-state=running -q shop";

    @TempDir
    private Path root;

    @Test
    void dataIsGuardedInEveryCombinationAndAnUnchangedDeployMeetsNothing() throws Exception {
        var previous = FormerBuild.of(FormerBuild.PREVIOUS);
        String oldCli = previous.resolve("bin/stackctl") + " ";
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var node = Installation.ofBuild(previous, root, engine.host(), true)) {
            expect(0, node.shell(oldCli + deploy("data", "") + " --accept overlap:shop_web"));
            expect(0, node.query("exec", "shop_db", "--", "sh", "-c", "echo a >/data/rows; echo b >/store/rows"));
            String tasks = expect(0, run(node, TASKS));

            assertThat(expect(8, run(node, deploy("other", "")))).contains("--accept " + TOKEN);
            assertThat(expect(0, run(node, deploy("data", "")))).doesNotContain("Updating");

            node.upgrade();
            Await.until(
                    "the node has reconnected",
                    Duration.ofMinutes(1),
                    () -> run(node, "exec shop_db hostname").code() == 0);
            assertThat(expect(0, run(node, deploy("data", "")))).doesNotContain("Updating");
            expect(0, node.shell(oldCli + deploy("data", "")));
            assertThat(expect(8, run(node, deploy("other", "")))).contains("--accept " + TOKEN);
            assertThat(expect(8, node.shell(oldCli + deploy("other", "")))).contains("--accept " + TOKEN);
            assertThat(expect(0, run(node, TASKS))).isEqualTo(tasks);

            expect(0, node.shell(oldCli + deploy("other", "io.stackctl.accept: '" + TOKEN + "'")));
            assertThat(expect(0, run(node, "history shop"))).contains(TOKEN);
            expect(0, node.shell(oldCli + "history shop"));
            expect(0, node.shell(oldCli + "rollback shop"));
            assertThat(run(node, "exec shop_db cat /data/rows /store/rows").output())
                    .isEqualTo("a\nb\n");
        }
    }

    private String deploy(String volume, String labels) throws IOException {
        Path file = Files.writeString(root.resolve("shop.yml"), """
                services:
                  db:
                    image: %1$s
                    command: [sleep, "100000"]
                    stop_signal: SIGKILL
                    x-drain: 0s
                    volumes: ["%2$s:/data", /store]
                    deploy:
                      labels: {%3$s}
                      update_config: {monitor: 100ms, order: stop-first}
                      rollback_config: {monitor: 100ms}
                  web:
                    image: %1$s
                    command: [sleep, "100000"]
                    stop_signal: SIGKILL
                    volumes: ["uploads:/uploads"]
                    deploy:
                      update_config: {monitor: 100ms, order: start-first}
                volumes: {%2$s: {}, uploads: {}}
                """.formatted(TestImages.BOX, volume, labels));
        return "deploy --resolve-image never --timeout 2m -c " + file + " shop";
    }

    private static Installation.Ended run(Installation node, String command) {
        return node.query(command.split(" ", -1));
    }

    private static String expect(int code, Installation.Ended ended) {
        assertThat(ended.code()).as(ended.all()).isEqualTo(code);
        return ended.all();
    }
}
