package io.stackctl.cli.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the page in a browser. The script drives the page and prints a line when it needs the cluster to change. */
@Tag("browser")
class DashboardPageTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path folder = Path.of("");

    @Test
    void aRolloutThatFailsIsSeenAndTakenBack() throws Exception {
        try (var dashboard = new Dashboard(folder)) {
            dashboard.deploy("app:2", 2);
            var script = new ProcessBuilder(
                            "src/test/browser/run",
                            "dashboard.mjs",
                            dashboard.address().toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try (var lines = script.inputReader()) {
                for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                    switch (line) {
                        case "release what fails" ->
                            dashboard.good("service", "update", "--detach", "--image", "missing:1", "demo_web");
                        case "write a log" -> write(dashboard);
                        default -> System.out.println(line);
                    }
                }
            }
            assertThat(script.waitFor()).isZero();
            var state = dashboard.cluster().state();
            Await.until(
                    "the service is back on the previous image",
                    LIMIT,
                    () -> dashboard
                            .cluster()
                            .state()
                            .services()
                            .values()
                            .allMatch(service -> dashboard
                                    .cluster()
                                    .state()
                                    .spec(service)
                                    .container()
                                    .image()
                                    .equals("app:2")));
            assertThat(state.services().values()).hasSize(1);
        }
    }

    private static void write(Dashboard dashboard) {
        dashboard
                .cluster()
                .state()
                .tasks()
                .values()
                .filter(task -> task.alive())
                .forEach(task -> dashboard
                        .cluster()
                        .engine()
                        .write(task.id().value(), "<img src=x onerror=alert(1)> is text", false));
    }
}
