package io.stackctl.cli;

import static io.stackctl.spec.Rollout.Order.START_FIRST;
import static io.stackctl.spec.Rollout.Order.STOP_FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.spec.Rollout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients with different defaults for the rollback order agree that an unchanged start-first file is no change. */
class DefaultRollbackOrderTest {

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.engine().addImage("app:1");
        cluster.engine().addImage("app:2");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aStoredStopFirstStaysUntilTheServiceChanges() throws IOException {
        run(0, "deploy", file("app:1", ", order: stop-first"));
        assertThat(storedOrder()).isEqualTo(STOP_FIRST);

        run(0, "diff --exit-code", file("app:1", ""));
        run(0, "deploy", file("app:1", ""));
        assertThat(storedOrder()).isEqualTo(STOP_FIRST);
        assertThat(revisions()).isEqualTo(1);

        run(0, "deploy", file("app:2", ""));
        assertThat(storedOrder()).isEqualTo(START_FIRST);
    }

    @Test
    void anOrderInTheFileIsAChangeByItself() throws IOException {
        run(0, "deploy", file("app:1", ""));

        run(2, "diff --exit-code", file("app:1", ", order: stop-first"));
        run(0, "deploy", file("app:1", ", order: stop-first"));
        assertThat(storedOrder()).isEqualTo(STOP_FIRST);

        run(2, "diff --exit-code", file("app:1", ", order: start-first"));
        run(0, "deploy", file("app:1", ", order: start-first"));
        assertThat(storedOrder()).isEqualTo(START_FIRST);
    }

    private Path file(String image, String order) throws IOException {
        return Files.writeString(directory.resolve("stack.yml"), """
                version: "3.8"
                services:
                  web:
                    image: %s
                    deploy:
                      replicas: 0
                      update_config: {monitor: 1ms, order: start-first}
                      rollback_config: {monitor: 1ms%s}
                """.formatted(image, order));
    }

    private void run(int code, String command, Path file) {
        var run = ProcessRun.of(cluster, arguments(command, file));
        assertThat(run.code()).as("%s: %s", command, run).isEqualTo(code);
    }

    private static String[] arguments(String command, Path file) {
        return (command + " --resolve-image never -c " + file + " shop").split(" ", -1);
    }

    private Rollout.Order storedOrder() {
        var state = cluster.state();
        return state.spec(state.services().values().findFirst().orElseThrow())
                .rollback()
                .order();
    }

    private int revisions() {
        return cluster.state()
                .stacks()
                .values()
                .findFirst()
                .orElseThrow()
                .revisions()
                .size();
    }
}
