package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.node.FakeMemoryMount;
import io.stackctl.node.agent.lease.LeaseGuards;
import io.stackctl.node.agent.lease.Leases;
import io.stackctl.node.agent.task.ContainerRuns;
import io.stackctl.node.agent.task.Reporter;
import io.stackctl.node.agent.task.TaskSockets;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.dataplane.PortProbe;
import io.stackctl.node.dataplane.tunnel.NetworkJoiner;
import io.stackctl.node.docker.LastRun;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.DockerRuntime;
import io.stackctl.node.docker.mount.SecretFiles;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.Restart;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator runs Docker commands on the agent's containers and networks. */
@Tag("e2e")
class DockerCommandsTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String NETWORK = "manual";
    private static final String ADDRESS = "10.117.9.10";

    private static TestEngine engine;

    private final Reporter reporter = new Reporter();
    private final TestBootClock clock = new TestBootClock();
    private final AtomicInteger dataPlaneUpdates = new AtomicInteger();
    private final DockerRuntime runtime;
    private final Worker worker;
    private final DesiredStateApplier follower;
    private long revision;

    @BeforeAll
    static void boot() {
        engine = TestEngine.start();
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    DockerCommandsTest(@TempDir Path directory) throws IOException {
        runtime = new DockerRuntime(URI.create(engine.host()), WorkerFixture.OWNER);
        var files = SecretFiles.open(directory.resolve("secrets"), new FakeMemoryMount());
        var leaseFile = directory.resolve("lease");
        var leases = new Leases(
                clock, leaseFile, new LeaseGuards(directory.resolve("guards"), leaseFile, directory.resolve("proc")));
        worker = Worker.create(
                WorkerFixture.OWNER,
                runtime,
                files,
                NetworkJoiner.NONE,
                PortProbe.ALL_FREE,
                reporter,
                leases,
                InstantSource.system(),
                TaskSockets.UNCHANGED,
                UsedVolumes.NONE,
                new ContainerRuns(directory.resolve("containers")));
        var disk = new LocalState(directory.resolve("assignment"));
        follower = new DesiredStateApplier(worker, reporter, _ -> dataPlaneUpdates.incrementAndGet(), disk, _ -> {});
        worker.start();
        follower.start();
    }

    @AfterEach
    void close() {
        follower.close();
        worker.close();
        runtime.close();
        engine.clear();
    }

    @Test
    void aPrunedNetworkIsRecreatedAndLaterTasksRun() {
        var job = task("t1").image(TestImages.EXIT).on(NETWORK, "10.117.9.11");
        assign(job);
        await("t1", Phase.FAILED);
        Await.until("the data plane is set up", LIMIT, () -> dataPlaneUpdates.get() > 0);
        int updates = dataPlaneUpdates.get();

        assertThat(docker("system", "prune", "-f")).contains(NETWORK);

        Await.until("the data plane is set up again", LIMIT, () -> dataPlaneUpdates.get() > updates);
        assertThat(docker("network", "ls", "--format", "{{.Name}}")).contains(NETWORK);
        assign(job, idle("t2"));
        await("t2", Phase.RUNNING);
        assertThat(await("t1", Phase.FAILED).error()).contains("task: non-zero exit (1)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"system", "container", "network"})
    void aTaskThatWaitsToStartSurvivesAPrune(String kind) {
        assign(idle("t1").desired(Desired.READY));
        await("t1", Phase.READY);

        docker(kind, "prune", "-f");
        assign(idle("t1"));

        assertThat(docker("ps", "-q", "--no-trunc", "-f", "id=" + container("t1", Phase.RUNNING)))
                .hasSize(1);
    }

    @Test
    void aContainerThatIsStartedBeforeItsTurnIsRemovedAndRecreatedLater() {
        assign(idle("t1").desired(Desired.READY));
        var early = container("t1", Phase.READY);

        docker("start", early);

        Await.until("the container is removed", LIMIT, () -> docker("ps", "-aq").isEmpty());
        assign(idle("t1"));
        assertThat(container("t1", Phase.RUNNING)).isNotEqualTo(early);
    }

    /** These are the two steps of {@code docker restart}, once the agent has seen the first. */
    @Test
    void theContainerOfAnEndedTaskIsStoppedWhenItIsStartedAgain() {
        assign(idle("t1"));
        var container = container("t1", Phase.RUNNING);
        docker("kill", container);
        await("t1", Phase.FAILED);

        docker("start", container);

        Await.until("no container runs", LIMIT, () -> docker("ps", "-q").isEmpty());
        assertThat(await("t1", Phase.FAILED).exitCode()).contains(137);
    }

    @Test
    void aStoppedContainerFailsItsTaskEvenIfItExitsWithZero() {
        assign(idle("t1").image(TestImages.ECHO));
        var container = container("t1", Phase.RUNNING);
        Await.until(
                "the container handles SIGTERM",
                LIMIT,
                () -> docker("exec", container, "cat", "/www/version").contains("1"));

        docker("stop", container);

        assertThat(await("t1", Phase.FAILED).error()).contains("task: its container was stopped on the node");
    }

    @Test
    void theEngineTellsHowARunEndedEvenAfterItHasDroppedTheEvents() throws Exception {
        assign(idle("t1").inProject(new Restart(Restart.Condition.ANY, Duration.ZERO, 0, Duration.ZERO)));
        String id = container("t1", Phase.RUNNING);
        docker("stop", "-t", "0", id);
        LastRun stopped = runtime.lastRun(id).orElseThrow();
        assertThat(stopped.ending()).isEqualTo(LastRun.Ending.STOPPED);

        // The engine keeps 256 events, and each of these calls causes one.
        for (int event = 0; event < 260; event++) {
            runtime.rename(id, "name" + event);
        }
        assertThat(runtime.lastRun(id)).contains(stopped);

        docker("start", id);
        assertThat(runtime.lastRun(id).orElseThrow().id()).isNotEqualTo(stopped.id());
        docker("kill", id);
        assertThat(await("t1", Phase.FAILED).exitCode()).contains(137);
    }

    @Test
    void aRenamedContainerGetsItsNameBackAndKeepsRunning() {
        assign(idle("t1"));
        var container = container("t1", Phase.RUNNING);

        docker("rename", container, "other");

        Await.until(
                "the name is restored",
                LIMIT,
                () -> docker("ps", "--format", "{{.Names}}").contains("web.1.t1"));
        assertThat(container("t1", Phase.RUNNING)).isEqualTo(container);
    }

    @Test
    void aPausedContainerIsUnpausedAndNotTakenForUnhealthy() {
        assign(idle("t1").image(TestImages.HEALTH));
        var container = container("t1", Phase.RUNNING);

        docker("pause", container);

        Await.until("the container is healthy again", LIMIT, () -> {
            clock.pass(AgentLimits.PAUSE_TIMEOUT);
            return docker("inspect", "-f", "{{.State.Status}} {{.State.Health.Status}}", container)
                    .contains("running healthy");
        });
        assertThat(container("t1", Phase.RUNNING)).isEqualTo(container);
    }

    @Test
    void aBackupsPauseOutlastsTheLimitButDoesNotDelayAStop() throws RuntimeFailure {
        assign(idle("t1").image(TestImages.HEALTH));
        var container = container("t1", Phase.RUNNING);
        try (var _ = runtime.pause(List.of(container), LIMIT)) {
            var end = Instant.now().plus(AgentLimits.PAUSE_POLL_INTERVAL.multipliedBy(2));
            Await.until("the runner has polled", LIMIT, () -> {
                clock.pass(AgentLimits.PAUSE_TIMEOUT);
                return Instant.now().isAfter(end);
            });
            assertThat(runtime.inspect(container).orElseThrow().paused()).isTrue();
            assertThat(container("t1", Phase.RUNNING)).isEqualTo(container);
            runtime.stop(container, LIMIT);
            assertThat(runtime.inspect(container).orElseThrow().exitCode())
                    .as("not killed")
                    .isNotEqualTo(137);
            assertThat(docker("ps", "-q")).isEmpty();
        }
    }

    @Test
    void aDisconnectedContainerIsStoppedAndItsTaskFails() {
        assign(idle("t1"));

        docker("network", "disconnect", NETWORK, container("t1", Phase.RUNNING));

        assertThat(await("t1", Phase.FAILED).error())
                .contains("task: its container was disconnected from network " + NETWORK);
        assertThat(docker("ps", "-q")).isEmpty();
    }

    @Test
    void aRemovedContainerFailsItsTaskAndIsNotRecreated() {
        assign(idle("t1"));

        docker("rm", "-f", container("t1", Phase.RUNNING));

        await("t1", Phase.FAILED);
        assertThat(docker("ps", "-aq")).isEmpty();
    }

    private static AssignmentBuilder idle(String id) {
        return task(id).image(TestImages.IDLE).on(NETWORK, ADDRESS);
    }

    private void assign(AssignmentBuilder... tasks) {
        var builder = WorkerFixture.nodeState(++revision).network(NETWORK, "10.117.9.0/24");
        for (var task : tasks) {
            builder = builder.with(task);
        }
        var desired = builder.build();
        worker.apply(desired, Map.of(), true);
        follower.apply(desired);
    }

    private String container(String task, Phase phase) {
        return await(task, phase).container().orElseThrow();
    }

    private Status await(String task, Phase phase) {
        return Await.value(
                task + " is " + phase,
                LIMIT,
                () -> Optional.ofNullable(reporter.statuses().get(WorkerFixture.key(task)))
                        .filter(status -> status.phase() == phase));
    }

    private static List<String> docker(String... arguments) {
        var command = Stream.concat(
                Stream.of(Commands.path("docker", "docker.io"), "-H", engine.host()), Stream.of(arguments));
        return Commands.output(command.toArray(String[]::new));
    }
}
