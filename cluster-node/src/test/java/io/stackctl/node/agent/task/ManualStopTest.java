package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.docker.EngineEvent;
import io.stackctl.node.docker.LastRun;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.Restart;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project's container is stopped and started through the engine, and the daemon misses the events. */
@Tag("slow")
class ManualStopTest {
    private final Path directory;
    private final WorkerFixture bench;
    private final String container;

    ManualStopTest(@TempDir Path directory) {
        this.directory = directory;
        bench = new WorkerFixture(directory);
        assign();
        container = bench.await("t1", Phase.RUNNING).container().orElseThrow();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void aStopWhileTheDaemonIsDownIsKept() throws RuntimeFailure {
        bench.worker.close();
        bench.engine.stop(container, Duration.ZERO);
        restartDaemon();

        awaitHeld(true);
    }

    @Test
    void aCrashAfterAMissedStartFailsTheTask() throws RuntimeFailure {
        stopWithEvent();
        bench.engine.startWithoutEvent("t1");
        bench.engine.emit(new EngineEvent.OfContainer("t1", "health_status"));
        awaitHeld(false);

        bench.engine.exit("t1", 1);

        assertThat(bench.await("t1", Phase.FAILED).exitCode()).contains(1);
    }

    @Test
    void aStartAndACrashWhileTheDaemonIsDownFailTheTask() throws RuntimeFailure {
        stopWithEvent();
        bench.worker.close();
        bench.engine.startWithoutEvent("t1");
        bench.engine.exit("t1", 1);
        restartDaemon();

        assertThat(bench.await("t1", Phase.FAILED).exitCode()).contains(1);
    }

    @Test
    void theAgentsOwnStopIsNotManualAfterARestartOfTheDaemon() {
        Path record = directory.resolve("stopped-by");
        new ManualStop(record).recordStopByAgent();

        assertThat(new ManualStop(record).stoppedBy(new LastRun("1", LastRun.Ending.STOPPED)))
                .isEmpty();
    }

    @Test
    void anAnnouncementNamesTheCallerOfOneRunOnly() {
        var stop = new ManualStop(directory.resolve("stopped-by"));
        stop.announce("alice");

        assertThat(stop.stoppedBy(new LastRun("1", LastRun.Ending.SIGNALED))).contains("alice");
        assertThat(stop.stoppedBy(new LastRun("1", LastRun.Ending.EXITED))).contains("alice");
        assertThat(stop.stoppedBy(new LastRun("2", LastRun.Ending.EXITED))).isEmpty();
    }

    private void stopWithEvent() throws RuntimeFailure {
        synchronized (bench.engine) {
            bench.engine.emit(new EngineEvent.Terminating(container));
            bench.engine.stop(container, Duration.ZERO);
            bench.engine.emit(new EngineEvent.OfContainer("t1", "stop"));
        }
        awaitHeld(true);
    }

    private void awaitHeld(boolean held) {
        Await.until(
                "the task is " + (held ? "held" : "released"),
                Duration.ofSeconds(5),
                () -> bench.status("t1")
                        .filter(status -> status.hasError(TaskError.Stopped.class) == held)
                        .isPresent());
    }

    private void restartDaemon() {
        bench.restartWorker();
        assign();
    }

    private void assign() {
        bench.follow(nodeState(1)
                .with(task("t1").inProject(new Restart(Restart.Condition.ANY, Duration.ZERO, 0, Duration.ZERO))));
    }
}
