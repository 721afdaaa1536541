package io.stackctl.node.agent.task;

import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Unwritten;
import io.stackctl.e2e.DirectoryVolumes;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.agent.volume.Aside;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes.Volume;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

/** What a node keeps of the anonymous volumes of a plain stack's replica, and what it reports of a task's storage. */
class SlotVolumesTest {
    private static final SlotVolumeNames NAMES = SlotVolumeNames.ofReplica("web", 1);
    private static final String DATA = "/data";
    private static final String LASTING = NAMES.data(1, DATA);

    private final List<AssignmentBuilder> tasks = new ArrayList<>();
    private WorkerFixture bench;
    private DirectoryVolumes volumes;
    private Path directory;
    private int revision;

    @BeforeEach
    void startWorker(@TempDir Path root) throws IOException {
        directory = root;
        bench = new WorkerFixture(Files.createDirectory(root.resolve("files")));
        volumes = new DirectoryVolumes(root.resolve("volumes"));
        bench.engine.useVolumes(volumes);
    }

    @AfterEach
    void stopWorker() {
        bench.close();
    }

    @Test
    void whatTheOldTaskWritesAfterAnOverlapBeganGetsAVolumeOfItsOwn() throws IOException {
        run(task("a"), DATA, LASTING);
        run(task("b"), DATA, LASTING);
        Files.writeString(mountedBy("a").resolve("rows"), "saved at exit");
        volumes.write(LASTING, "new");

        assertThat(fail("a").writtenStorage()).containsEntry(DATA, NAMES.leftBehind("a", DATA));

        assertThat(volumes.read(NAMES.leftBehind("a", DATA))).isEqualTo("saved at exit");
        assertThat(volumes.read(LASTING)).isEqualTo("new");
    }

    @Test
    void theOldTaskGetsTheVolumeBackIfItsSuccessorFails() throws IOException {
        run(task("a"), DATA, LASTING);
        run(task("b"), DATA, LASTING);
        Files.writeString(mountedBy("a").resolve("rows"), "rows");
        volumes.write(LASTING, "first start");

        fail("b");

        assertThat(volumes.read(LASTING)).isEqualTo("rows");
        assertThat(volumes.read(NAMES.leftBehind("b", DATA))).isEqualTo("first start");
        assertThat(fail("a").writtenStorage()).containsEntry(DATA, LASTING);
    }

    @Test
    void aThirdTaskWaitsUntilTheOverlapOfTwoOthersHasEnded() throws IOException {
        run(task("a"), DATA, LASTING);
        run(task("b"), DATA, LASTING);
        bench.engine.giveAnonymousVolumes("c", Map.of(DATA, LASTING));
        tasks.add(task("c"));
        assign();
        bench.awaitMessage("c", "still uses the data at /data");

        fail("b");
        bench.await("c", Phase.RUNNING);
        Files.writeString(mountedBy("c").resolve("rows"), "rows");
        fail("a");

        assertThat(volumes.read(LASTING)).isEqualTo("rows");
    }

    @Test
    void theVolumeOfAnEarlierReleaseDoesNotTakeTheLastingName() throws Exception {
        String earlier = NAMES.renewed("0".repeat(SlotVolumeNames.RELEASE_DIGITS), DATA);
        String later = NAMES.renewed("1".repeat(SlotVolumeNames.RELEASE_DIGITS), DATA);
        run(task("a"), DATA, earlier);
        fail("a");
        run(task("b"), DATA, later);
        bench.worker.close();
        volumes.write(earlier, "stale");
        volumes.write(later, "rows");
        bench.engine.exit("b", 1);

        for (AssignmentBuilder builder : tasks) {
            TaskAssignment task = builder.build();
            var _ = new AnonymousStorage(bench.context())
                    .afterEnd(task, Map.of(DATA, builder == tasks.getFirst() ? earlier : later), Optional.empty());
        }

        assertThat(volumes.read(LASTING)).isEqualTo("rows");
        assertThat(volumes.read(earlier)).isEqualTo("stale");
    }

    @Test
    void aRestartedDaemonStillReportsWhatAnEndedTaskHasWritten() throws IOException {
        run(task("a"), DATA, LASTING);
        volumes.write(LASTING, "saved at exit");
        TaskAssignment task = tasks.getFirst().build();
        Status ended = fail("a");

        for (Status saved : List.of(ended, ended.withWrittenStorage(Immutable.emptyMap()))) {
            var watch = new StorageWatch(bench.context(), new AnonymousStorage(bench.context()));
            watch.end(task, saved);
            assertThat(watch.describe(task, saved).writtenStorage()).containsEntry(DATA, LASTING);
        }
    }

