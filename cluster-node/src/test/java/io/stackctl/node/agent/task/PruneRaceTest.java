package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A prune removes something between two calls of the agent, before any event reports it. */
class PruneRaceTest {
    private final WorkerFixture bench;

    PruneRaceTest(@TempDir Path directory) {
        bench = new WorkerFixture(directory);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private void assign() {
        bench.follow(
                nodeState(1).network("front", "10.0.1.0/24").with(task("t1").on("front", "10.0.1.5")));
    }

    @Test
    void aNetworkThatVanishesBeforeTheContainerIsCreatedIsRecreated() throws RuntimeFailure {
        bench.engine.hold(Verb.CREATE);
        assign();
        Await.until("the container is being created", WorkerFixture.LIMIT, () -> bench.engine.held(Verb.CREATE) == 1);

        bench.engine.removeNetwork("front");
        bench.engine.release(Verb.CREATE);

        bench.await("t1", Phase.RUNNING);
        assertThat(bench.engine.networks()).containsExactly("front");
    }

    @Test
    void aContainerThatVanishesBeforeItsStartIsRecreated() {
        bench.engine.hold(Verb.START);
        assign();
        Await.until("the container is being started", WorkerFixture.LIMIT, () -> bench.engine.held(Verb.START) == 1);

        bench.engine.vanish("t1");
        bench.engine.release(Verb.START);

        assertThat(bench.await("t1", Phase.RUNNING).error()).isEmpty();
        assertThat(bench.engine.starts("t1")).isEqualTo(1);
    }

    @Test
    void aStartThatNeverFindsItsNetworkFailsTheTaskInTheEnd() {
        bench.engine.fail(Verb.START, new RuntimeFailure(Kind.NOT_FOUND, "network front not found"));

        assign();

        assertThat(bench.await("t1", Phase.FAILED).error())
                .contains("starting container failed: network front not found");
    }
}
