package io.stackctl.e2e;

import static io.stackctl.e2e.LocalDaemon.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.node.docker.ContainerRuntime.ContainerSummary;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a drain, the slots that survive a scale-down have gaps. A waiting CLI must know which slots remain. */
@Tag("e2e")
class ScaleAfterDrainTest {
    @TempDir
    private Path root;

    private static long running(LocalDaemon node) {
        return node.engine().containers().stream()
                .filter(ContainerSummary::running)
                .count();
    }

    @Test
    void everyWaitComesToItsEnd() {
        try (var manager = new LocalDaemon(root, "m");
                var worker = new LocalDaemon(root, "w")) {
            manager.init();
            worker.join(manager, "worker");
            manager.good("service", "create", "--update-monitor", "1ms", "--replicas", "4", "--name", "app", "app:1");
            manager.good("node", "update", "--availability", "drain", "--wait", worker.id());
            assertThat(running(worker)).isZero();
            manager.good("node", "update", "--availability", "active", worker.id());

            manager.good("service", "scale", "app=8");
            assertThat(running(worker)).isEqualTo(4);
            manager.good("service", "scale", "app=4");

            Await.until("two tasks remain on each node", LIMIT, () -> running(manager) == 2 && running(worker) == 2);
            assertThat(manager.good("service", "ps", "--format", "{{.Name}}", "-f", "desired-state=running", "app")
                            .lines())
                    .hasSize(4)
                    .anyMatch(name -> name.compareTo("app.4") > 0);
            manager.good("service", "update", "--update-monitor", "1ms", "--env-add", "A=1", "app");
        }
    }
}
