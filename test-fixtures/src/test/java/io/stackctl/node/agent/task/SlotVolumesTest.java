package io.stackctl.node.agent.task;

import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.e2e.DirectoryVolumes;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.docker.ContainerState.Health;
import io.stackctl.node.docker.EngineVolumes.Volume;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.SlotVolumeNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node keeps of the anonymous volumes of a plain stack's replica. */
class SlotVolumesTest {
    private static final SlotVolumeNames NAMES = SlotVolumeNames.ofReplica("web", 1);
    private static final String DATA = "/data";
    private static final String LOGS = "/var/log/app";
    private static final String PREVIOUS = NAMES.renewed(RenewedVolumes.EARLIER_RELEASE, LOGS);

    private final List<AssignmentBuilder> tasks = new ArrayList<>();
    private WorkerFixture bench;
    private DirectoryVolumes volumes;
    private int revision;

    @BeforeEach
    void startWorker(@TempDir Path directory) throws IOException {
        bench = new WorkerFixture(Files.createDirectory(directory.resolve("files")));
        volumes = new DirectoryVolumes(directory.resolve("volumes"));
        bench.engine.useVolumes(volumes);
    }

    @AfterEach
    void stopWorker() {
        bench.close();
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void theTaskThatEndsLastHasTheData(String survivor, String failed) throws IOException {
        run(task("a"), DATA, engineName("a"), Phase.RUNNING);
        run(task("b"), DATA, engineName("b"), Phase.RUNNING);
        volumes.write(engineName(survivor), "rows");
        volumes.write(engineName(failed), "first start");
        fail(failed);

        fail(survivor);

        assertThat(volumes.read(NAMES.data(1, DATA))).isEqualTo("rows");
        assertThat(volumes.read(NAMES.displaced(DATA))).isEqualTo("first start");
    }

    @Test
    void aTaskWithoutFilesDoesNotCostAnEarlierTaskItsData() throws Exception {
        run(task("a"), DATA, engineName("a"), Phase.RUNNING);
        run(task("b"), DATA, engineName("b"), Phase.RUNNING);
        volumes.write(engineName("b"), "rows");
        bench.worker.close();
        bench.engine.exit("b", 1);
        bench.engine.exit("a", 1);

        settle();

        assertThat(volumes.read(NAMES.data(1, DATA))).isEqualTo("rows");
    }

    @Test
    void anEarlierTaskDoesNotDisplaceTheDataOfALaterOne() throws Exception {
        run(task("a"), DATA, engineName("a"), Phase.RUNNING);
        run(task("b"), DATA, engineName("b"), Phase.RUNNING);
        volumes.write(engineName("a"), "stale");
        volumes.write(NAMES.data(1, DATA), "moved from b");
        bench.worker.close();
        bench.engine.exit("a", 1);
        bench.engine.exit("b", 1);

        settle();

        assertThat(volumes.read(NAMES.data(1, DATA))).isEqualTo("moved from b");
        assertThat(volumes.read(NAMES.displaced(DATA))).isEqualTo("stale");
    }

    @Test
    void aStartFirstRestartKeepsTheFilesOfTheFirstTaskAsThePreviousCopy() throws Exception {
        String image = bench.engine.image("app:1").orElseThrow().id();
        String current = NAMES.renewed(RenewedVolumes.release(task("a").build().spec(), image), LOGS);
        run(task("a"), LOGS, current, Phase.RUNNING);
        write(current, "first");
        run(task("b"), LOGS, engineName("b"), Phase.RUNNING);
        write(engineName("b"), "second");
        fail("a");

        fail("b");
        run(task("c"), LOGS, current, Phase.RUNNING);

        assertThat(volumes.read(current)).isEqualTo("second");
        assertThat(volumes.read(PREVIOUS)).isEqualTo("first");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failedReleasesDoNotCostTheLastWorkingReleaseItsCopy(boolean checked) throws IOException {
        serve("a", release(1), "working");

        for (int number = 2; number <= 5; number++) {
            var task = task("t" + number);
            run(checked ? task.checked() : task, LOGS, release(number), checked ? Phase.STARTING : Phase.RUNNING);
            awaitProcess("t" + number);
            write(release(number), "failed");
            fail("t" + number);
        }

        assertThat(volumes.list()).extracting(Volume::name).containsExactly(release(1), release(4), release(5));
        assertThat(volumes.read(release(1))).isEqualTo("working");
    }

    @Test
    void workingReleasesLeaveOnePreviousCopy() throws IOException {
        serve("a", release(1), "first");
        serve("b", release(2), "second");
        serve("c", release(3), "third");

        assertThat(volumes.list()).extracting(Volume::name).containsExactly(release(2), release(3));
    }

    @Test
    void aReleaseThatWasHealthyKeepsItsCopyAlthoughItCrashed() throws IOException {
        run(task("a").checked(), LOGS, release(1), Phase.STARTING);
        awaitProcess("a");
        bench.engine.health("a", Health.HEALTHY, "");
        bench.await("a", Phase.RUNNING);
        write(release(1), "working");
        fail("a");
        run(task("b"), LOGS, release(2), Phase.RUNNING);
        write(release(2), "failed");
        fail("b");

        run(task("c"), LOGS, release(3), Phase.RUNNING);

        assertThat(volumes.read(release(1))).isEqualTo("working");
    }

    @Test
    void aFailedTaskDoesNotReplaceThePreviousCopyOfAWorkingOne() throws IOException {
        run(task("c"), LOGS, release(1), Phase.RUNNING);
        serve("a", engineName("a"), "working");
        run(task("b"), LOGS, engineName("b"), Phase.RUNNING);
        write(engineName("b"), "failed");

        fail("b");

        assertThat(volumes.read(PREVIOUS)).isEqualTo("working");
    }

    @Test
    void theDataOfAStandaloneTaskOutlastsItsCrash() throws IOException {
        run(AssignmentBuilder.task("a"), DATA, engineName("a"), Phase.RUNNING);
        volumes.write(engineName("a"), "rows");

        fail("a");

        assertThat(volumes.read(NAMES.data(1, DATA))).isEqualTo("rows");
        assertThat(volumes.find(NAMES.data(1, DATA)).orElseThrow().labels()).isEmpty();
        assertThat(bench.status("a").orElseThrow().writtenStorage()).containsEntry(DATA, NAMES.data(1, DATA));
    }

    @Test
    void aNeverRestartedStandaloneTaskReportsItsDataButNotItsLogs() throws IOException {
        run(AssignmentBuilder.task("a").neverRestarted(), LOGS, engineName("a"), Phase.RUNNING);
        run(AssignmentBuilder.task("b").neverRestarted(), DATA, engineName("b"), Phase.RUNNING);
        assertThat(bench.await("b", Phase.RUNNING).writtenStorage()).isEmpty();

        volumes.write(engineName("a"), "line");
        volumes.write(engineName("b"), "rows");

        Await.until(
                "the data is reported",
                WorkerFixture.LIMIT,
                () -> bench.status("b").orElseThrow().writtenStorage().containsKey(DATA));
        fail("a");
        assertThat(bench.status("a").orElseThrow().writtenStorage()).isEmpty();
    }

    private static String release(int number) {
        return NAMES.renewed(Integer.toString(number).repeat(SlotVolumeNames.RELEASE_DIGITS), LOGS);
    }

    /** Runs a task that writes, until it is shut down. */
    private void serve(String id, String volume, String rows) throws IOException {
        var task = task(id);
        run(task, LOGS, volume, Phase.RUNNING);
        write(volume, rows);
        task.desired(Desired.SHUTDOWN);
        assign();
        bench.await(id, Phase.SHUTDOWN);
    }

    private void awaitProcess(String task) {
        Await.until(task + " has started", WorkerFixture.LIMIT, () -> bench.engine.starts(task) == 1);
    }

    /** Dates the file ahead, because a file system's clock is too coarse to tell it from the image's files. */
    private void write(String volume, String rows) throws IOException {
        volumes.write(volume, rows);
        Files.setLastModifiedTime(
                Path.of(volumes.find(volume).orElseThrow().mountpoint(), "rows"),
                FileTime.from(Instant.now().plusSeconds(60)));
    }

    private void settle() throws RuntimeFailure {
        var _ = SlotVolumes.of(bench.context(), task("a").build()).orElseThrow().settle(Optional.empty());
    }

    private static AssignmentBuilder task(String id) {
        return AssignmentBuilder.task(id).serviceLabel(Namespace.LABEL, "demo").label(Namespace.LABEL, "demo");
    }

    private static String engineName(String task) {
        return task.repeat(64);
    }

    private void run(AssignmentBuilder task, String path, String volume, Phase phase) {
        String id = task.build().key().task().value();
        var _ = volumes.ensure(volume, Map.of(), Map.of());
        bench.engine.giveAnonymousVolumes(id, Map.of(path, volume));
        tasks.add(task);
        assign();
        bench.await(id, phase);
    }

    private void assign() {
        var state = nodeState(++revision);
        tasks.forEach(state::with);
        bench.follow(state);
    }

    private void fail(String task) {
        bench.engine.exit(task, 1);
        bench.await(task, Phase.FAILED);
    }
}
