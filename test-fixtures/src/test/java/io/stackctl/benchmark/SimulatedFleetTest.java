package io.stackctl.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.e2e.LocalDaemon;
import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps the benchmarks' simulated nodes and API client working with the daemon. */
@Tag("slow")
class SimulatedFleetTest {
    @Test
    void simulatedNodesRunAndUpdateTheTasksOfTheScaleBenchmark(@TempDir Path root) throws Exception {
        try (var manager = new LocalDaemon(root, "manager");
                var fleet = new SimulatedFleet(root.resolve("nodes"))) {
            manager.init("--availability", "drain");
            fleet.join(3, manager.good("swarm", "join-token", "-q", "worker"), manager.address());

            deploy(manager, root, "bulk", ScaleMeasurements.bulk(1));
            deploy(manager, root, "rolling", ScaleMeasurements.ROLLING.formatted("rolling:1", 3));
            Await.until(
                    "all tasks run",
                    LocalDaemon.LIMIT,
                    () -> fleet.running("bulk:1") == 50 && fleet.running("rolling:1") == 3);
            deploy(manager, root, "rolling", ScaleMeasurements.ROLLING.formatted("rolling:2", 3));
            Await.until(
                    "the tasks are replaced",
                    LocalDaemon.LIMIT,
                    () -> fleet.running("rolling:2") == 3 && fleet.running("rolling:1") == 0);
            assertThat(manager.good("node", "inspect", "--format", "{{.ManagerStatus.Leader}}", "self"))
                    .isEqualTo("true");

            var _ = ConfigWriter.rate(root.resolve("manager/run/docker.sock"), 2, 6);
            assertThat(manager.good("config", "ls", "-q").lines()).hasSize(6);
        }
    }

    private static void deploy(LocalDaemon manager, Path root, String stack, String compose) throws IOException {
        var file = Files.writeString(root.resolve(stack + ".yml"), compose);
        manager.good("deploy", "--detach", "--resolve-image", "never", "-c", file.toString(), stack);
    }
}
