package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.agent.Exec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Why a task ended, on an engine without live-restore. The program exits with code 0 whenever it is asked to stop. */
@Tag("e2e")
class InterruptedTaskTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String STACK = """
            services:
              app:
                image: %s
                command: [sh, -c, "trap 'exit 0' TERM; until [ -e /done ]; do usleep 100000; done"]
                deploy:
                  restart_policy: {condition: on-failure, max_attempts: 1, delay: 0s}
                  update_config: {monitor: 1ms}
            """.formatted(TestImages.BOX);

    @Test
    void restartsOfTheEngineUseUpNoAttempt(@TempDir Path root) throws Exception {
        try (var engine = TestEngine.start();
                var host = Installation.founded(root, engine.host())) {
            var deployed =
                    host.query("deploy", "-c", host.write("stack.yml", STACK).toString(), "s");
            assertThat(deployed.code()).as(deployed.all()).isZero();

            engine.stop();
            engine.boot();
            awaitTasks(host, "Running", "Orphaned");

            host.killDaemon();
            engine.stop();
            engine.boot();
            host.restartDaemon();
            awaitTasks(host, "Running", "Orphaned", "Orphaned");

            host.killDaemon();
            engine.client().stopContainerCmd(container(engine)).exec();
            host.restartDaemon();
            awaitTasks(host, "Running", "Failed", "Orphaned", "Orphaned");

            host.killDaemon();
            Exec.run(engine.client(), container(engine), "touch /done");
            host.restartDaemon();
            awaitTasks(host, "Complete", "Failed", "Orphaned", "Orphaned");
        }
    }

    private static String container(TestEngine engine) {
        return engine.client().listContainersCmd().exec().getFirst().getId();
    }

    private static void awaitTasks(Installation host, String... newestFirst) {
        Await.until(
                "the tasks are " + List.of(newestFirst),
                LIMIT,
                () -> host.query("ps", "--format", "{{.CurrentState}}", "s")
                        .output()
                        .lines()
                        .map(line -> line.split(" ", 2)[0])
                        .toList()
                        .equals(List.of(newestFirst)));
    }
}