    @Test
    void anotherImageGetsAnUnwrittenVolumeWithoutTheOldDirectories() throws IOException {
        // The fake engine cannot examine an image, and with nocopy it need not.
        var mount = new MountSpec.Volume(
                Optional.empty(), DATA, false, true, Optional.empty(), Immutable.emptyMap(), Optional.empty());
        run(task("a").mount(mount), DATA, LASTING);
        Files.createDirectory(lasting().path().resolve("of-the-old-image"));
        fail("a");

        bench.engine.addImage("app:2");
        run(task("b").mount(mount).image("app:2"), DATA, LASTING);

        assertThat(lasting().isEmpty()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"app:1, RUNNING", "app:3, REJECTED"})
    void afterAReleaseWithNocopyOnlyTheImageThatFilledTheVolumeFitsIt(String image, Phase outcome) throws Exception {
        bench.engine.addImage("app:2");
        bench.engine.addImage("app:3");
        for (String name : List.of("app:1", "app:2", "app:3")) {
            volumes.imageRows.put(bench.engine.image(name).orElseThrow().id(), name);
        }
        var copying = MountSpec.Volume.anonymous(DATA);
        var noCopy = new MountSpec.Volume(
                Optional.empty(), DATA, false, true, Optional.empty(), Immutable.emptyMap(), Optional.empty());
        volumes.write(LASTING, "rows");
        run(task("a").mount(copying), DATA, LASTING);
        fail("a");
        run(task("b").version(2).image("app:2").mount(noCopy), DATA, LASTING);
        fail("b");

        bench.engine.giveAnonymousVolumes("c", Map.of(DATA, LASTING));
        tasks.add(task("c").version(3).image(image).mount(copying));
        assign();

        bench.await("c", outcome);
        assertThat(volumes.read(LASTING)).isEqualTo("rows");
    }

