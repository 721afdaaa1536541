package io.stackctl.cli;

import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.serving;
import static io.stackctl.cli.Samples.status;
import static io.stackctl.cli.Samples.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.StackRevision.Result;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.view.StackPhase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a user reads when tasks fail during a deploy. */
class FailedDeployTest {
    private static final Progress PAUSED = new Progress.Paused(
            Progress.Direction.FORWARD,
            new RolloutCause.TaskFailed(RolloutCause.TaskFailed.Action.PAUSE_UPDATE, "new2"),
            Samples.START,
            false);

    private final FakeCluster cluster = new FakeCluster();

    @TempDir
    private Path directory;

    @BeforeEach
    void writeFile() throws IOException {
        Files.writeString(directory.resolve("stack.yml"), "services:\n  web:\n    image: app:2\n");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private CommandRun deploy(String progress) {
        return CommandRun.of(
                cluster,
                "deploy",
                "--progress",
                progress,
                "-c",
                directory.resolve("stack.yml").toString(),
                "demo");
    }

    private static Samples.TaskBuilder crashed(int slot, int code) {
        return task(slot, Phase.FAILED)
                .id("new" + slot)
                .version(2)
                .desired(Desired.SHUTDOWN)
                .failed("task: non-zero exit (" + code + ")", code, Duration.ofSeconds(slot));
    }

    /** Three old tasks still serve, and the new task of each slot has exited with the given code. */
    private static ServiceState web(Progress progress, int... codes) {
        var web = service("web").mode(new Mode.Replicated(3)).version(2).progress(progress);
        for (int slot = 1; slot <= 3; slot++) {
            web.task(serving(slot).born(50));
        }
        for (int slot = 1; slot <= codes.length; slot++) {
            web.task(crashed(slot, codes[slot - 1]));
        }
        return web.build();
    }

    private void pausesAfter(int... codes) {
        cluster.states.add(status(101, StackPhase.ROLLING, web(Progress.SETTLED)));
        cluster.states.add(status(105, StackPhase.PAUSED, web(PAUSED, codes)));
    }

    @Test
    void itEndsWithTheCauseItsCountAndTheNextCommands() {
        cluster.revisions.addAll(List.of(Samples.revision(1, Result.SETTLED), Samples.revision(2, Result.PAUSED)));
        pausesAfter(1, 1, 1);
        var run = deploy("plain");
        assertThat(run.code()).isEqualTo(4);
        assertThat(run.err())
                .containsOnlyOnce("FAILED")
                .containsOnlyOnce("exit 1 after")
                .containsOnlyOnce("3 tasks failed")
                .doesNotContain("task new2")
                .endsWith("""
                        web: 3 tasks failed: exit 1
                        deploy of demo failed and was not rolled back: web.2 (app:1) exited with code 1 on node-b
                          Cause:    web.2 (app:1) exited with code 1 on node-b
                          Serving:  web 3 of 3, on an earlier version
                          Next:     stackctl logs --tail 20 new2
                                    Roll back with: stackctl rollback demo
                        """);
    }

    @Test
    void theNextCommandsSelectTheSameCluster() {
        cluster.revisions.addAll(List.of(Samples.revision(1, Result.SETTLED), Samples.revision(2, Result.PAUSED)));
        pausesAfter(1, 1, 1);

        var run = CommandRun.of(
                cluster,
                "-H",
                "ssh://prod",
                "deploy",
                "-c",
                directory.resolve("stack.yml").toString(),
                "demo");

        assertThat(run.err()).contains("logs --tail 20 new2 --host ssh://prod\n", "rollback demo --host ssh://prod\n");
    }

    @Test
    void noRollbackIsSuggestedIfNoRevisionHasSettled() {
        cluster.revisions.addAll(List.of(Samples.revision(1, Result.FAILED), Samples.revision(2, Result.PAUSED)));
        pausesAfter(1, 1);
        assertThat(deploy("plain").err()).endsWith("\n  Next:     stackctl logs --tail 20 new2\n");
    }

    @Test
    void differentCausesAreCountedSeparately() {
        pausesAfter(1, 137, 1);
        assertThat(deploy("plain").err())
                .containsSubsequence(
                        "FAILED task 1 node-b: exit 1 after",
                        "FAILED task 2 node-b: exit 137 after",
                        "web: 2 tasks failed: exit 1\n",
                        "Cause:    web.2 (app:1) exited with code 137 on node-b\n")
                .doesNotContain("FAILED task 3");
    }

    @Test
    void theCauseIsKnownAfterARollbackHasRemovedTheService() {
        cluster.states.add(status(101, StackPhase.ROLLING, web(Progress.SETTLED, 1, 1, 1)));
        var gone = status(105, StackPhase.ROLLED_BACK);
        cluster.states.add(new StackStatus(
                gone.revision(),
                gone.name(),
                gone.phase(),
                gone.stackRevision() + 1,
                List.of(),
                gone.nodes(),
                gone.at(),
                Optional.of("service web: update rolled back due to failure or early termination of task new3"),
                Optional.of(RevisionOrigin.AutomaticRollback.unexplained(
                                "service web: update rolled back due to failure or early termination of task new3")
                        .withTask(Optional.of("new3"), Optional.empty()))));
        var run = deploy("plain");
        assertThat(run.code()).isEqualTo(3);
        assertThat(run.err()).endsWith("""
                        web: 3 tasks failed: exit 1
                        deploy of demo failed and was rolled back: web.3 (app:1) exited with code 1 on node-b
                          Cause:    web.3 (app:1) exited with code 1 on node-b
                          Next:     stackctl ps demo
                        """);
    }

    @Test
    void theReasonWhyATaskNeverServedIsNamed() {
        var deaf = service("web")
                .version(2)
                .progress(PAUSED)
                .task(task(2, Phase.STARTING).id("new2").version(2).error("not listening on port 80"));
        cluster.states.add(pausedAfterDeadline(deaf.build()));
        assertThat(deploy("plain").err()).contains("x-progress-deadline on node-b: not listening on port 80\n");
    }

    @Test
    void aTaskThatNeverServesIsBlamedOnTheDeadline() {
        var stuck = service("web")
                .version(2)
                .progress(PAUSED)
                .task(task(2, Phase.STARTING).id("new2").version(2));
        cluster.states.add(pausedAfterDeadline(stuck.build()));
        assertThat(deploy("plain").err())
                .contains(
                        "Cause:    web.2 (app:1) was not serving within x-progress-deadline on node-b",
                        "Serving:  web is DOWN: 0 of 2 replicas serve\n");
    }

    @Test
    void theDeadlineIsNotBlamedBeforeItHasPassed() {
        var stopped = service("web")
                .version(2)
                .progress(PAUSED)
                .task(task(2, Phase.SHUTDOWN).id("new2").version(2).desired(Desired.SHUTDOWN));
        cluster.states.add(status(105, StackPhase.PAUSED, stopped.build()));
        assertThat(deploy("plain").err())
                .contains("Cause:    web.2 (app:1) was not serving on node-b; the cause is not known\n");
    }

    @Test
    void anEarlierCrashDoesNotStandInForARemovedTask() {
        var web = service("web")
                .version(2)
                .progress(PAUSED)
                .task(crashed(1, 9).version(1).born(50));
        cluster.states.add(status(105, StackPhase.PAUSED, web.build()));
        assertThat(deploy("plain").err())
                .contains("the cause is not known", "Next:     stackctl service ps")
                .doesNotContain("code 9");
    }

    @Test
    void aContainerThatNeverStartedHasNoLogToShow() {
        ServiceState web = service("web")
                .version(2)
                .progress(PAUSED)
                .task(task(2, Phase.FAILED).id("new2").version(2).desired(Desired.SHUTDOWN))
                .build();
        Task task = web.tasks().getFirst();
        var created = new Status(
                Phase.FAILED,
                task.status().at(),
                task.status().activity(),
                Optional.of(new TaskError.Other("unable to find user app")),
                Optional.empty(),
                Optional.of("container"),
                Optional.empty(),
                List.of(),
                false,
                List.of(),
                task.status().anonymousVolumes());
        cluster.states.add(status(
                105,
                StackPhase.PAUSED,
                new ServiceState(
                        web.service(),
                        web.spec(),
                        List.of(task.reporting(created)),
                        web.stackName(),
                        web.previousSpec(),
                        Immutable.emptyMap(),
                        Optional.empty(),
                        List.of())));
        assertThat(deploy("plain").err())
                .contains("could not start on node-b: unable to find user app")
                .contains("Next:     stackctl service ps --no-trunc demo_web");
    }

    private static StackStatus pausedAfterDeadline(ServiceState service) {
        StackStatus paused = status(105, StackPhase.PAUSED, service);
        return new StackStatus(
                paused.revision(),
                paused.name(),
                paused.phase(),
                paused.stackRevision(),
                paused.services(),
                paused.nodes(),
                paused.at().plus(service.spec().timings().progressDeadline()),
                Optional.empty());
    }

    @Test
    void deployAndServicesShowTheSameCount() {
        var restarting = service("web")
                .mode(new Mode.Replicated(3))
                .version(2)
                .progress(PAUSED)
                .task(serving(1).born(50))
                .task(serving(2).born(50))
                .task(serving(3).born(50))
                .task(task(2, Phase.STARTING).version(2))
                .build();
        cluster.states.add(status(105, StackPhase.PAUSED, restarting));
        cluster.services.clear();
        cluster.services.add(restarting);
        assertThat(CommandRun.of(cluster, "services", "--format", "{{.Replicas}}", "demo")
                        .out())
                .isEqualTo("3/3\n");
        assertThat(deploy("tty").err()).contains(" web  3/3 failed (0 of 3 updated)\n");
        assertThat(deploy("json").err())
                .contains("\"done\":2,\"wanted\":3,", "\"replicas\":\"3/3\"", "\"state\":\"paused\"");
    }

    @Test
    void aRemovalDoesNotAnnounceItsLimitLikeAnError() {
        cluster.states.add(status(
                101,
                StackPhase.REMOVING,
                service("web").removing().task(serving(1)).build()));
        cluster.states.add(status(102, StackPhase.ABSENT));
        assertThat(CommandRun.of(cluster, "rm", "demo").err())
                .contains("waiting up to ")
                .doesNotContain("timeout");
    }
}
