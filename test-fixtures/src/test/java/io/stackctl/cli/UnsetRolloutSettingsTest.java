package io.stackctl.cli;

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

/** What a compose file leaves unset reaches the stored spec, and is no change by itself. */
class UnsetRolloutSettingsTest {
    private static final String STATED = ", order: stop-first, failure_action: pause";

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
    void unsetSettingsAreStoredWithTheNextChangeAndStatedOnesAtOnce() throws IOException {
        run(0, "deploy", "app:1", STATED);
        run(0, "diff --exit-code", "app:1", "");
        run(0, "deploy", "app:1", "");
        assertUnset(false);

        run(0, "deploy", "app:2", "");
        assertUnset(true);

        assertThat(run(2, "diff --exit-code", "app:2", STATED)).contains("(unset) -> stop-first", "(unset) -> pause");
        run(0, "deploy", "app:2", STATED);
        assertUnset(false);
    }

    @Test
    void aServiceUpdateThatReplacesTasksKeepsSwarmDefaults() throws IOException {
        run(0, "deploy", "app:1", "");

        run(0, "service update --detach --label-add a=b shop_web");
        assertUnset(true);

        run(0, "service update --detach --env-add A=b shop_web");
        assertUnset(false);
    }

    private String run(int code, String command, String image, String settings) throws IOException {
        Path file = Files.writeString(
                directory.resolve("stack.yml"),
                "services: {web: {image: '%s', deploy: {replicas: 0, update_config: {monitor: 1ms%s}}}}"
                        .formatted(image, settings));
        return run(code, command + " --resolve-image never -c " + file + " shop");
    }

    private String run(int code, String command) {
        var run = ProcessRun.of(cluster, command.split(" ", -1));
        assertThat(run.code()).as("%s: %s", command, run).isEqualTo(code);
        return run.out();
    }

    private void assertUnset(boolean expected) {
        var state = cluster.state();
        Rollout update =
                state.spec(state.services().values().findFirst().orElseThrow()).update();
        assertThat(update.orderUnset()).isEqualTo(expected);
        assertThat(update.onFailureUnset()).isEqualTo(expected);
    }
}