    @Test
    void anOverlapWithoutWritesLeavesNothing() throws IOException {
        run(task("a"), DATA, LASTING);
        run(task("b"), DATA, LASTING);

        assertThat(fail("a").writtenStorage()).isEmpty();

        assertThat(volumes.list()).extracting(Volume::name).containsExactly(LASTING);
        assertThat(Aside.of(lasting())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void afterBothTasksEndedUnseenTheNextHasTheDataOfEither(String writer) throws IOException {
        run(task("a"), DATA, LASTING);
        run(task("b"), DATA, LASTING);
        Files.writeString(mountedBy(writer).resolve("rows"), "rows");
        bench.worker.close();
        bench.engine.exit("a", 1);
        bench.engine.exit("b", 1);
        bench.restartWorker();
        assign();
        bench.await("a", Phase.FAILED);
        bench.await("b", Phase.FAILED);

        run(task("c"), DATA, LASTING);

        assertThat(volumes.read(LASTING)).isEqualTo("rows");
    }

    @Test
    void aTaskDoesNotStartBesideOneWithDataUnlessTheMountIsConcurrent() throws IOException {
        run(task("a"), DATA, LASTING);
        volumes.write(LASTING, "rows");
        bench.engine.giveAnonymousVolumes("b", Map.of(DATA, LASTING));
        tasks.add(task("b"));
        assign();

        bench.awaitMessage("b", "still uses the data at /data");

        run(task("c").serviceLabel(ConcurrentMounts.LABEL + DATA, "true"), DATA, LASTING);
        assertThat(volumes.read(LASTING)).isEqualTo("rows");
        assertThat(bench.engine.starts("b")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void ofTwoVolumesThatTheEngineNamedTheOneThatEndsLastHasTheData(String survivor, String failed) throws IOException {
        run(task("a"), DATA, engineName("a"));
        run(task("b"), DATA, engineName("b"));
        volumes.write(engineName(survivor), "rows");
        volumes.write(engineName(failed), "first start");

        fail(failed);
        fail(survivor);

        assertThat(volumes.read(LASTING)).isEqualTo("rows");
        assertThat(volumes.read(NAMES.leftBehind(failed, DATA))).isEqualTo("first start");
    }

    @Test
    void anEarlierTaskDoesNotDisplaceTheDataOfALaterOne() throws IOException {
        run(task("a"), DATA, engineName("a"));
        volumes.write(engineName("a"), "stale");
        volumes.write(LASTING, "later");

        fail("a");

        assertThat(volumes.read(LASTING)).isEqualTo("later");
        assertThat(volumes.read(NAMES.leftBehind("a", DATA))).isEqualTo("stale");
    }

    @Test
    void aStoppedReplicaFindsTheVolumeThatAnEarlierVersionNamedForItsRelease() throws Exception {
        TaskAssignment next = task("a").build();
        String image = bench.engine.image("app:1").orElseThrow().id();
        var former = new FormerVolumes(
                SlotVolumes.of(bench.context(), next).orElseThrow(), new ImageContents(bench.context()));
        String previous = NAMES.renewed("0".repeat(SlotVolumeNames.RELEASE_DIGITS), DATA);
        volumes.write(former.renewedName(next.spec(), image, DATA), "rows");
        volumes.write(previous, "previous");

        run(task("a"), DATA, LASTING);

        assertThat(volumes.read(LASTING)).isEqualTo("rows");
        assertThat(volumes.read(previous)).isEqualTo("previous");
    }

    @Test
    void theDataOfAStandaloneTaskOutlastsItsCrash() throws IOException {
        run(AssignmentBuilder.task("a"), DATA, engineName("a"));
        volumes.write(engineName("a"), "rows");

        assertThat(fail("a").writtenStorage()).containsEntry(DATA, LASTING);

        assertThat(volumes.read(LASTING)).isEqualTo("rows");
        assertThat(volumes.find(LASTING).orElseThrow().labels()).isEmpty();
    }

    @Test
    void aNeverRestartedStandaloneTaskReportsItsDataButNotItsLogs() throws IOException {
        run(AssignmentBuilder.task("a").neverRestarted(), "/var/log/app", engineName("a"));
        run(AssignmentBuilder.task("b").neverRestarted(), DATA, engineName("b"));
        assertThat(bench.await("b", Phase.RUNNING).writtenStorage()).isEmpty();

        volumes.write(engineName("a"), "line");
        volumes.write(engineName("b"), "rows");

        Await.until(
                "the data is reported",
                WorkerFixture.LIMIT,
                () -> bench.status("b").orElseThrow().writtenStorage().containsKey(DATA));
        assertThat(fail("a").writtenStorage()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true | true",
                "cat rows | true",
                "echo 2 >> rows | false",
                "rm rows | false",
                "touch -d 2000-01-01 rows | false"
            })
    void theLastReportSaysWhetherTheTaskHasChangedItsData(String command, boolean untouched) throws Exception {
        volumes.write("data", "rows");
        start(task("a")
                .mount(new MountSpec.Volume(
                        Optional.of("data"),
                        DATA,
                        false,
                        false,
                        Optional.empty(),
                        Immutable.emptyMap(),
                        Optional.empty())));
        assertThat(bench.status("a").orElseThrow().unwritten()).containsEntry(DATA, Unwritten.SO_FAR);

        runIn(Path.of(volumes.find("data").orElseThrow().mountpoint()), command);

        assertThat(fail("a").unwritten()).isEqualTo(untouched ? Map.of(DATA, Unwritten.BY_TASK) : Map.of());
    }

    @Test
    void aRestartedDaemonCannotTellThatATaskHasChangedNothing() throws IOException {
        volumes.write(LASTING, "rows");
        run(task("a"), DATA, LASTING);

        bench.restartWorker();
        assign();
        bench.await("a", Phase.RUNNING);

        assertThat(fail("a").unwritten()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dir | mkdir dir/empty | false",
                "dir | echo 1 > dir/rows | true",
                "file | cat file | false",
                "file | echo 1 >> file | true",
                "file | echo 1 >> file; touch -d 2000-01-01 file | true"
            })
    void aHostPathIsDataOnceItHasBeenWritten(String name, String command, boolean written) throws Exception {
        Files.createDirectory(directory.resolve("dir"));
        Files.writeString(directory.resolve("file"), "setting");
        String source = directory.resolve(name).toString();
        start(task("a").mount(new MountSpec.Bind(source, DATA, false, Optional.empty(), false)));

        runIn(directory, command);

        assertThat(fail("a").writtenStorage()).isEqualTo(written ? Map.of(DATA, source) : Map.of());
    }

    /** The fake engine starts a container faster than a file system's clock ticks, which no real engine does. */
    private void runIn(Path workingDirectory, String command) throws Exception {
        Instant started = Instant.now();
        Path clock = directory.resolve("clock");
        Await.until("the file system's clock has advanced", WorkerFixture.LIMIT, () -> {
            Commands.require(List.of("touch", clock.toString()));
            return clock.toFile().lastModified() > started.toEpochMilli();
        });
        assertThat(new ProcessBuilder("sh", "-ec", command)
                        .directory(workingDirectory.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    private VolumeDirectory lasting() throws IOException {
        return VolumeDirectory.of(volumes.find(LASTING).orElseThrow());
    }

    private Path mountedBy(String task) throws IOException {
        return SlotVolumes.mountedBy(task, lasting());
    }

    private static AssignmentBuilder task(String id) {
        return AssignmentBuilder.task(id).serviceLabel(Namespace.LABEL, "demo").label(Namespace.LABEL, "demo");
    }

    private static String engineName(String task) {
        return task.repeat(64);
    }

    private void run(AssignmentBuilder task, String path, String volume) {
        var _ = volumes.ensure(volume, Map.of(), Map.of());
        bench.engine.giveAnonymousVolumes(task.build().key().task().value(), Map.of(path, volume));
        start(task);
    }

    private void start(AssignmentBuilder task) {
        tasks.add(task);
        assign();
        bench.await(task.build().key().task().value(), Phase.RUNNING);
    }

    private void assign() {
        var state = nodeState(++revision);
        tasks.forEach(state::with);
        bench.follow(state);
    }

    private Status fail(String task) {
        bench.engine.exit(task, 1);
        return bench.await(task, Phase.FAILED);
    }
}
