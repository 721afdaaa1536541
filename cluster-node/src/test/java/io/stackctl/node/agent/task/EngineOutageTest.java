package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.limits.AgentLimits;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what happens to tasks when their engine stops responding. */
class EngineOutageTest {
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
    void aTaskWhoseProcessLivesStaysHoweverLongItsEngineIsSilent() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);
        bench.engine.goDown("stopped");
        bench.awaitMessage("t1", "cannot reach the Docker Engine at fake: stopped");
        bench.clock.pass(AgentLimits.ENGINE_GRACE.multipliedBy(10));
        bench.worker.apply(nodeState(2).with(task("t1")).with(task("t2")).build(), Map.of(), false);
        bench.awaitMessage("t2", "cannot reach the Docker Engine");
        // The task reports the outage shortly before the grace period begins.
        Await.until("the grace period has ended", WorkerFixture.LIMIT, () -> {
            bench.clock.pass(AgentLimits.ENGINE_GRACE);
            return bench.status("t2")
                    .filter(status -> status.phase() == Phase.ORPHANED)
                    .isPresent();
        });
        assertThat(bench.await("t2", Phase.ORPHANED).error())
                .contains("the Docker Engine on its node stopped responding");
        assertThat(bench.await("t1", Phase.RUNNING).processExited()).isFalse();

        bench.engine.comeBack();
        bench.awaitMessage("t1", "started");
        assertThat(bench.engine.starts("t1")).isEqualTo(1);
    }

    @Test
    void aTaskWhoseProcessEndedWithTheEngineServesNothingAndIsLostAfterAWhile() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);
        bench.engine.goDown("stopped");
        bench.engine.exitWithoutEvent("t1", 0);
        Await.until(
                "the task is halted",
                WorkerFixture.LIMIT,
                () -> bench.await("t1", Phase.RUNNING).processExited());

        bench.clock.pass(AgentLimits.ENGINE_GRACE);
        bench.await("t1", Phase.ORPHANED);
    }

    @Test
    void aTaskThatShallStopHasWhenItsProcessIsGoneWhateverTheEngineReports() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);
        bench.engine.goDown("stopped");
        bench.engine.exitWithoutEvent("t1", 0);
        bench.follow(nodeState(2).with(task("t1").desired(Desired.REMOVE)));
        bench.await("t1", Phase.SHUTDOWN);

        bench.engine.comeBack();
        bench.awaitGone("t1");
    }
}
