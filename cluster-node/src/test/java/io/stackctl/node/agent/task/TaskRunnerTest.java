package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.ContainerState.Health;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.Command;
import io.stackctl.spec.ContainerDns;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Restart;
import io.stackctl.spec.project.SourceLabel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class TaskRunnerTest {
    @TempDir
    Path directory;

    private WorkerFixture bench;

    @BeforeEach
    void open() {
        bench = new WorkerFixture(directory);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void aTaskRunsOnceItsContainerWasStarted() {
        bench.follow(
                nodeState(1).network("front", "10.0.1.0/24").with(task("t1").on("front", "10.0.1.5")));

        var status = bench.await("t1", Phase.RUNNING);

        assertThat(status.message()).isEqualTo("started");
        assertThat(status.container()).isPresent();
        assertThat(bench.engine.of("t1").orElseThrow().name()).isEqualTo("web.1.t1");
        assertThat(bench.engine.starts("t1")).isEqualTo(1);
    }

    @Test
    void aTaskWithDesiredStateReadyIsCreatedButNotStarted() {
        bench.follow(nodeState(1).with(task("t1").desired(Desired.READY)));

        bench.await("t1", Phase.READY);
        assertThat(bench.engine.of("t1").orElseThrow().condition()).isEqualTo(Condition.CREATED);

        bench.follow(nodeState(2).with(task("t1")));

        bench.await("t1", Phase.RUNNING);
    }

    @Test
    void engineWarningsStayInTheStatusUntilTheTaskEnds() {
        bench.engine.warn("Memory limit discarded.");
        bench.follow(nodeState(1).with(task("t1")));

        assertThat(bench.await("t1", Phase.RUNNING).warnings()).containsExactly("Memory limit discarded.");
        bench.engine.exit("t1", 1);
        assertThat(bench.await("t1", Phase.FAILED).warnings()).containsExactly("Memory limit discarded.");
    }

    @Test
    void exitCodeZeroCompletesATask() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);

        bench.engine.exit("t1", 0);

        assertThat(bench.await("t1", Phase.COMPLETE).message()).isEqualTo("finished");
    }

    @Test
    void aNonzeroExitCodeFailsTheTaskAndIsReported() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);

        bench.engine.exit("t1", 137);

        var status = bench.await("t1", Phase.FAILED);
        assertThat(status.error()).contains("task: non-zero exit (137)");
        assertThat(status.typedError()).contains(new TaskError.Exited(137, ""));
        assertThat(status.exitCode()).contains(137);
        assertThat(bench.engine.of("t1")).as("kept for its logs").isPresent();
    }

    @Test
    void aTaskWithAHealthCheckRunsWhenItIsFirstHealthy() {
        bench.follow(nodeState(1).with(task("t1").checked()));
        bench.await("t1", Phase.STARTING);
        Await.until("the container was started", WorkerFixture.LIMIT, () -> bench.engine.starts("t1") == 1);
        Await.until(
                "the start was reported",
                WorkerFixture.LIMIT,
                () -> bench.await("t1", Phase.STARTING).activity().equals(TaskActivity.PROCESS_STARTED));

        bench.engine.health("t1", Health.HEALTHY, "ok");

        bench.await("t1", Phase.RUNNING);
    }

    @Test
    void aStartingTaskReportsItsFailedCheckWithoutAnEventUntilItIsHealthy() {
        bench.follow(nodeState(1).with(task("t1").checked()));
        Await.until(
                "the process has started",
                WorkerFixture.LIMIT,
                () -> bench.await("t1", Phase.STARTING).activity().equals(TaskActivity.PROCESS_STARTED));

        bench.engine.failCheck("t1", "/bin/sh: curl: not found\n");

        Await.until(
                "the output is reported",
                WorkerFixture.LIMIT,
                () -> bench.await("t1", Phase.STARTING)
                        .health()
                        .failedCheck()
                        .equals(Optional.of("/bin/sh: curl: not found")));
        assertThat(bench.await("t1", Phase.STARTING).error()).isEmpty();
        bench.engine.health("t1", Health.HEALTHY, "ok");
        assertThat(bench.await("t1", Phase.RUNNING).health().failedCheck()).isEmpty();
    }

    @Test
    void anUnhealthyContainerIsStoppedAndTheTaskFailsWithTheOutputOfTheCheck() {
        bench.follow(nodeState(1).with(task("t1").checked()));
        Await.until("the container was started", WorkerFixture.LIMIT, () -> bench.engine.starts("t1") == 1);
        bench.engine.health("t1", Health.HEALTHY, "ok");
        bench.await("t1", Phase.RUNNING);

        bench.engine.health("t1", Health.UNHEALTHY, "connection refused\n");

        var status = bench.await("t1", Phase.FAILED);
        assertThat(status.error())
                .contains("task: non-zero exit (143): dockerexec: unhealthy container: connection refused");
        assertThat(bench.engine.of("t1").orElseThrow().condition()).isEqualTo(Condition.EXITED);
    }

    @Test
    void withAnExplicitPolicyAProjectsTaskIsStoppedOnlyIfItHasBeenHealthy() {
        startInProject(Restart.Condition.ANY, 0);

        bench.engine.health("t1", Health.UNHEALTHY, "still loading\n");
        awaitError(Optional.of("unhealthy: still loading"));
        bench.engine.health("t1", Health.HEALTHY, "ok");
        assertThat(bench.await("t1", Phase.RUNNING).error()).isEmpty();

        bench.engine.health("t1", Health.UNHEALTHY, "refused");
        bench.await("t1", Phase.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"NONE, 0", "ON_FAILURE, 3"})
    void aProjectsTaskThatMayGetNoReplacementIsNeverStoppedForItsHealth(Restart.Condition condition, int attempts) {
        startInProject(condition, attempts);
        bench.engine.health("t1", Health.HEALTHY, "ok");
        bench.await("t1", Phase.RUNNING);

        bench.engine.health("t1", Health.UNHEALTHY, "refused");
        awaitError(Optional.of("unhealthy: refused"));
        bench.engine.health("t1", Health.HEALTHY, "ok");
        awaitError(Optional.empty());

        assertThat(bench.engine.of("t1").orElseThrow().condition()).isEqualTo(Condition.RUNNING);
    }

    @Test
    void aProjectsTaskWithTheRestartKeyKeepsRunningAndStaysUnhealthyWhileTheEngineFails() {
        bench.follow(nodeState(1).with(task("t1").checked().inProject(Defaults.RESTART)));
        Await.until("the container was started", WorkerFixture.LIMIT, () -> bench.engine.starts("t1") == 1);
        bench.engine.health("t1", Health.HEALTHY, "ok");
        bench.await("t1", Phase.RUNNING);
        bench.engine.health("t1", Health.UNHEALTHY, "maintenance");
        awaitError(Optional.of("unhealthy: maintenance"));

        bench.engine.fail(Verb.INSPECT, new RuntimeFailure(RuntimeFailure.Kind.UNREACHABLE, "timed out"));
        bench.engine.health("t1", Health.UNHEALTHY, "maintenance");
        bench.awaitMessage("t1", "timed out");
        assertThat(bench.status("t1").orElseThrow()).matches(status -> status.unhealthy() && !status.processExited());

        bench.engine.succeed(Verb.INSPECT);
        bench.engine.health("t1", Health.HEALTHY, "ok");
        awaitError(Optional.empty());
        assertThat(bench.engine.of("t1").orElseThrow().condition()).isEqualTo(Condition.RUNNING);
    }

    private void startInProject(Restart.Condition condition, int attempts) {
        bench.follow(nodeState(1)
                .with(task("t1").checked().inProject(new Restart(condition, Duration.ZERO, attempts, Duration.ZERO))));
        Await.until("the container was started", WorkerFixture.LIMIT, () -> bench.engine.starts("t1") == 1);
    }

    private void awaitError(Optional<String> error) {
        Await.until(
                "the error is " + error,
                WorkerFixture.LIMIT,
                () -> bench.status("t1").orElseThrow().error().equals(error));
    }

    @Test
    void anAbsentImageIsPulled() {
        bench.engine.offerImage("app:2");

        bench.follow(nodeState(1).with(task("t1").image("app:2")));

        bench.await("t1", Phase.RUNNING);
    }

    @Test
    void anUnavailableImageRejectsTheTaskWithTheEnginesMessage() {
        bench.follow(nodeState(1).with(task("t1").image("nowhere:1")));

        var status = bench.await("t1", Phase.REJECTED);
        assertThat(status.error()).contains("cannot pull image nowhere:1: pull access denied for nowhere:1");
        assertThat(bench.engine.of("t1")).isEmpty();
    }

    @Test
    void aTaskThatIsPullingCanBeStopped() {
        bench.engine.hold(Verb.PULL);
        bench.follow(nodeState(1).with(task("t1").image("app:2")));
        bench.awaitMessage("t1", "pulling image app:2");

        bench.follow(nodeState(2).with(task("t1").image("app:2").desired(Desired.SHUTDOWN)));

        bench.await("t1", Phase.SHUTDOWN);
        bench.engine.release(Verb.PULL);
    }

    @Test
    void shutdownStopsTheContainerAndKeepsIt() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);

        bench.follow(nodeState(2).with(task("t1").desired(Desired.SHUTDOWN)));

        var status = bench.await("t1", Phase.SHUTDOWN);
        assertThat(status.message()).isEqualTo("shutdown");
        assertThat(status.exitCode()).contains(143);
        assertThat(bench.engine.of("t1").orElseThrow().condition()).isEqualTo(Condition.EXITED);
    }

    @Test
    void removalDeletesTheContainerAndItsFiles() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);

        bench.follow(nodeState(2).with(task("t1").desired(Desired.REMOVE)));

        bench.await("t1", Phase.SHUTDOWN);
        bench.awaitGone("t1");
    }

    @Test
    void anEngineThatDoesNotRespondIsWaitedForAndTheTaskReportsIt() {
        bench.engine.goDown("connection refused");
        bench.follow(nodeState(1).with(task("t1")));

        var waiting = bench.awaitMessage("t1", "cannot reach the Docker Engine at fake: connection refused");
        assertThat(waiting.phase()).isLessThan(Phase.READY);
        assertThat(waiting.error()).as("what ps shows").contains(waiting.message());

        bench.engine.comeBack();

        var running = bench.await("t1", Phase.RUNNING);
        assertThat(running.message()).isEqualTo("started");
        assertThat(running.error()).isEmpty();
    }

    @Test
    void aRunningTaskReportsStartedAgainAfterTheEngineWasUnreachable() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);
        bench.engine.fail(Verb.INSPECT, new RuntimeFailure(Kind.UNREACHABLE, "away"));
        bench.engine.health("t1", Health.NONE, "");
        assertThat(bench.awaitMessage("t1", "away").phase()).isEqualTo(Phase.RUNNING);

        bench.engine.succeed(Verb.INSPECT);

        assertThat(bench.awaitMessage("t1", "started").error()).isEmpty();
    }

    @Test
    void changesDuringAnEngineOutageAreDetectedAfterIt() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);

        bench.engine.goDown("restarting");
        bench.engine.exitWithoutEvent("t1", 1);
        bench.engine.comeBack();

        bench.await("t1", Phase.FAILED);
    }

    @Test
    void aCreatedContainerStartsBeforeTheRestOfItsServiceIsCreated() {
        int tasks = 4 * AgentLimits.MAX_STARTS_IN_FLIGHT;
        var desired = nodeState(1);
        for (int number = 0; number < tasks; number++) {
            desired.with(task("t" + number));
        }
        bench.engine.hold(Verb.CREATE);
        bench.follow(desired);
        // The others report their wait, so they are all in the queue.
        Await.until(
                "the other tasks wait",
                WorkerFixture.LIMIT,
                () -> waiting(tasks, Phase.PREPARING) == tasks - AgentLimits.MAX_STARTS_IN_FLIGHT);

        bench.engine.releaseOne(Verb.CREATE);
        Await.until("the start waits", WorkerFixture.LIMIT, () -> waiting(tasks, Phase.STARTING) == 1);
        bench.engine.releaseOne(Verb.CREATE);

        Await.until("a container has started", WorkerFixture.LIMIT, () -> bench.engine.calls(Verb.START) > 0);
    }

    private long waiting(int tasks, Phase phase) {
        return IntStream.range(0, tasks)
                .mapToObj(number -> bench.status("t" + number))
                .flatMap(Optional::stream)
                .filter(status -> status.phase() == phase && status.message().equals(StartQueue.WAITING))
                .count();
    }

    @Test
    void aTransientFailureIsRetried() {
        bench.engine.failNext(Verb.CREATE, new RuntimeFailure(Kind.BROKEN, "device busy"));
        bench.engine.failNext(Verb.CREATE, new RuntimeFailure(Kind.BROKEN, "device busy"));

        bench.follow(nodeState(1).with(task("t1")));

        bench.await("t1", Phase.RUNNING);
    }

    @Test
    void aPersistentFailureEndsTheTaskAtTheRetryLimit() {
        for (int i = 0; i < 3; i++) {
            bench.engine.failNext(Verb.CREATE, new RuntimeFailure(Kind.BROKEN, "disk full"));
        }

        bench.follow(nodeState(1).with(task("t1")));

        assertThat(bench.await("t1", Phase.REJECTED).error()).contains("disk full");
    }

    @Test
    void aFailingPullEndsTheTaskAtTheRetryLimit() {
        for (int i = 0; i < 3; i++) {
            bench.engine.failNext(Verb.PULL, new RuntimeFailure(Kind.BROKEN, "dial tcp: connection refused"));
        }

        bench.follow(nodeState(1).with(task("t1").image("app:2")));

        assertThat(bench.await("t1", Phase.REJECTED).error())
                .contains("cannot pull image app:2: dial tcp: connection refused");
    }

    @Test
    void aStartThatFailsIsNotTriedTwice() {
        bench.engine.failNext(Verb.START, new RuntimeFailure(Kind.BROKEN, "port is already allocated"));

        bench.follow(nodeState(1).with(task("t1")));

        assertThat(bench.await("t1", Phase.FAILED).error())
                .contains("starting container failed: port is already allocated");
        assertThat(bench.engine.starts("t1")).isZero();
    }

    @Test
    void aMissingBindSourceFailsTheTaskAtItsStart() {
        bench.missingPaths.add(Path.of("/data/absent"));

        bench.follow(nodeState(1)
                .with(task("t1").mount(new MountSpec.Bind("/data/absent", "/data", false, Optional.empty(), false))));

        assertThat(bench.await("t1", Phase.FAILED).error())
                .contains("invalid bind mount source, source path not found: /data/absent");
    }

    @Test
    void aRelativeTargetRejectsTheTask() {
        bench.follow(nodeState(1)
                .with(task("t1").mount(new MountSpec.Tmpfs("data", false, 0, Optional.empty(), List.of()))));

        assertThat(bench.await("t1", Phase.REJECTED).error())
                .contains("invalid mount target, must be an absolute path: data");
    }

    @Test
    void aTaskWaitsForTheNetworkThatItIsOn() {
        bench.follow(nodeState(1).with(task("t1").on("front", "10.0.1.5")));
        bench.awaitMessage("t1", "waiting for network front");

        bench.follow(
                nodeState(2).network("front", "10.0.1.0/24").with(task("t1").on("front", "10.0.1.5")));

        bench.await("t1", Phase.RUNNING);
    }

    @Test
    void portsOfTheNodeAreReported() {
        var port =
                new PortSpec(80, Optional.of(8080), PortSpec.Protocol.TCP, PortSpec.PublishMode.HOST, Optional.empty());

        bench.follow(nodeState(1).with(task("t1").port(port)));

        assertThat(bench.await("t1", Phase.RUNNING).hostPorts())
                .containsExactly(new Status.HostPort(80, 8080, PortSpec.Protocol.TCP));
    }

    @Test
    void aContainerThatAnotherProcessRemovedFailsItsTask() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);

        bench.engine.vanish("t1");

        assertThat(bench.await("t1", Phase.FAILED).error())
                .contains("task: its container was removed outside of stackctl");
        assertThat(bench.engine.of("t1")).isEmpty();
    }

    @Test
    void templatesAreExpandedWithTaskAndNodeFields() {
        var dns = new ContainerDns(
                Optional.of("{{.Node.Hostname}}-{{.Task.Slot}}"),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        var command = Command.OF_IMAGE;
        var environment = new Command(
                command.entrypoint(),
                command.arguments(),
                List.of("NAME={{join \"/\" .Service.Name .Task.ID}}", "PLAIN"),
                command.workingDirectory(),
                command.user(),
                command.groups(),
                false,
                false,
                Optional.empty());

        bench.follow(nodeState(1)
                .with(task("t1")
                        .dns(dns)
                        .command(environment)
                        .mount(new MountSpec.Volume(
                                Optional.of("data-{{.Task.Slot}}"),
                                "/data",
                                false,
                                false,
                                Optional.empty(),
                                Immutable.emptyMap(),
                                Optional.empty()))));

        bench.await("t1", Phase.RUNNING);
        var order = bench.engine.orderOf("t1");
        assertThat(order.hostname()).contains("fake-1");
        assertThat(order.environment()).containsExactly("NAME=web/t1", "PLAIN");
        assertThat(((MountSpec.Volume) order.mounts().getFirst()).name()).contains("data-1");
    }

    @Test
    void aTemplateThatRequestsSomethingUnknownRejectsTheTask() {
        var dns = new ContainerDns(
                Optional.of("{{.Node.Colour}}"), Optional.empty(), List.of(), List.of(), List.of(), List.of());

        bench.follow(nodeState(1).with(task("t1").dns(dns)));

        assertThat(bench.await("t1", Phase.REJECTED).error().orElseThrow())
                .startsWith("cannot expand template {{.Node.Colour}}");
    }

    @Test
    void aFileSubpathOverAFileOfTheImageSuggestsNocopy() {
        var error = "open /var/lib/docker/tmp/safe-mount1054957319: not a directory";
        bench.engine.fail(Verb.CREATE, new RuntimeFailure(Kind.BROKEN, error));

        bench.follow(nodeState(1).with(task("t1")));

        assertThat(bench.await("t1", Phase.REJECTED).error().orElseThrow()).contains(error, "nocopy: true");
    }

    @Test
    void aCurrentEngineMountsTheSubpathOfAProjectVolumeItself() throws RuntimeFailure {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);
        var labels = new TreeMap<>(Map.of(SourceLabel.LABEL, "data"));
        var mount = new MountSpec.Volume(
                Optional.of("data"), "/logs", false, true, Optional.of("logs"), labels, Optional.empty());
        var container = bench.engine.orderOf("t1").withMounts(List.of(mount));

        assertThat(ProjectVolumes.withSubpaths(bench.context(), container).mounts())
                .containsExactly(mount);
    }

    @Test
    void aTaskWhoseContainersAreAllUnusableIsRejectedAndLeavesNone() {
        bench.engine.damageNewContainers(true);
        bench.follow(nodeState(1).with(task("t1")));

        assertThat(bench.await("t1", Phase.REJECTED).error().orElseThrow())
                .contains("may be damaged", "docker image rm");
        assertThat(bench.engine.of("t1")).isEmpty();

        bench.engine.damageNewContainers(false);
        bench.follow(nodeState(2).with(task("t2")));
        bench.await("t2", Phase.RUNNING);
    }
}
