package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.Restart;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project's task starts the container that task {@code t1} has created. */
@Tag("slow")
class ContainerHandoverTest {
    private final Path directory;
    private final WorkerFixture bench;
    private final String container;
    private long revision;

    ContainerHandoverTest(@TempDir Path directory) {
        this.directory = directory;
        bench = new WorkerFixture(directory);
        assign(first(Desired.RUNNING));
        container = bench.await("t1", Phase.RUNNING).container().orElseThrow();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void theNextTaskWaitsForTheContainerAndGivesItItsNameAndAddress() {
        assign(first(Desired.RUNNING), next(Desired.READY));
        assertThat(bench.await("t2", Phase.READY).container()).isEmpty();

        bench.engine.hold(Verb.STOP);
        assign(first(Desired.SHUTDOWN), next(Desired.RUNNING));
        bench.awaitMessage("t2", ContainerHandover.WAIT_MESSAGE);
        bench.engine.release(Verb.STOP);

        assertThat(bench.await("t2", Phase.RUNNING).container()).contains(container);
        assertThat(state().name()).endsWith(".t2");
        assertThat(state().addresses().orElseThrow()).map(Object::toString).containsExactly("10.0.0.3");
        assertThat(bench.engine.calls(Verb.CREATE)).isOne();
    }

    @Test
    void eachTaskReportsTheExitOfItsOwnRun() {
        crashAndContinue();

        bench.engine.exit("t1", 4);

        Status failed = bench.await("t2", Phase.FAILED);
        assertThat(failed.exitCode()).contains(4);
        assertThat(failed.error().orElseThrow()).contains("files from an earlier run");
        assertThat(bench.await("t1", Phase.FAILED).exitCode()).contains(3);
        assertThat(bench.await("t1", Phase.FAILED).error().orElseThrow()).doesNotContain("earlier run");
    }

    @Test
    void aDaemonThatRestartsBeforeTheStartStillStartsTheContainer() {
        bench.engine.exit("t1", 0);
        bench.await("t1", Phase.COMPLETE);
        bench.engine.hold(Verb.START);
        assign(first(Desired.SHUTDOWN), next(Desired.RUNNING));
        Await.until("the start is requested", WorkerFixture.LIMIT, () -> bench.engine.held(Verb.START) == 1);

        bench.restartWorker();
        bench.engine.release(Verb.START);
        assign(first(Desired.SHUTDOWN), next(Desired.RUNNING));

        assertThat(bench.await("t2", Phase.RUNNING).container()).contains(container);
        assertThat(bench.engine.starts("t1")).isEqualTo(2);
    }

    @Test
    void aRestartedDaemonLeavesTheContainerToTheTaskThatHasIt() {
        crashAndContinue();

        bench.restartWorker();
        assign(first(Desired.SHUTDOWN), next(Desired.RUNNING));

        bench.await("t1", Phase.SHUTDOWN);
        bench.await("t2", Phase.RUNNING);
        assertThat(state().condition()).isEqualTo(Condition.RUNNING);
        assertThat(bench.engine.starts("t1")).isEqualTo(2);
    }

    @Test
    void theContainerAndItsFilesLastUntilNoTaskRefersToThem() {
        assign(first(Desired.REMOVE));
        bench.await("t1", Phase.SHUTDOWN);
        assign(next(Desired.READY));
        Await.until("t1 is gone", WorkerFixture.LIMIT, () -> bench.worker.taskCount() == 1);

        assign(next(Desired.RUNNING));
        assertThat(bench.await("t2", Phase.RUNNING).container()).contains(container);
        assertThat(directory.resolve("t1")).exists();

        assign();
        bench.awaitGone("t1");
        Await.until("the files are gone", WorkerFixture.LIMIT, () -> Files.notExists(directory.resolve("t1")));
    }

    @Test
    void aContainerThatWasRemovedIsCreatedAgainWithAWarning() {
        assign(first(Desired.SHUTDOWN));
        bench.await("t1", Phase.SHUTDOWN);
        bench.engine.vanish("t1");

        assign(first(Desired.SHUTDOWN), next(Desired.RUNNING));

        Status status = bench.await("t2", Phase.RUNNING);
        assertThat(status.container().orElseThrow()).isNotEqualTo(container);
        assertThat(status.warnings()).singleElement().asString().contains("was removed from its node");
    }

    @Test
    void aContainerThatCannotStartIsKeptAndTheErrorNamesTheWayOut() {
        bench.engine.fail(Verb.START, new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "no such user"));

        assign(first(Desired.SHUTDOWN), next(Desired.RUNNING));

        assertThat(bench.await("t2", Phase.FAILED).error().orElseThrow())
                .contains("no such user", "up --force-recreate");
        assertThat(state().container()).isEqualTo(container);
    }

    @Test
    void aNetworkThatIsPrunedJustBeforeTheStartCostsNoFiles() {
        bench.engine.failNext(Verb.START, new RuntimeFailure(RuntimeFailure.Kind.NOT_FOUND, "network net not found"));

        crashAndContinue();

        assertThat(state().container()).isEqualTo(container);
    }

    private void crashAndContinue() {
        bench.engine.exit("t1", 3);
        bench.await("t1", Phase.FAILED);
        assign(first(Desired.SHUTDOWN), next(Desired.RUNNING));
        bench.await("t2", Phase.RUNNING);
    }

    private ContainerState state() {
        return bench.engine.of("t1").orElseThrow();
    }

    private static AssignmentBuilder first(Desired desired) {
        return inProject("t1", desired).on("net", "10.0.0.2");
    }

    private static AssignmentBuilder next(Desired desired) {
        return inProject("t2", desired).on("net", "10.0.0.3").continuing("t1");
    }

    private static AssignmentBuilder inProject(String id, Desired desired) {
        return task(id).desired(desired)
                .inProject(new Restart(Restart.Condition.ANY, Duration.ZERO, 0, Duration.ZERO))
                .label(Namespace.LABEL, "shop");
    }

    private void assign(AssignmentBuilder... tasks) {
        NodeStateBuilder state = nodeState(++revision).network("net", "10.0.0.0/24");
        Stream.of(tasks).forEach(state::with);
        bench.follow(state);
    }
}
