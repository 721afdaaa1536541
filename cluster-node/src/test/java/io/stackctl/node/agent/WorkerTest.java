package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.FileReference;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.AssignedFile.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerTest {
    private static final ContentKey PASSWORD = new ContentKey(Kind.SECRET, "secret-1");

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
    void aTaskThatLeftTheNodeStateLeavesNothingBehind() throws IOException {
        bench.follow(
                nodeState(1).network("front", "10.0.1.0/24").with(task("t1").on("front", "10.0.1.5")));
        bench.await("t1", Phase.RUNNING);
        assertThat(bench.files.tasks()).containsExactly("t1");

        bench.follow(nodeState(2));

        bench.awaitGone("t1");
        Await.until("its network is gone", WorkerFixture.LIMIT, () -> networks() == 0);
        Await.until("its files are gone", WorkerFixture.LIMIT, () -> fileTasks() == 0);
        assertThat(bench.status("t1")).isEmpty();
    }

    @Test
    void aNewLifeOfTheDaemonFindsTheContainersAgainAndStartsNone() {
        bench.follow(nodeState(1).with(task("t1")).with(task("t2")));
        bench.await("t1", Phase.RUNNING);
        bench.await("t2", Phase.RUNNING);

        bench.restartWorker();
        bench.engine.exitWithoutEvent("t2", 3);
        bench.worker.resume(nodeState(1).with(task("t1")).with(task("t2")).build(), Map.of());

        bench.await("t1", Phase.RUNNING);
        assertThat(bench.await("t2", Phase.FAILED).exitCode()).contains(3);
        assertThat(bench.engine.starts("t1")).isEqualTo(1);
    }

    @Test
    void aNodeStateFromDiskCreatesNothingNew() {
        bench.worker.resume(nodeState(1).with(task("t1")).build(), Map.of());
        bench.await("t1", Phase.PREPARING);

        assertThat(bench.engine.of("t1")).isEmpty();

        bench.follow(nodeState(2).with(task("t1")));
        bench.await("t1", Phase.RUNNING);
    }

    @Test
    void aContainerThatIsGoneAfterARestartIsNotRecreated() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);
        var recorded = new TreeMap<>(bench.reporter.statuses());

        bench.restartWorker();
        bench.engine.vanish("t1");
        bench.worker.resume(nodeState(1).with(task("t1")).build(), recorded);

        bench.await("t1", Phase.FAILED);
        bench.follow(nodeState(2).with(task("t1")));
        assertThat(bench.engine.of("t1")).isEmpty();
    }

    @Test
    void unknownContainersOfOursGoAfterACompleteNodeStateOnly() {
        bench.follow(nodeState(5).with(task("t1")));
        bench.await("t1", Phase.RUNNING);
        bench.restartWorker();

        bench.worker.resume(nodeState(5).build(), Map.of());
        bench.worker.apply(nodeState(6).with(task("t2")).build(), Map.of(), false);
        bench.await("t2", Phase.RUNNING);
        assertThat(bench.engine.of("t1")).isPresent();

        bench.follow(nodeState(7).with(task("t2")));
        bench.awaitGone("t1");
    }

    @Test
    void aNodeStateOlderThanOneSeenBeforeRemovesNoUnknownContainer() {
        bench.follow(nodeState(5).with(task("t1")));
        bench.await("t1", Phase.RUNNING);
        bench.restartWorker();
        bench.worker.resume(nodeState(5).build(), Map.of());

        bench.follow(nodeState(4).with(task("t2")));
        bench.await("t2", Phase.RUNNING);

        assertThat(bench.engine.of("t1")).isPresent();
        bench.follow(nodeState(5).with(task("t2")));
        bench.awaitGone("t1");
    }

    @Test
    void aTaskWhosePortAnotherProcessHasIsRejectedBeforeAnythingIsCreated() {
        bench.takenPorts.put(8000, "port 8000/tcp is in use (0.0.0.0) by nginx (pid 812)");
        bench.follow(nodeState(1).with(task("t1")).publishing(task("t1"), 8000));

        var status = bench.await("t1", Phase.REJECTED);

        assertThat(status.error()).contains("port 8000/tcp is in use (0.0.0.0) by nginx (pid 812)");
        assertThat(bench.engine.of("t1")).isEmpty();
    }

    @Test
    void aTaskThatRunsKeepsRunningWhenAnotherProcessTakesItsPort() {
        bench.follow(nodeState(1).with(task("t1")).publishing(task("t1"), 8000));
        bench.await("t1", Phase.RUNNING);
        bench.takenPorts.put(8000, "port 8000/tcp is in use (0.0.0.0)");

        bench.follow(nodeState(2)
                .with(task("t1"))
                .publishing(task("t1"), 8000)
                .with(task("t2").ofService("other")));
        Await.until("another task was started", WorkerFixture.LIMIT, () -> bench.engine.starts("t2") == 1);

        assertThat(bench.await("t1", Phase.RUNNING).error()).isEmpty();
    }

    @Test
    void fourContainersAreStartedAtOneTime() {
        bench.engine.hold(Verb.START);
        var nodeState = nodeState(1);
        for (int i = 0; i < 10; i++) {
            nodeState.with(task("t" + i).slot(new Slot.Replica(i + 1)));
        }

        bench.follow(nodeState);
        Await.until(
                "four starts are pending in the engine", WorkerFixture.LIMIT, () -> bench.engine.held(Verb.START) == 4);

        bench.engine.release(Verb.START);
        for (int i = 0; i < 10; i++) {
            bench.await("t" + i, Phase.RUNNING);
        }
        assertThat(bench.engine.mostAtOnce(Verb.START)).isEqualTo(4);
    }

    @Test
    void aSecretIsAFileOfItsTaskOnceItsContentHasCome() throws IOException {
        bench.follow(nodeState(1).with(withSecret("t1")));
        bench.awaitMessage("t1", "waiting for the content of secret db_password");

        bench.follow(nodeState(2).with(withSecret("t1")).build(), Map.of(PASSWORD, Bytes.of(new byte[] {1, 2, 3})));

        bench.await("t1", Phase.RUNNING);
        var bind = bench.engine.orderOf("t1").files().getFirst();
        assertThat(bind.target()).isEqualTo("/run/secrets/password");
        assertThat(bind.source()).hasBinaryContent(new byte[] {1, 2, 3});
        assertThat(Files.getAttribute(bind.source(), "unix:mode")).isEqualTo(0100440);
    }

    @Test
    void filesAreFoundAgainWithoutTheirContent() {
        bench.follow(nodeState(1).with(withSecret("t1")).build(), Map.of(PASSWORD, Bytes.of(new byte[] {7})));
        bench.await("t1", Phase.RUNNING);

        bench.restartWorker();
        bench.follow(nodeState(1).with(withSecret("t1")));

        bench.await("t1", Phase.RUNNING);
        assertThat(bench.engine.starts("t1")).isEqualTo(1);
        assertThat(directory.resolve("t1").resolve("0")).hasBinaryContent(new byte[] {7});
    }

    private AssignmentBuilder withSecret(String task) {
        return task(task)
                .file(
                        PASSWORD,
                        new FileReference("db_password", Optional.empty(), "password", id("uid"), id("gid"), 0440));
    }

    /** Returns the current user's ID, because only root may change a file's owner. */
    private String id(String which) {
        try {
            return Files.getAttribute(directory, "unix:" + which).toString();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private int networks() {
        try {
            return bench.engine.networks().size();
        } catch (RuntimeFailure failure) {
            throw new AssertionError(failure);
        }
    }

    private int fileTasks() {
        try {
            return bench.files.tasks().size();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
