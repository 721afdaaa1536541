package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.docker.RuntimeFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that end a bad release, against a real manager and agent. */
@Tag("slow")
class IncidentCommandsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** The fake engine never reports a result for it. */
    private static final String HANGS = "healthcheck: {test: [CMD, check]}";

    private static final String MIGRATES = "x-pre-deploy: migrate";

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void deployFirstRevision() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.engine().addImage("app:1");
        cluster.engine().addImage("app:2");
        run(0, deploy("app:1", ""));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void anUpdateAndItsRollbackShowTheImagesAndTheCount() throws IOException {
        assertThat(run(0, deploy("app:2", ""))).containsSubsequence("image app:1 -> app:2", "1 of 1 updated");
        assertThat(run(0, "rollback shop")).containsSubsequence("image app:2 -> app:1", "1 of 1 rolled back");
    }

    @Test
    void theOutputOfAFailingCheckReachesTheClientsWhileTheTaskStarts() throws Exception {
        var progress = new ByteArrayOutputStream();
        var pipeline = inBackground(deploy("app:2", HANGS), progress);
        String task = Await.value(
                "the new task has started",
                LIMIT,
                () -> cluster.state()
                        .tasks()
                        .values()
                        .filter(it -> it.phase() == Phase.STARTING
                                && it.status().activity().isProcessStarted())
                        .map(it -> it.id().value())
                        .filter(id -> cluster.engine().starts(id) > 0)
                        .findFirst());

        cluster.engine().failCheck(task, "curl: not found");

        awaitStatus("health check fails: curl: not found");
        // A watch skips statuses, so an earlier abort could hide the output from the deploy.
        Await.until(
                "the deploy shows the output",
                LIMIT,
                () -> progress.toString(StandardCharsets.UTF_8).contains("health check fails: curl: not found"));
        run(0, "abort shop");
        assertThat(pipeline.get().err()).contains("health check fails: curl: not found");
    }

    @ParameterizedTest
    @ValueSource(strings = {"abort", "rollback", "rollback --to 1"})
    void abortAndRollbackTakeOverFromAWaitingDeploy(String command) throws Exception {
        var pipeline = inBackground(deploy("app:2", HANGS));
        awaitStatus("has not passed its health check yet; it fails in");
        var queued = inBackground(deploy("app:1", ""));
        awaitStatus("queued: deploy by tester");
        assertThat(run(5, "status shop"))
                .contains("locked by tester", "app:2", "Roll back with: stackctl rollback shop");
        assertThat(run(5, "--context default status shop")).contains("stackctl rollback shop --context default");

        assertThat(run(0, command + " --lock-wait 0 shop"))
                .contains("leaving revision 2 and restoring revision 1", "app:2 -> app:1", "queued: deploy by tester");

        assertThat(pipeline.get().code()).isEqualTo(7);
        assertThat(pipeline.get().err()).containsPattern("tester.* rolled the stack back to revision 1");
        assertThat(queued.get().code()).isZero();
        assertThat(run(0, "service inspect shop_web")).doesNotContain("rollback_completed");
    }

    @Test
    void aRollbackNamesWhatItOverridesAndHidesFreeText() throws Exception {
        run(0, deploy("app:2", "environment: {GREETING: private}"));
        run(0, "scale shop_web=4");
        run(0, "stop shop");

        assertThat(run(0, "rollback shop"))
                .contains("manual changes to service shop_web", "4 -> 1", "stopped", "GREETING")
                .doesNotContain("private");
    }

    @Test
    void anUnchangedDeployRetriesAReplicaThatHasGivenUpAndNeverRollsItBack() throws Exception {
        run(0, deploy("app:2", ""));
        cluster.engine().fail(FakeRuntime.Verb.START, new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "no device"));
        cluster.engine()
                .exit(
                        run(0, "ps -q --no-trunc --filter desired-state=running shop")
                                .strip(),
                        1);
        awaitStatus("Start it again with: stackctl restart shop_web");
        int attempts = cluster.engine().calls(FakeRuntime.Verb.START);

        run(4, deploy("app:2", ""));
        assertThat(cluster.engine().calls(FakeRuntime.Verb.START)).isEqualTo(attempts + 1);
        cluster.engine().succeed(FakeRuntime.Verb.START);
        run(0, deploy("app:2", ""));

        assertThat(run(0, "status shop")).contains("revision 2,", "app:2", "1/1", "converged");
    }

    @ParameterizedTest
    @CsvSource({"app:2, 1", "app:1, 2"})
    void aDeployQueuesBehindThePreDeployCommandOfACanceledJob(String image, int migrations) throws Exception {
        run(0, deploy("app:2", MIGRATES) + " --detach");
        String first = awaitMigration();
        assertThat(run(7, deploy(image, MIGRATES) + " --lock-wait 0")).contains("locked by", "shop_web-pre-deploy");
        var queued = inBackground(deploy(image, MIGRATES));
        awaitStatus("queued: deploy by tester");
        assertThat(runningMigrations()).containsExactly(first);

        cluster.engine().exit(first, 0);
        if (migrations > 1) {
            awaitStatus("revision 3,");
            cluster.engine().exit(awaitMigration(), 0);
        }

        assertThat(queued.get(LIMIT.toSeconds(), TimeUnit.SECONDS).code()).isZero();
        assertThat(run(0, "status shop")).contains("revision " + (1 + migrations) + ",", image);
    }

    @ParameterizedTest
    @CsvSource({"abort --detach --lock-wait 0 shop, 0", "rm --lock-wait 0 shop, 7", "service rm shop_web-pre-deploy, 0"
    })
    void aQueuedDeployDoesNotBlockTheWaysOutOfAHungPreDeployCommand(String command, int codeOfDeploy) throws Exception {
        run(0, deploy("app:2", MIGRATES) + " --detach");
        awaitMigration();
        var queued = inBackground(deploy("app:2", ""));
        awaitStatus("queued: deploy by tester");

        run(0, command);

        ProcessRun deployed = queued.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(deployed.code()).as("%s", deployed).isEqualTo(codeOfDeploy);
    }

    private String awaitMigration() {
        Await.until("a migration runs", LIMIT, () -> !runningMigrations().isEmpty());
        return runningMigrations().getFirst();
    }

    private List<String> runningMigrations() {
        return run(0, "service ps --no-trunc --format {{.ID}},{{.CurrentState}} shop_web-pre-deploy")
                .lines()
                .filter(line -> line.contains(",Running"))
                .map(line -> line.substring(0, line.indexOf(',')))
                .toList();
    }

    private String deploy(String image, String key) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "stack", ".yml"), """
                services:
                  web:
                    image: %s
                    x-drain: 0s
                    deploy:
                      update_config: {monitor: 1ms, failure_action: rollback}
                      rollback_config: {monitor: 1ms}
                      restart_policy: {delay: 1ms, max_attempts: 1}
                    %s
                """.formatted(image, key));
        return "deploy --resolve-image never --timeout 2m -c " + file + " shop";
    }

    private void awaitStatus(String text) {
        Await.until(
                "the status shows: " + text,
                LIMIT,
                () -> ProcessRun.of(cluster, "status", "shop").out().contains(text));
    }

    private CompletableFuture<ProcessRun> inBackground(String line) {
        return inBackground(line, new ByteArrayOutputStream());
    }

    private CompletableFuture<ProcessRun> inBackground(String line, ByteArrayOutputStream err) {
        return CompletableFuture.supplyAsync(
                () -> ProcessRun.with(cluster, Map.of("USER", "tester"), err, line.split(" ", -1)),
                Thread::startVirtualThread);
    }

    private String run(int code, String line) {
        var run = ProcessRun.of(cluster, line.split(" ", -1));
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run.out() + run.err();
    }
}
