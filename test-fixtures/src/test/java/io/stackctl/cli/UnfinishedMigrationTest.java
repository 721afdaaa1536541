package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.agent.ProcessCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands report about a migration that hangs, fails or loses its node, and how they end it. */
@Tag("slow")
class UnfinishedMigrationTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String JOB = "shop_web-pre-deploy";
    private static final String QUICK = "deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}";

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
    void aLostCommandEndsTheDeployAndKeepsASecondOneFromStarting() throws Exception {
        String deploy = deployOf("services: {web: {image: 'app:1', x-pre-deploy: migrate, x-progress-deadline: 3s}}");
        FutureTask<ProcessRun> waiting = begin(deploy + " --timeout 30s");
        running(JOB);

        cluster.loseNode();

        assertThat(waiting.get().code()).as("%s", waiting.get()).isEqualTo(4);
        assertThat(waiting.get().err())
                .contains("unknown (its node is down)", "stayed down for the x-progress-deadline of 3s")
                .doesNotContain("pending");
        assertThat(run(4, "status shop").out()).contains("the outcome of the command is unknown");
        assertThat(run(1, "abort shop").err()).contains("stackctl service rm " + JOB);
        run(0, "service rm " + JOB);
        assertThat(run(8, deploy + " -d").err())
                .containsSubsequence(
                        "x-pre-deploy of shop_web may still be running",
                        "stackctl node ls",
                        "stackctl node rm",
                        "--accept rerun:shop_web");
        run(0, deploy + " -d --accept rerun:shop_web");
    }

    @Test
    void runStopsWaitingForALostNodeAtTheDeadline() throws Exception {
        run(0, deployOf("services: {web: {image: 'app:1', x-progress-deadline: 2s, " + QUICK + "}}"));
        cluster.engine().hold(FakeRuntime.Verb.CREATE);
        FutureTask<ProcessRun> waiting = begin("run shop_web migrate");
        Await.until(
                "the container is being created", LIMIT, () -> cluster.engine().held(FakeRuntime.Verb.CREATE) > 0);

        cluster.loseNode();

        Await.until("run has ended", LIMIT, waiting::isDone);
        assertThat(waiting.get().code()).isEqualTo(1);
        assertThat(waiting.get().err()).contains("is unknown", "x-progress-deadline of 2s");
        cluster.engine().release(FakeRuntime.Verb.CREATE);
    }

    @Test
    void abortEndsTheCommandOfAFirstDeploy() throws Exception {
        String deploy = deployOf("services: {web: {image: 'app:1', x-pre-deploy: migrate, " + QUICK + "}}");
        FutureTask<ProcessRun> waiting = begin(deploy + " --timeout 30s");
        running(JOB);

        assertThat(run(0, "abort --timeout 30s shop").err()).contains("canceled revision 1");

        assertThat(cluster.state().tasks().values()).noneMatch(Task::alive);
        assertThat(waiting.get().code()).as("%s", waiting.get()).isEqualTo(4);
        assertThat(run(4, "status shop").out()).contains("aborted");
        run(0, deploy + " -d");
        cluster.engine().exit(running(JOB), 0);
        run(0, "status --wait --timeout 30s shop");
    }

    @Test
    void theAdviceOfARefusedAbortEndsAMigrationService() throws Exception {
        run(0, deployOf("services: {migrate: {image: 'app:1', deploy: {mode: replicated-job}}}") + " -d");
        running("shop_migrate");

        assertThat(run(1, "abort shop").err()).contains("stackctl stop shop").doesNotContain("--to");
        run(0, "stop shop");

        assertThat(cluster.state().tasks().values()).noneMatch(Task::alive);
    }

    @Test
    void statusNamesTheVersionThatAFailedMigrationHeldBack() throws Exception {
        String file = """
                services:
                  cache: {image: "app:1", %2$s}
                  cron: {image: "%1$s", %2$s}
                  db: {image: "app:1", %2$s}
                  proxy: {image: "app:1", %2$s}
                  queue: {image: "app:1", %2$s}
                  migrate: {image: "%1$s", deploy: {mode: replicated-job, restart_policy: {condition: none}}}
                  web: {image: "%1$s", depends_on: {migrate: {condition: service_completed_successfully}}, %2$s}
                  worker: {image: "%1$s", %2$s}
                """;
        run(0, deployOf(file.formatted("app:1", QUICK)) + " -d");
        cluster.engine().exit(running("shop_migrate"), 0);
        run(0, "status --wait --timeout 30s shop");
        run(0, deployOf(file.formatted("app:2", QUICK)) + " -d --on-failure pause");
        cluster.engine().exit(running("shop_migrate"), 1);
        run(4, "status --wait --timeout 30s shop");

        assertThat(run(4, "status shop").out())
                .containsPattern("shop_web +1/1 +up +app:1 ")
                .containsPattern("shop_cron +1/1 +up +app:2 ")
                .contains("Serving:  web 1 of 1, on app:1 (revision 1)")
                .contains("cron 1 of 1, on app:2", "worker 1 of 1, on app:2", "4 other services");
    }

    private String deployOf(String content) throws Exception {
        return "deploy --resolve-image never -c " + Files.writeString(directory.resolve("stack.yml"), content)
                + " shop";
    }

    /** Waits until a task of the service runs, and returns its ID. */
    private String running(String service) {
        return Await.value(service + " runs", LIMIT, () -> {
            var state = cluster.state();
            return state.tasks()
                    .values()
                    .filter(task -> task.phase() == Phase.RUNNING
                            && state.spec(task.spec()).name().equals(service))
                    .map(task -> task.id().value())
                    .findFirst();
        });
    }

    private FutureTask<ProcessRun> begin(String line) {
        var waiting = new FutureTask<>(() -> ProcessRun.of(cluster, line.split(" ", -1)));
        Thread.startVirtualThread(waiting);
        return waiting;
    }

    private ProcessRun run(int code, String line) {
        var run = ProcessRun.of(cluster, line.split(" ", -1));
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }
}
