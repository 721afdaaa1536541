package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.limits.Limits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * While a node was unreachable, the managers replaced task {@code old} with task {@code new}, possibly on the same
 * volume.
 */
class StaleTaskBarrierTest {
    private static final String WAITS = "waiting for stale tasks on this node to stop: task old";

    @TempDir
    Path directory;

    private WorkerFixture bench;

    @BeforeEach
    void open() {
        bench = new WorkerFixture(directory);
    }

    @AfterEach
    void close() {
        bench.engine.release(Verb.STOP);
        bench.close();
    }

    /** Waits until the old task is being stopped. The stop blocks until the test releases it. */
    private void oldIsBeingStopped() {
        Await.until("old is being stopped", WorkerFixture.LIMIT, () -> bench.engine.held(Verb.STOP) == 1);
    }

    private void runOld() {
        bench.follow(nodeState(1).with(task("old")));
        bench.await("old", Phase.RUNNING);
        bench.engine.hold(Verb.STOP);
    }

    private void newStartsOnlyAfterOldHasStopped(String why) {
        bench.awaitMessage("new", why);
        assertThat(bench.engine.starts("new")).isZero();
        bench.engine.release(Verb.STOP);
        bench.await("new", Phase.RUNNING);
        bench.awaitGone("old");
    }

    @Test
    void aDaemonThatStartsEndsTheOldTaskFirst() {
        runOld();
        bench.restartWorker();
        bench.worker.resume(nodeState(1).with(task("old")).build(), Map.of());
        bench.follow(nodeState(5).with(task("new")));
        newStartsOnlyAfterOldHasStopped(WAITS);
    }

    @Test
    void aDaemonThatStartsWithoutMemoryEndsUnknownContainersFirst() {
        runOld();
        bench.restartWorker();
        bench.follow(nodeState(5).with(task("new")));
        newStartsOnlyAfterOldHasStopped("waiting for this node to check for stale containers");
    }

    @Test
    void aNodeThatWasCutOffEndsTheOldTaskFirst() {
        runOld();
        bench.follow(nodeState(5).with(task("new")));
        newStartsOnlyAfterOldHasStopped(WAITS);
    }

    @Test
    void aTaskThatShallStopAndStayForItsLogComesFirstToo() {
        runOld();
        bench.follow(nodeState(5).with(task("old").desired(Desired.SHUTDOWN)).with(task("new")));
        bench.awaitMessage("new", WAITS);
        bench.engine.release(Verb.STOP);
        bench.await("new", Phase.RUNNING);
        bench.await("old", Phase.SHUTDOWN);
    }

    @Test
    void anUpdateWhileTheNodeIsThereWaitsForNothingNorDoesANewSessionInItsMidst() {
        runOld();
        var update = nodeState(2).with(task("old").desired(Desired.SHUTDOWN)).with(task("new"));
        bench.worker.apply(update.build(), Map.of(), false);
        bench.await("new", Phase.RUNNING);

        bench.follow(update.with(task("newer")));
        bench.await("newer", Phase.RUNNING);
        oldIsBeingStopped();
    }

    @Test
    void anEngineThatDoesNotStopTheOldTaskDoesNotKeepOthersForEver() {
        bench.close();
        bench = new WorkerFixture(directory, Duration.ZERO);
        bench.follow(nodeState(1).with(task("old").stop("SIGTERM", Duration.ZERO)));
        bench.await("old", Phase.RUNNING);
        bench.engine.hold(Verb.STOP);
        bench.follow(nodeState(5).with(task("new")));
        bench.await("new", Phase.RUNNING);
        oldIsBeingStopped();
    }

    @Test
    void aTaskThatWasInstructedToStopBeforeTheNodeWasLostStillComesFirst() {
        runOld();
        var session = bench.worker.disconnections();
        session.sessionStarted(Limits.HEARTBEAT_INTERVAL);
        session.pollPossiblyMarkedDown();
        bench.worker.apply(nodeState(2).build(), Map.of(), false);
        oldIsBeingStopped();

        bench.clock.pass(Duration.ofSeconds(20));
        session.sessionStarted(Limits.HEARTBEAT_INTERVAL);
        bench.follow(nodeState(5).with(task("new")));
        newStartsOnlyAfterOldHasStopped(WAITS);
    }

    @Test
    void theTimeToStopBeginsWhenTheEngineResponds() {
        bench.close();
        bench = new WorkerFixture(directory, Duration.ZERO);
        bench.follow(nodeState(1).with(task("old").stop("SIGTERM", Duration.ZERO)));
        bench.await("old", Phase.RUNNING);
        bench.engine.hold(Verb.STOP);
        bench.engineResponds = false;
        bench.follow(nodeState(5).with(task("new")));
        bench.awaitMessage("new", WAITS);
        int requested = bench.engineQueried.get();
        Await.until(
                "the timeout expired more than once",
                WorkerFixture.LIMIT,
                () -> bench.engineQueried.get() > requested + 10);
        assertThat(bench.engine.starts("new")).isZero();

        bench.engineResponds = true;
        bench.await("new", Phase.RUNNING);
    }
}
