package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Due;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.copy.TaskCopy;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.wire.StaleRead;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code status} against a real manager and agent. */
@Tag("slow")
class StatusCommandTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String UNPLACEABLE = "placement: {constraints: [node.labels.absent==1]}";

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

    private ProcessRun run(int code, String line) {
        var run = ProcessRun.of(cluster, line.split(" ", -1));
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }

    private void deploy(String image, String arguments) throws Exception {
        deploy(image, arguments, "", "");
    }

    private void deploy(String image, String arguments, String deployKey, String serviceKey) throws Exception {
        Path file = Files.writeString(directory.resolve("stack.yml"), """
                services:
                  web:
                    image: %s
                    deploy:
                      replicas: 2
                      update_config: {monitor: 1ms}
                      rollback_config: {monitor: 1ms}
                      restart_policy: {delay: 1ms}
                      %s
                    %s
                """.formatted(image, deployKey, serviceKey));
        run(0, "deploy --resolve-image never -c " + file + " " + arguments);
    }

    /** The second wait starts after the rollout has ended. */
    private void assertOutcome(int code, String state) {
        run(code, "status --wait --timeout 30s shop");
        assertThat(run(code, "status --wait -q --timeout 30s --format {{.State}} shop")
                        .out())
                .isEqualTo(state + "\n");
        assertThat(run(code, "status shop").out()).startsWith("shop: " + state.replace('-', ' '));
    }

    @Test
    void itFollowsAStackFromItsDeployToItsRemoval() throws Exception {
        deploy("app:1", "-d -m one\ntwo\u001b[2J shop");
        assertOutcome(0, "converged");
        assertThat(run(0, "status shop").out())
                .contains("revision 1", "by tester", "two")
                .containsPattern("shop_web +2/2 +up")
                .doesNotContain("\ntwo", "\u001b");
        assertThat(run(0, "status -o json shop").out())
                .contains("\"Revision\": 1", "\"Running\": 2", "\"Verdict\": \"up\"", "\"Problems\": []");
        assertThat(run(1, "status shopp").err()).contains("did you mean shop?");
        run(0, "stop shop");
        assertOutcome(0, "stopped");
        run(0, "rm shop");
        run(1, "status --wait shop");
        assertThat(run(0, "status -o json").out()).isEqualTo("[]\n");
    }

    @ParameterizedTest
    @CsvSource({"rollback, 3, rolled-back", "pause, 4, failed"})
    void aFailedDeployKeepsItsExitCode(String action, int code, String state) throws Exception {
        deploy("app:1", "shop");
        deploy("missing:1", "-d --on-failure " + action + " shop");
        assertOutcome(code, state);
        assertThat(run(code, "status shop").out())
                .contains("deploy-failed shop", "Next: ")
                .doesNotContain("fix: ");
        assertThat(run(code, "status --stale shop").out()).contains("deploy-failed shop");
        deploy("app:2", "-d shop");
        assertOutcome(0, "converged");
    }

    @Test
    void aHungRunQualifiesConvergedAndKeepsTheExitCode() throws Exception {
        Path file = Files.writeString(directory.resolve("stack.yml"), """
                services:
                  job: {image: "app:1", x-schedule: "@yearly", deploy: {mode: replicated-job}}
                """);
        run(0, "deploy --resolve-image never -c " + file + " shop");
        Service job = Await.value(
                "the job is scheduled",
                LIMIT,
                () -> cluster.state()
                        .services()
                        .values()
                        .filter(service -> service.due().isPresent())
                        .findFirst());
        cluster.commitElsewhere(new Change.PutService(
                job.due(job.due().map(due -> new Due(Instant.EPOCH, due.cronWithZone(), Optional.empty())))));
        Task task = Await.value(
                "the run has started",
                LIMIT,
                () -> cluster.state()
                        .tasks()
                        .values()
                        .filter(each -> each.phase() == Phase.RUNNING)
                        .findFirst());
        assertThat(run(0, "status shop").out()).startsWith("shop: converged\n");

        Instant longAgo = task.createdAt().minus(Duration.ofDays(400));
        cluster.commitElsewhere(
                new Change.PutTask(TaskCopy.of(task).createdAt(longAgo).build()));
        assertThat(run(0, "status shop").out())
                .startsWith("shop: converged (scheduled work needs attention)\n")
                .contains("job-overdue shop_job: run 1 is still active, so later runs are skipped");
        assertThat(run(0, "status --format {{.State}} shop").out()).isEqualTo("converged\n");
    }

    private String onTerminal(String line) {
        return ProcessRun.onTerminal(cluster, Map.of("COLUMNS", "200", "NO_COLOR", "1"), line.split(" ", -1))
                .out();
    }

    /** Deploys {@code app:2} start-first over {@code app:1}, and lets one of its tasks exit with code 3. */
    private void crashUpdate(String action, int code) throws Exception {
        String file = """
                services:
                  web:
                    image: %s
                    deploy:
                      replicas: 2
                      update_config: {order: start-first, monitor: %s}
                      rollback_config: {monitor: 1ms}
                      restart_policy: {condition: none}
                  worker:
                    image: %1$s
                    deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}
                """;
        Path path = Files.writeString(directory.resolve("stack.yml"), file.formatted("app:1", "1ms"));
        run(0, "deploy --resolve-image never -c " + path + " shop");
        List<String> old = runningTasks();
        Files.writeString(path, file.formatted("app:2", "1m"));
        run(0, "deploy -d --resolve-image never -m faster --on-failure " + action + " -c " + path + " shop");
        String task = Await.value("a new task of web runs", LIMIT, () -> {
            var state = cluster.state();
            return state.tasks()
                    .values()
                    .filter(each -> each.phase() == Phase.RUNNING
                            && state.spec(each.spec()).name().equals("shop_web"))
                    .map(each -> each.id().value())
                    .filter(id -> !old.contains(id))
                    .findFirst();
        });
        cluster.engine().exit(task, 3);
        run(code, "status --wait --timeout 30s shop");
    }

    @Test
    void aPausedUpdateNamesTheVersionThatServes() throws Exception {
        crashUpdate("pause", 4);

        assertThat(run(4, "status shop").out()).containsPattern("Serving: +web .* on app:1 \\(revision 1\\)");
        assertThat(onTerminal("status shop"))
                .containsPattern("Cause: +web.\\d \\(app:2\\) exited with code 3")
                .containsOnlyOnce("exited with code 3")
                .containsPattern("stackctl logs --tail 20 [0-9a-z]{25}\n")
                .containsOnlyOnce("stackctl rollback shop");
        assertThat(onTerminal("history shop")).containsPattern("2 +paused .*\n.*faster\n +Cause: +web.* code 3");
    }

    @Test
    void anUpdateThatIsPausedIsNotCalledStartingOnATerminal() throws Exception {
        deploy("app:1", "shop");
        deploy("app:2", "-d shop", "", "healthcheck: {test: 'false', start_period: 1h}");
        Await.until(
                "a new task awaits its health check",
                LIMIT,
                () -> cluster.state().tasks().values().anyMatch(task -> task.phase() == Phase.STARTING));
        run(0, "service pause shop_web");

        assertThat(onTerminal("status shop")).containsPattern("shop_web +\\d/2 +paused");
        assertThat(run(5, "status shop").out()).containsPattern("shop_web +\\d/2 +starting");
    }

    @Test
    void aRollbackIsExplainedOnceAndOnTheRevisionThatFailed() throws Exception {
        crashUpdate("rollback", 3);

        assertThat(onTerminal("status shop"))
                .containsOnlyOnce("exited with code 3")
                .contains("rolled back: another service failed in revision 2", "web 2 of 2, on app:1 (revision 1)")
                .doesNotContain("rolled back to", "early termination");
        assertThat(run(3, "status -o json shop").out()).contains("rolled back: rolled back to revision 1");
        String history = onTerminal("history shop");
        assertThat(history)
                .containsPattern("3 +settled .* automatic rollback, restores 1\n +Changes: ")
                .containsPattern("2 +failed .*\n.*faster\n +Cause: +web.\\d \\(app:2\\) exited with code 3")
                .contains("~ service worker: image app:1 -> app:2\n");
        assertThat(history.lines()).allMatch(line -> line.length() <= 100);
        assertThat(run(0, "history shop").out()).contains("revision 2 failed: service web: update rolled back due to");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x-pre-deploy: migrate"})
    void deployingTheRevertedFileResolvesARollback(String serviceKey) throws Exception {
        deploy("app:1", "shop");
        // Adding the command replaces no task, so it does not run.
        deploy("app:1", "shop", "", serviceKey);
        String reverted = " --resolve-image never -c "
                + Files.copy(directory.resolve("stack.yml"), directory.resolve("good.yml")) + " shop";
        deploy("missing:1", "-d --on-failure rollback shop", "", serviceKey);
        assertOutcome(3, "rolled-back");
        List<String> tasks = runningTasks();
        run(0, "diff --exit-code" + reverted);

        run(0, "deploy -d" + reverted);

        assertOutcome(0, "converged");
        assertThat(run(0, "status shop").out()).doesNotContain("deploy-failed");
        String revision = run(0, "status --format {{.Revision}} shop").out();
        run(0, "deploy" + reverted);
        run(0, "rollback shop");
        assertThat(run(0, "status --format {{.Revision}} shop").out()).isEqualTo(revision);
        assertThat(runningTasks()).isEqualTo(tasks);
    }

    @Test
    void aFailedPreDeployCommandFailsTheDeploy() throws Exception {
        String command = "x-pre-deploy: migrate";
        deploy("missing:1", "-d shop", "", command);
        assertOutcome(4, "failed");
        deploy("app:1", "shop");
        deploy("missing:1", "-d shop", "", command);
        assertOutcome(3, "rolled-back");
    }

    @Test
    void aCanaryAndItsAbortSucceed() throws Exception {
        deploy("app:1", "shop");
        deploy("app:2", "-d --canary 1 shop");
        assertOutcome(0, "canary");
        assertThat(run(0, "status shop").out()).contains("stackctl promote shop");
        run(0, "abort -d shop");
        assertOutcome(0, "converged");
    }

    @Test
    void anUnfinishedRolloutTimesOutOrIsSuperseded() throws Exception {
        deploy("app:1", "blog");
        deploy("app:1", "-d shop", UNPLACEABLE, "");
        assertThat(run(5, "status").out())
                .containsPattern("blog +1 +converged +1/1")
                .containsPattern("shop +1 +converging +0/1");
        assertThat(run(5, "status --wait --timeout 50ms shop").err()).contains("stackctl status --wait shop");

        var progress = new ByteArrayOutputStream();
        var waiting = new FutureTask<>(() -> ProcessRun.with(cluster, Map.of(), progress, "status", "--wait", "shop"));
        Thread.startVirtualThread(waiting);
        Await.until("the wait has begun", LIMIT, () -> progress.size() > 0);
        deploy("app:2", "shop");
        assertThat(waiting.get().code()).isEqualTo(7);
    }

    @Test
    void theCauseOutlivesAServiceThatTheRollbackRemoves() throws Exception {
        deploy("app:1", "shop");
        Path file = Files.writeString(directory.resolve("renamed.yml"), "services: {api: {image: 'missing:1'}}");
        run(3, "deploy --resolve-image never --prune --on-failure rollback -c " + file + " shop");
        Await.until(
                "the failed service is gone", () -> cluster.state().services().size() == 1);

        String cause = "api: a new task failed: cannot pull image missing:1";
        assertThat(run(3, "status shop").out()).contains("Cause:    " + cause).doesNotContain("stackctl logs");
        assertThat(run(3, "status -o json shop").out()).contains(cause);
        deploy("app:2", "shop");
        assertThat(onTerminal("history shop")).contains("Cause:   " + cause);
    }

    @Test
    void aCrashLoopAfterTheRolloutDegradesTheStack() throws Exception {
        deploy("app:1", "shop");
        ProcessRun status = Await.value("a crash loop is listed", LIMIT, () -> {
            runningTasks().forEach(task -> cluster.engine().exit(task, 1));
            return Optional.of(ProcessRun.of(cluster, "status", "shop"))
                    .filter(run -> run.out().contains("crash-loop shop_web"));
        });
        assertThat(status.code()).isEqualTo(4);
        assertThat(status.out()).contains("shop: degraded", "Next: ").doesNotContain("fix: ");
    }

    @Test
    void aJobConvergesOnceItHasCompleted() throws Exception {
        deploy("app:1", "-d shop", "mode: replicated-job", "");
        Await.until("the job runs", LIMIT, () -> runningTasks().size() == 2);
        run(5, "status shop");
        runningTasks().forEach(task -> cluster.engine().exit(task, 0));
        assertOutcome(0, "converged");
        assertThat(run(0, "status shop").out()).containsPattern("2/2 completed +idle");
    }

    private List<String> runningTasks() {
        return cluster.state()
                .tasks()
                .values()
                .filter(task -> task.phase() == Phase.RUNNING)
                .map(task -> task.id().value())
                .toList();
    }

    @Test
    void aLostNodeIsListedWithItsStack() throws Exception {
        deploy("app:1", "shop");
        cluster.loseNode();
        Await.until(
                "the node is down",
                LIMIT,
                () -> ProcessRun.of(cluster, "status").out().matches("(?s).*degraded.*node-down.*"));
        assertThat(run(4, "status shop").out()).contains("node-down", "fix: ");
    }

    @Test
    void optionsThatCannotApplyAreRefused() {
        assertThat(run(1, "status --wait").err()).contains("requires the name of a stack");
        assertThat(run(1, "status --wait --stale shop").err()).contains("needs a quorum");
        assertThat(run(1, "status --timeout 1m shop").err()).contains("requires --wait");
    }

    @Test
    void aScopedDeployRoleSeesOnlyItsOwnStack() throws Exception {
        deploy("app:1", "shop");
        deploy("missing:1", "-d blog");
        var grant = new Grant(Grant.Role.DEPLOY, List.of("shop"), List.of());

        var all = ProcessRun.over(cluster.channelAs(grant), "status");
        var own = ProcessRun.over(cluster.channelAs(grant), "status", "--wait", "--timeout", "30s", "shop");
        var other = ProcessRun.over(cluster.channelAs(grant), "status", "blog");

        assertThat(all.code()).as("%s", all).isZero();
        assertThat(all.out()).containsPattern("shop +1 +converged").doesNotContain("blog");
        assertThat(own.code()).as("%s", own).isZero();
        assertThat(other.code()).as("%s", other).isEqualTo(1);
        assertThat(other.out()).isEmpty();
    }

    @Test
    void aStaleStatusNeedsNoQuorum() throws Exception {
        deploy("app:1", "shop");

        var status = ProcessRun.over(cluster.channel(new LostQuorum()), "status", "--stale", "shop");

        assertThat(status.code()).as("%s", status).isZero();
        assertThat(status.out()).startsWith("shop: converged");
        assertThat(status.err()).contains("volumes and backups are not checked");
    }

    /** Fails every call that does not accept a stale response. */
    private static final class LostQuorum implements ClientInterceptor {
        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    if (!headers.containsKey(StaleRead.REQUESTED)) {
                        throw Status.UNAVAILABLE.withDescription("no leader").asRuntimeException();
                    }
                    super.start(listener, headers);
                }
            };
        }
    }
}
