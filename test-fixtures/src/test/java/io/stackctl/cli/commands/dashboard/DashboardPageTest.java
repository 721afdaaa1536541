package io.stackctl.cli.commands.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.FakeVolumes;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.Grant;
import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the page in a browser. The script drives the page and prints a line when it needs the cluster to change. */
@Tag("browser")
class DashboardPageTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void aRolloutThatFailsIsSeenAndTakenBack() throws Exception {
        try (var dashboard = new Dashboard(directory)) {
            dashboard.deploy("app:2", 2);
            browse(dashboard, "service", request -> {
                switch (request) {
                    case "release what fails" ->
                        dashboard.good("service", "update", "--detach", "--image", "missing:1", "demo_web");
                    case "write a log" -> write(dashboard, "<img src=x onerror=alert(1)> is text", false);
                    case "write an error" -> write(dashboard, "connection refused (retrying)", true);
                    case "check the service" -> {
                        var state = dashboard.cluster().state();
                        assertThat(state.services().values())
                                .singleElement()
                                .satisfies(service -> assertThat(
                                                state.spec(service).container().image())
                                        .isEqualTo("app:2"));
                    }
                    case "split a volume" -> dashboard.splitVolume();
                    case "remove the stack" -> dashboard.good("rm", "demo");
                    case "stop the server" -> dashboard.stopServer();
                    default -> throw new AssertionError(request);
                }
            });
        }
    }

    @Test
    void everyViewWorksThroughAFailedReleaseAndACanary() throws Exception {
        try (var dashboard = new Dashboard(directory)) {
            var volumes = new FakeVolumes(() -> directory);
            volumes.create("shop_data", Map.of("com.docker.stack.namespace", "shop"));
            dashboard.cluster().engine().useVolumes(volumes);
            dashboard.cluster().restartAgent();
            var shop = new ShopStack(dashboard);
            dashboard.deploy("reports", """
                    services:
                      web: {image: "app:1"}
                      render: {image: "app:1", deploy: {placement: {constraints: [node.labels.gpu == yes]}}}
                      migrate: {image: "app:1", deploy: {mode: replicated-job}}
                    """, "--detach", "--allow-pending");
            dashboard.cluster().engine().exit(dashboard.runningTask("reports_migrate", "app:1"), 0);
            shop.releaseCrashingVersion();
            browse(dashboard, "stack", request -> {
                switch (request) {
                    case "become a viewer" -> dashboard.useRole(Grant.Role.VIEW);
                    case "become a deployer" -> dashboard.useRole(Grant.Role.DEPLOY);
                    case "release a canary" -> shop.releaseCanary();
                    case "lose the node" -> {
                        assertThat(dashboard.running("shop_api", "shop/api:2.2"))
                                .hasSize(3);
                        dashboard.cluster().loseNode();
                    }
                    case "restart a service" -> dashboard.good("service", "update", "--detach", "--force", "demo_web");
                    case "let time pass" -> dashboard.cluster().skipTime(Duration.ofMinutes(20));
                    default -> throw new AssertionError(request);
                }
            });
        }
    }

    @Test
    void aFailedBackupIsAProblemAndItsVolumeShowsTheLastGoodOne() throws Exception {
        try (var dashboard = new Dashboard(directory)) {
            var now = Instant.now();
            dashboard.report(new BackupStatus(
                    "offsite",
                    new BackupStatus.Subject(BackupStatus.Kind.VOLUME, "shop_data", "shop_db.1"),
                    "shop",
                    "",
                    Optional.empty(),
                    Optional.of(now.minus(Duration.ofHours(5))),
                    Optional.of(new BackupStatus.Failure(now, 1, "<b>disk full</b>"))));
            dashboard.deploy(
                    "shop",
                    "{services: {db: {image: 'app:1', volumes: ['data:/data']}}, volumes: {data: {x-standby: {lease: false}}}}");
            browse(dashboard, "backup", request -> {
                throw new AssertionError(request);
            });
        }
    }

    @Test
    void thePageIsLiveOnlyWhileTheClusterConfirmsItsState() throws Exception {
        try (var dashboard = new Dashboard(directory)) {
            browse(dashboard, "outage", request -> {
                switch (request) {
                    case "lose the quorum" -> dashboard.outage().loseQuorum();
                    case "freeze the manager" -> dashboard.outage().freeze();
                    case "end the outage" -> dashboard.outage().end();
                    default -> throw new AssertionError(request);
                }
            });
        }
    }

    @Test
    void anActionAppliesOnlyToWhatItsDialogDescribes() throws Exception {
        try (var dashboard = new Dashboard(directory)) {
            dashboard.cluster().engine().addImage("app:3");
            browse(dashboard, "concurrent", request -> actAsSecondClient(dashboard, request));
        }
    }

    @Test
    void aReleaseThatCrashesAfterItConvergedIsRolledBack() throws Exception {
        try (var dashboard = new Dashboard(directory)) {
            browse(dashboard, "late", request -> actAsSecondClient(dashboard, request));
        }
    }

    @Test
    void anActionThatMeetsAnOutageReportsWhatIsKnown() throws Exception {
        try (var dashboard = new Dashboard(directory)) {
            browse(dashboard, "interrupted", request -> actAsSecondClient(dashboard, request));
        }
    }

    @Test
    void dialogsAndNoticesSayWhatHappens() throws Exception {
        try (var dashboard = new Dashboard(directory)) {
            browse(dashboard, "wording", request -> actAsSecondClient(dashboard, request));
        }
    }

    @Test
    void aRollbackCanKeepOrRestoreAReplacedSecret() throws Exception {
        try (var dashboard = new Dashboard(directory)) {
            browse(dashboard, "secrets", request -> {
                List<String> words = List.of(request.split(" ", -1));
                if (!words.getFirst().equals("release")) {
                    actAsSecondClient(dashboard, request);
                    return;
                }
                Files.writeString(directory.resolve("token"), words.get(2));
                dashboard.deploy("demo", """
                    services:
                      web:
                        image: %s
                        secrets: [token]
                        deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}
                    secrets: {token: {file: token}}
                    """.formatted(words.get(1)));
            });
        }
    }

    /** A request is a command line of stackctl, or one of the steps below with its arguments. */
    private static void actAsSecondClient(Dashboard dashboard, String request) throws IOException {
        List<String> words = List.of(request.split(" ", -1));
        List<String> arguments = words.subList(1, words.size());
        switch (words.getFirst()) {
            case "stackctl" -> dashboard.good(arguments.toArray(String[]::new));
            case "release" ->
                dashboard.deploy(
                        "demo",
                        """
                        services:
                          web:
                            image: %s
                            deploy:
                              replicas: 2
                              restart_policy: {delay: 1h}
                              update_config: {monitor: 1ms, failure_action: pause}
                              rollback_config: {monitor: 1ms}
                        """.formatted(arguments.getFirst()),
                        arguments.stream().skip(1).toArray(String[]::new));
            case "expect" ->
                Await.until(
                        "web runs " + arguments,
                        Dashboard.LIMIT,
                        () -> Stream.of("app:1", "app:2", "app:3")
                                .flatMap(image -> dashboard.running("demo_web", image).stream()
                                        .map(_ -> image))
                                .toList()
                                .equals(arguments));
            case "crash" -> dashboard.cluster().engine().exit(dashboard.runningTask("demo_web", "app:2"), 1);
            case "lose-quorum" -> dashboard.outage().loseQuorum();
            case "freeze" -> dashboard.outage().freeze();
            case "end-outage" -> dashboard.outage().end();
            case "stop-server" -> dashboard.stopServer();
            default -> throw new AssertionError(request);
        }
    }

    @Test
    void staleReadsAreNeverLive() throws Exception {
        try (var dashboard = new Dashboard(directory, Set.of(), true)) {
            browse(dashboard, "stale", request -> {
                throw new AssertionError(request);
            });
        }
    }

    private interface Requests {
        void handle(String request) throws IOException;
    }

    /** Runs a scenario of the script, which waits for a line on its input after each request. */
    private static void browse(Dashboard dashboard, String scenario, Requests requests) throws Exception {
        var script = new ProcessBuilder(
                        "src/test/browser/run",
                        "dashboard.mjs",
                        dashboard.address().toString(),
                        scenario)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var lines = script.inputReader();
                var replies = script.outputWriter()) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                requests.handle(line);
                replies.write("done\n");
                replies.flush();
            }
            assertThat(script.waitFor()).isZero();
        } finally {
            script.destroy();
        }
    }

    private static void write(Dashboard dashboard, String line, boolean stderr) {
        dashboard
                .running("demo_web", "app:2")
                .forEach(task -> dashboard.cluster().engine().write(task, line, stderr));
    }
}
