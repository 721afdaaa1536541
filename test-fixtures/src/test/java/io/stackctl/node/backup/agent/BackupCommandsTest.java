package io.stackctl.node.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.agent.process.KernelProcesses;
import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.agent.volume.PinnedFile;
import io.stackctl.node.agent.volume.ProjectSync;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.agent.volume.VolumeWriter;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.backup.restic.TestRepository;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.engine.DockerRuntime;
import io.stackctl.node.volume.mirror.MirrorCache;
import io.stackctl.node.volume.mirror.Scratch;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.volume.VolumeCondition;
import io.stackctl.wire.ArchiveCodec;
import io.stackctl.wire.StoredArchive;
import io.stackctl.wire.proto.BackupResult;
import io.stackctl.wire.proto.DumpBackup;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.ResticAccess;
import io.stackctl.wire.proto.VolumeBackup;
import io.stackctl.wire.proto.VolumeRestore;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's backup commands, with a real engine and restic. */
@Tag("e2e")
class BackupCommandsTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Owner OWNER = new Owner(new ClusterId("c1"), new NodeId("n1"));
    private static TestEngine engine;

    private final DockerRuntime runtime;
    private final EngineVolumes volumes;
    private final ResticAccess repository;
    private final UsedVolumes used;
    private final BackupCommands commands;

    /** The manager's end of a command. */
    private static final class Leader implements ManagerLink.CommandStream {
        private final boolean activates;
        private volatile BackupResult result = BackupResult.getDefaultInstance();
        private volatile boolean closed;

        Leader(boolean activates) {
            this.activates = activates;
        }

        @Override
        public boolean send(ExecOutput output) {
            if (output.hasBackup()) {
                result = output.getBackup();
            }
            return !closed;
        }

        @Override
        public Optional<ExecInput> receive() {
            return Optional.of(ExecInput.newBuilder().setActivate(true).build()).filter(_ -> activates);
        }

        @Override
        public void finish() {}

        @Override
        public void close() {
            closed = true;
        }
    }

    /** Pauses a container, and waits to be killed. */
    static final class Daemon {
        private Daemon() {}

        public static void main(String[] arguments) throws Exception {
            var runtime = new DockerRuntime(URI.create(arguments[0]), OWNER);
            try (var _ = Scratch.create(runtime.volumes().orElseThrow());
                    var _ = runtime.pause(List.of(arguments[1]), Duration.ofHours(1))) {
                var _ = System.in.read();
            }
        }
    }

    BackupCommandsTest(@TempDir Path root) throws Exception {
        runtime = new DockerRuntime(URI.create(engine.host()), OWNER);
        volumes = runtime.volumes().orElseThrow();
        repository = TestRepository.create(root.resolve("repository"));
        used = new UsedVolumes(root.resolve("used"), runtime.volumes());
        commands = new BackupCommands(runtime, used, new KernelProcesses(), new MirrorCache());
    }

    @BeforeAll
    static void boot() {
        engine = TestEngine.start();
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    @AfterEach
    void noTemporaryFilesRemain() {
        var left = shell("ls");
        commands.close();
        left += shell("ls ..");
        runtime.close();
        engine.clear();
        assertThat(left).doesNotContain("scratch");
    }

    @Test
    void twoVolumesShowOneInstantAndOnlyTheOperatorsPauseRemains() throws Exception {
        var writer = run("-v a1:/a -v b1:/b", "while :; do echo >> /a/n; echo >> /b/n; done");
        var other = run("-v a1:/a", "sleep 999");
        shell("docker pause " + other);
        var snapshot = backup(LIMIT, true, "a1", "b1");
        assertThat(snapshot.tags()).doesNotContain(BackupSnapshot.LIVE);
        assertThat(status(writer)).isEqualTo("running");
        assertThat(status(other)).isEqualTo("paused");
        restore(snapshot, "a1", "a2", true);
        restore(snapshot, "b1", "b2", true);
        assertThat(Files.size(data("a2/_data/n")) - Files.size(data("b2/_data/n")))
                .isBetween(0L, 1L);
        assertThatThrownBy(() -> restore(snapshot, "b1", "b1", true)).hasMessageContaining("in use");
    }

    @Test
    void aRestoreKeepsAttributesAndTheReplacedData() throws Exception {
        shell("""
    docker volume create empty; docker volume create --label com.docker.stack.namespace=shop files; cd files/_data
    mkdir d; echo old > d/f; ln d/f hard; ln -s /gone link; mkfifo fifo; mknod device c 1 3; echo x > "$(printf '\\377')"
    echo x > program; chown -hR 70:71 .; chmod 4755 program; chmod 2750 .; setfattr -n user.note -v hello . d/f
    setfattr -n security.capability -v 0x0100000200040000000000000000000000000000 program
    setfattr -n system.posix_acl_access -v 0x0200000001000600ffffffff020004002100000004000400ffffffff10000400ffffffff20000000ffffffff hard
    """);
        var describe =
                "cd files/_data; find . -printf '%p %y %m %U:%G %n %T@ %l\\n' | sort; getfattr -d -m - . hard program; cat hard";
        var before = shell(describe);
        var snapshot = backup(LIMIT, false, "files", "empty");
        shell("echo new > files/_data/hard");
        var kept = restore(snapshot, "files", "files", true);
        assertThat(shell(describe)).isEqualTo(before);
        assertThat(data(kept + "/_data/hard")).hasContent("new");
        assertThat(volumes.find(kept).orElseThrow().labels()).containsEntry(Namespace.LABEL, "shop");
        assertThat(restore(snapshot, "empty", "empty", true)).isEmpty();

        assertThatThrownBy(() -> restore(snapshot, "files", "absent", false)).hasMessageContaining("did not confirm");
        assertThatThrownBy(() -> restore(snapshot, "other", "absent", true)).hasMessageContaining("no directory");
        assertThatThrownBy(() ->
                        restore(new Restic.Snapshot(snapshot.id(), List.of("tree=files:0")), "files", "absent", true))
                .hasMessageContaining("differ");
        assertThatThrownBy(() -> backup(LIMIT, true, "absent")).hasMessageContaining("has no volume absent");
        for (int i = 1; i < BackupLimits.MAX_REPLACED_COPIES; i++) {
            volumes.ensure("files.replaced-" + i, Map.of(), Map.of());
        }
        assertThatThrownBy(() -> restore(snapshot, "files", "files", true)).hasMessageContaining("already keeps");

        shell("docker volume rm files; docker volume create files");
        assertThatThrownBy(() -> backup(LIMIT, true, "files")).hasMessageContaining("created again");
        restore(snapshot, "files", "files", true);
        assertThat(used.condition("files")).isEqualTo(VolumeCondition.INTACT);
    }

    @Test
    void aRestoreThatDoesNotFitIsRefusedBeforeTheDownload() throws Exception {
        shell(
                "docker volume create big; docker volume create tiny; yes | head -c 20M >big/_data/f; echo row >tiny/_data/f");
        var snapshot = backup(LIMIT, false, "big", "tiny");
        shell("docker volume rm big tiny; mount -t tmpfs -o size=16m small $PWD");
        try {
            assertThatThrownBy(() -> restore(snapshot, "big", "big", true))
                    .hasMessageContaining("to restore big: it needs 20");
            restore(snapshot, "tiny", "tiny", true);
            assertThat(data("tiny/_data/f")).hasContent("row");
            shell("docker volume rm tiny");
        } finally {
            shell("umount -l $PWD");
        }
    }

    @Test
    void aTargetThatCannotBeSwappedIsFilledOnlyOnceItHasNoFiles() throws Exception {
        shell(
                "for v in saved mounted nested linked; do docker volume create $v; done; mkdir 'saved/_data/a b'; echo saved >'saved/_data/a b/f'");
        var snapshot = backup(LIMIT, false, "saved");
        shell(
                "mv linked/_data linked/real; ln -s real linked/_data; mount -t tmpfs own mounted/_data; mkdir 'nested/_data/a b'; mount -t tmpfs own 'nested/_data/a b'");
        try {
            for (var target : Map.of(
                            "mounted",
                            "is a mount point",
                            "nested",
                            "contains the mount point",
                            "linked",
                            "is a symbolic link")
                    .entrySet()) {
                var name = target.getKey();
                var file = Files.writeString(
                        Files.createDirectories(data(name + "/_data/a b")).resolve("f"), "current");
                assertThatThrownBy(() -> restore(snapshot, "saved", name, true))
                        .hasMessageContainingAll(target.getValue(), "move all files out");
                assertThat(file).hasContent("current");
                Files.delete(file);
                restore(snapshot, "saved", name, true);
                assertThat(file).hasContent("saved");
            }
        } finally {
            shell("umount mounted/_data 'nested/_data/a b'; rm linked/_data; mv linked/real linked/_data");
        }
    }

    @Test
    void aRestoredProjectDirectoryKeepsWhatTheApplicationWrote() throws Exception {
        shell("docker volume create bound");
        syncProject("bound");
        shell("echo edited > bound/_data/file; echo added > bound/_data/own");
        restore(backup(LIMIT, false, "bound"), "bound", "fresh", true);
        syncProject("fresh");
        assertThat(shell("cat fresh/_data/file fresh/_data/own")).isEqualTo("edited\nadded");
    }

    private static void syncProject(String volume) throws Exception {
        byte[] content = {'1'};
        var manifest = new Manifest(List.of(
                new ArchiveEntry.Directory(".", 0755),
                new ArchiveEntry.Regular("./file", 0644, 1, ArchiveCodec.digest(content))));
        try (var root = PinnedFile.of(data(volume + "/_data"))) {
            ProjectSync.apply(
                    new VolumeWriter(root),
                    ArchiveCodec.pack(manifest, List.of(content)),
                    StoredArchive.Layers.NONE,
                    new PinnedFile.Owner(0, 0));
        }
    }

    @Test
    void healthChecksKeepTheirScheduleBetweenFrequentBackups() throws Exception {
        var writer = run(
                "-v probed:/a --health-cmd 'test ! -e /sick' --health-interval 4s --health-retries 1",
                "while :; do echo >> /a/n; usleep 1000; done");
        Await.until("the writer has started", LIMIT, () -> Files.exists(data("probed/_data/n")));
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (health(writer).equals("starting 0") && System.nanoTime() < deadline) {
            assertThat(backup(LIMIT, false, "probed").tags()).doesNotContain("pause=0");
        }
        assertThat(health(writer)).isEqualTo("healthy 0");
        shell("docker exec " + writer + " touch /sick");
        while (health(writer).equals("healthy 0") && System.nanoTime() < deadline) {
            backup(LIMIT, false, "probed");
        }
        assertThat(health(writer)).matches("unhealthy [1-9]");
        assertThat(shell("docker events --since 1 --until 0s -f event=pause -f container=" + writer))
                .as("pauses by the engine")
                .isEmpty();
    }

    @Test
    void aFreezeEndsBeforeTheNextProbeAndForAStop() throws Exception {
        var container = run("--health-cmd true --health-interval 3s --health-retries 1", "sleep 999");
        try (var pause = freeze(container)) {
            Await.until("a probe has run", LIMIT, () -> !health(container).equals("starting 0"));
            assertThat(health(container)).isEqualTo("healthy 0");
            Await.until("the freeze has expired", LIMIT, pause::hasExpired);
        }
        var rarelyProbed =
                run("--health-cmd true --health-interval 2h", "trap \"exit 7\" TERM; touch /ready; sleep 999 & wait");
        shell("docker exec " + rarelyProbed + " sh -c 'until test -e /ready; do usleep 1000; done'");
        try (var _ = freeze(rarelyProbed)) {
            assertThat(isFrozen(rarelyProbed)).isTrue();
            runtime.stop(rarelyProbed, Duration.ofSeconds(10));
            assertThat(runtime.inspect(rarelyProbed).orElseThrow().exitCode()).isEqualTo(7);
        }
    }

    @Test
    void aKilledDaemonLeavesNothingFrozen() throws Exception {
        var container = run("--health-cmd true --health-interval 2h", "sleep 999");
        var command = new ArrayList<>(Commands.java(Daemon.class));
        command.addAll(List.of(engine.host(), container));
        var daemon = new ProcessBuilder(command).start();
        try {
            Await.until("it is frozen", LIMIT, () -> isFrozen(container));
        } finally {
            daemon.destroyForcibly();
        }
        Await.until("it is thawed", LIMIT, () -> !isFrozen(container));
        assertThat(health(container)).isEqualTo("starting 0");
        commands.cleanUp();
    }

    private ContainerRuntime.Pause freeze(String container) {
        return Await.value(
                "there is a gap between probes",
                LIMIT,
                () -> assertDoesNotThrow(() -> runtime.tryPause(List.of(container), Duration.ofSeconds(1), LIMIT)));
    }

    private boolean isFrozen(String container) {
        return assertDoesNotThrow(() -> runtime.inspect(container))
                        .orElseThrow()
                        .paused()
                && status(container).equals("running");
    }

    private static String health(String container) {
        return shell("docker inspect -f '{{.State.Health.Status}} {{.State.Health.FailingStreak}}' " + container);
    }

    @Test
    void aPauseOverItsLimitEndsTheBackup() throws Exception {
        var writer = run("-v slow:/a", "while :; do echo >> /a/n; usleep 1000; done");
        assertThatThrownBy(() -> backup(Duration.ofMillis(1), false, "slow")).hasMessageContaining("pause limit");
        assertThat(status(writer)).isEqualTo("running");
        assertThat(new Restic(repository).snapshots(List.of())).isEmpty();
    }

    @Test
    void aWriterThatWasNotPausedIsNoticed() {
        // The file is large, so that the writer gets to run while it is copied.
        shell("docker volume create busy; head -c 100M /dev/zero > busy/_data/n");
        run("-v $PWD/busy/_data:/a", "while :; do echo >> /a/n; done");
        assertThatThrownBy(() -> backup(LIMIT, false, "busy")).hasMessageContaining("kept changing");
    }

    @Test
    void withoutSpaceABackupFailsOrFallsBack() throws Exception {
        Restic.Snapshot snapshot;
        shell("mount -t tmpfs -o size=16m small $PWD");
        try {
            shell("docker volume create large; cd large/_data; head -c 9M /dev/zero > file; ln -s file link");
            assertThatThrownBy(() -> backup(LIMIT, false, "large")).hasMessageContaining("not enough disk space");
            snapshot = backup(LIMIT, true, "large");
            shell("docker volume rm large");
        } finally {
            shell("umount -l $PWD");
        }
        assertThat(snapshot.tags()).contains(BackupSnapshot.LIVE);
        restore(snapshot, "large", "large", true);
        assertThat(data("large/_data/link")).isSymbolicLink().hasSize(9 << 20);
    }

    @Test
    void unchangedFilesAreNotCopiedAgainAndNeedNoPause() throws Exception {
        run("-v quiet:/a", "sleep 999");
        shell("cd quiet/_data; echo 1 > same; echo 1 > edited; touch -r same edited");
        backup(LIMIT, false, "quiet");
        assertThat(backup(Duration.ofMillis(1), false, "quiet").tags()).contains("pause=0");
        var describeCopy = "stat -c '%n %i %z' ../*scratch*/quiet/same";
        var before = shell(describeCopy);

        shell("cd quiet/_data; echo 2 > edited; touch -r same edited");
        restore(backup(LIMIT, false, "quiet"), "quiet", "second", true);

        assertThat(shell(describeCopy)).isEqualTo(before);
        assertThat(shell("cat second/_data/same second/_data/edited")).isEqualTo("1\n2");

        shell("rm ../*scratch*/quiet/same");
        restore(backup(LIMIT, false, "quiet"), "quiet", "third", true);
        assertThat(data("third/_data/same")).hasContent("1");
    }

    /** With this many files, the first pauses skip the directory that the writer reaches next. */
    @Test
    void aWriterThatMovesThroughManyDirectoriesIsSavedAtOneInstant() throws Exception {
        shell("""
docker volume create spread; (cd spread/_data; seq 0 999 | xargs mkdir)
docker volume create bulk; cd bulk/_data; seq 20000 | xargs touch
""");
        run("-v spread:/a", "i=0; while usleep 10000; do echo >> /a/$((i++ % 1000))/n; echo >> /a/total; done");
        restore(backup(LIMIT, false, "bulk", "spread"), "spread", "instant", true);
        assertThat(Long.parseLong(shell("cat instant/_data/*/n | wc -c")) - Files.size(data("instant/_data/total")))
                .isBetween(0L, 1L);
    }

    @Test
    void aKeptMirrorGivesWayToOtherDataAndGoesWithItsVolume() throws Exception {
        shell("mount -t tmpfs -o size=8g roomy $PWD");
        try {
            shell("docker volume create kept");
            var large = new Restic.Snapshot(backup(LIMIT, false, "kept").id(), List.of("size=" + (5L << 30)));
            restore(large, "kept", "incoming", true);
            assertThat(shell("ls; docker volume rm incoming")).doesNotContain("scratch");
            for (var event : List.of("docker volume rm kept", "mount -o remount,size=3g $PWD")) {
                shell("docker volume create kept");
                backup(LIMIT, false, "kept");
                assertThat(shell("ls")).contains("scratch");
                shell(event);
                Await.until(
                        "the mirror is gone after " + event,
                        LIMIT,
                        () -> !shell("ls").contains("scratch"));
            }
            backup(LIMIT, false, "kept");
            assertThat(shell("ls; docker volume rm kept")).doesNotContain("scratch");
        } finally {
            shell("umount -l $PWD");
        }
    }

    @Test
    void aNestedFileSystemIsSavedOrNamed() throws Exception {
        run("-v outer:/a", "sleep 999");
        shell("cd outer/_data; mkdir media; mount -t tmpfs inner media; echo photo > media/photo");
        try {
            restore(backup(LIMIT, false, "outer"), "outer", "flat", true);
            assertThatThrownBy(() -> backup(Duration.ofMillis(1), true, "outer"))
                    .hasMessageContaining("outer/_data/media");
        } finally {
            shell("umount outer/_data/media");
        }
        assertThat(data("flat/_data/media/photo")).hasContent("photo");
    }

    @Test
    void aKilledDaemonLeavesNothingPaused() throws Exception {
        var container = run("", "sleep 999");
        var command = new ArrayList<>(Commands.java(Daemon.class));
        command.addAll(List.of(engine.host(), container));
        var daemon = new ProcessBuilder(command).start();
        try {
            Await.until("it is paused", LIMIT, () -> status(container).equals("paused"));
        } finally {
            daemon.destroyForcibly();
        }
        Await.until("it runs again", LIMIT, () -> status(container).equals("running"));
        assertThat(shell("ls")).contains("scratch");
        commands.cleanUp();
    }

    @Test
    void oldMirrorsAreDeletedWhenTheEngineStartsAfterTheDaemon(@TempDir Path directory) throws Exception {
        Path mirror = Files.createDirectory(engine.dataRoot().resolve("stackctl-scratch-" + UUID.randomUUID() + "-1"));
        Path socket = directory.resolve("socket");
        try (var early = new DockerRuntime(URI.create("unix://" + socket), OWNER)) {
            var cleanup = Thread.ofPlatform()
                    .daemon()
                    .start(new BackupCommands(early, used, new KernelProcesses(), new MirrorCache())::cleanUp);
            Await.until("the cleanup waits", LIMIT, () -> cleanup.getState() == Thread.State.TIMED_WAITING);
            Files.createSymbolicLink(socket, Path.of(URI.create(engine.host()).getPath()));
            assertThat(cleanup.join(LIMIT)).isTrue();
        }
        assertThat(mirror).doesNotExist();
    }

    @Test
    void onlyASuccessfulDumpWithOutputIsSaved() throws Exception {
        var container = run("", "sleep 999");
        var leader = new Leader(false);
        assertThatThrownBy(() -> dump(container, "echo half; echo why >&2; exit 3", leader))
                .hasMessage("the dump command exited with code 3\nwhy");
        assertThatThrownBy(() -> dump(container, "true", leader)).hasMessageContaining("wrote nothing");
        assertThatThrownBy(() -> dump(container, "false | gzip", leader)).hasMessageContaining("wrote nothing");
        dump(container, "echo rows; echo note >&2", leader);
        var out = new ByteArrayOutputStream();
        new Restic(repository).dump(leader.result.getSnapshot(), "/db.dump", out);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("rows\n");
        leader.close();
        assertThatThrownBy(() -> dump(container, "echo half; exec sleep 777", leader))
                .hasMessageContaining("closed the stream");
        Await.until(
                "the command has ended",
                LIMIT,
                () -> !shell("docker top " + container).contains("sleep 777"));
        assertThat(new Restic(repository).snapshots(List.of())).hasSize(1);
    }

    @Test
    void aDumpIsCompleteEvenIfItsSpoolingStallsWhileTheCommandExits() throws Exception {
        var container = run("", "sleep 999");
        BooleanSupplier pipesAreClosed =
                () -> shell("docker inspect -f {{.ExecIDs}} " + container).equals("[]");

        var dump = dumpWithStalledSpooling(container, new KernelProcesses(), pipesAreClosed);

        var saved = new ByteArrayOutputStream();
        new Restic(repository).dump(dump.get().getSnapshot(), "/db.dump", saved);
        assertThat(saved.size())
                .isGreaterThanOrEqualTo(Integer.parseInt(shell("docker exec " + container + " cat /written")));
    }

    @Test
    void aStalledDumpIsNotSavedIfItsExitCannotBeSeen() throws Exception {
        var dump = dumpWithStalledSpooling(run("", "sleep 999"), new HiddenProcesses(), () -> true);

        assertThatThrownBy(dump::get).hasMessageContaining("may have dropped the end of its output");
        assertThat(new Restic(repository).snapshots(List.of())).isEmpty();
    }

    /** The command exits once its output has been blocked for two seconds. */
    private Future<BackupResult> dumpWithStalledSpooling(
            String container, Processes processes, BooleanSupplier canResume) {
        var request = dumpRequest(container, """
                dd if=/dev/zero bs=4096 2>/dev/null &
                written() { sed -n "s/wchar: //p" /proc/$!/io; }
                until before=$(written); sleep 2; [ $before = $(written) ]; do :; done
                kill $!; echo $before > /written
                """);
        var progress = new ProgressMeter();
        var dump = new FutureTask<>(new Dump(runtime, volumes, processes, new ReentrantLock(), progress, request)::run);

        // The spooling blocks on the meter, as it would on a slow disk.
        synchronized (progress) {
            Thread.ofPlatform().start(dump);
            Await.until(
                    "the command is exiting",
                    LIMIT,
                    () -> shell("docker diff " + container).contains("/written"));
            Await.until("the stall can end", LIMIT, canResume);
        }
        return dump;
    }

    private void dump(String container, String script, Leader leader) throws Exception {
        commands.dump(dumpRequest(container, script), leader);
    }

    private DumpBackup dumpRequest(String container, String script) {
        return DumpBackup.newBuilder()
                .setRepository(repository)
                .setContainerId(container)
                .addAllCommand(List.of("sh", "-c", script))
                .setFile("db.dump")
                .build();
    }

    private Restic.Snapshot backup(Duration pause, boolean fallback, String... names) throws Exception {
        var leader = new Leader(false);
        commands.backup(
                VolumeBackup.newBuilder()
                        .setRepository(repository)
                        .addAllVolumes(List.of(names))
                        .setMaxPauseMillis(pause.toMillis())
                        .setLiveFallback(fallback)
                        .build(),
                leader);
        return new Restic(repository)
                .snapshots(List.of()).stream()
                        .filter(snapshot -> snapshot.id().startsWith(leader.result.getSnapshot()))
                        .findFirst()
                        .orElseThrow();
    }

    private String restore(Restic.Snapshot snapshot, String directory, String name, boolean activate) throws Exception {
        var leader = new Leader(activate);
        commands.restore(
                VolumeRestore.newBuilder()
                        .setRepository(repository)
                        .setSnapshot(snapshot.id())
                        .addAllTags(snapshot.tags())
                        .setDirectory(directory)
                        .setName(name)
                        .build(),
                leader);
        return leader.result.getKept();
    }

    private static String run(String options, String script) {
        return shell("docker run -d --network none %s %s sh -c '%s'".formatted(options, TestImages.BOX, script));
    }

    private static String status(String container) {
        return shell("docker inspect -f {{.State.Status}} " + container);
    }

    private static Path data(String path) {
        return engine.dataRoot().resolve("volumes").resolve(path);
    }

    /** Runs in the engine's directory of volumes. */
    private static String shell(String script) {
        var lines = Commands.output(
                "sh",
                "-ec",
                "export DOCKER_HOST=$1; cd \"$0\"; " + script + "\necho ok",
                data("").toString(),
                engine.host());
        assertThat(lines).endsWith("ok");
        return String.join("\n", lines.subList(0, lines.size() - 1));
    }
}
