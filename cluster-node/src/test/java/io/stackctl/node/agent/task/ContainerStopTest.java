package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.LIMIT;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.ContainerState.Health;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Containers that survive the engine's attempts to kill them. */
class ContainerStopTest {
    private static final String CAUSE = "tried to kill container, but did not receive an exit event";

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

    private static MountSpec volume(boolean readOnly) {
        return new MountSpec.Volume(
                Optional.of("db"), "/data", readOnly, false, Optional.empty(), Immutable.emptyMap(), Optional.empty());
    }

    private void runUnkillable(AssignmentBuilder old) {
        bench.follow(nodeState(1).with(old));
        bench.await("old", Phase.RUNNING);
        bench.engine.fail(Verb.STOP, new RuntimeFailure(RuntimeFailure.Kind.BROKEN, CAUSE));
    }

    private void shutDown(AssignmentBuilder old) {
        runUnkillable(old);
        bench.worker.apply(nodeState(2).with(old.desired(Desired.SHUTDOWN)).build(), Map.of(), false);
        bench.awaitMessage("old", Task.STOP_FAILURE);
    }

    /** Lets a day pass, and returns once the runner has judged a failed stop after that. */
    private void muchLater() {
        bench.clock.pass(Duration.ofDays(1));
        int before = bench.engine.calls(Verb.STOP);
        Await.until("the stop is retried", LIMIT, () -> bench.engine.calls(Verb.STOP) > before + 2);
    }

    @Test
    void aTaskThatWritesNothingEndsAfterABoundedTimeAndItsContainerIsStillStoppedLater() {
        shutDown(task("old").mount(volume(true)));
        assertThat(bench.status("old").orElseThrow().error()).contains(Task.STOP_FAILURE + CAUSE);

        bench.clock.pass(Duration.ofSeconds(40));

        assertThat(bench.await("old", Phase.SHUTDOWN).error().orElseThrow()).contains("left on its node", CAUSE);
        bench.engine.succeed(Verb.STOP);
        Await.until(
                "the container has exited",
                LIMIT,
                () -> bench.engine.of("old").orElseThrow().condition() == Condition.EXITED);
    }

    @Test
    void aWriterEndsOnlyWithItsContainer() {
        shutDown(task("old").mount(volume(false)));

        muchLater();

        assertThat(bench.await("old", Phase.RUNNING).error().orElseThrow()).contains("may still write to volume db");
        bench.engine.succeed(Verb.STOP);
        assertThat(bench.await("old", Phase.SHUTDOWN).error()).isEmpty();
    }

    @Test
    void aWritableSystemDirectoryCountsAsData() {
        shutDown(task("old").mount(new MountSpec.Bind("/etc/letsencrypt", "/certs", false, Optional.empty(), false)));

        muchLater();

        assertThat(bench.await("old", Phase.RUNNING).error().orElseThrow())
                .contains("may still write to directory /etc/letsencrypt");
    }

    @Test
    void anUnhealthyWriterStopsServingButIsNotReplaced() {
        bench.follow(nodeState(1).with(task("old").checked().mount(volume(false))));
        Await.until("the container was started", LIMIT, () -> bench.engine.starts("old") == 1);
        bench.engine.health("old", Health.HEALTHY, "ok");
        bench.await("old", Phase.RUNNING);
        bench.engine.fail(Verb.STOP, new RuntimeFailure(RuntimeFailure.Kind.BROKEN, CAUSE));

        bench.engine.health("old", Health.UNHEALTHY, "timeout");
        bench.awaitMessage("old", Task.STOP_FAILURE);
        muchLater();

        assertThat(bench.await("old", Phase.RUNNING).processExited()).isTrue();
        bench.engine.succeed(Verb.STOP);
        bench.await("old", Phase.FAILED);
    }

    @Test
    void aStaleWriterKeepsItsVolumeEvenIfTheEngineNeverRespondsToTheStop() {
        bench.close();
        bench = new WorkerFixture(directory, Duration.ofMillis(200));
        bench.follow(
                nodeState(1).with(task("old").stop("SIGTERM", Duration.ZERO).mount(volume(false))));
        bench.await("old", Phase.RUNNING);
        bench.engine.hold(Verb.STOP);

        assertOnlyTheWriterWaits();

        bench.engine.release(Verb.STOP);
        bench.await("new", Phase.RUNNING);
    }

    @Test
    void aWriterThatARestartedDaemonDoesNotKnowKeepsItsVolume() {
        bench.close();
        bench = new WorkerFixture(
                directory, AgentLimits.UNKNOWN_TASK_GRACE.negated().plusMillis(500));
        runUnkillable(task("old").mount(volume(false)));
        bench.restartWorker();

        assertOnlyTheWriterWaits();

        bench.engine.succeed(Verb.STOP);
        bench.await("new", Phase.RUNNING);
    }

    private void assertOnlyTheWriterWaits() {
        bench.follow(nodeState(5).with(task("new").mount(volume(false))).with(task("other")));
        bench.await("other", Phase.RUNNING);
        bench.awaitMessage("new", "waiting for exclusive use of volume db: the container of task old has not stopped");
        assertThat(bench.engine.starts("new")).isZero();
    }

    @Test
    void aReturningNodeStartsOtherTasksButNoSecondWriter() {
        bench.close();
        bench = new WorkerFixture(directory, Duration.ofSeconds(1));
        runUnkillable(task("old").stop("SIGTERM", Duration.ZERO).mount(volume(false)));

        assertOnlyTheWriterWaits();
        bench.engine.succeed(Verb.STOP);
        bench.await("new", Phase.RUNNING);
    }
}
