package io.stackctl.node.volume.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.e2e.DirectoryVolumes;
import io.stackctl.e2e.InterceptedVolumes;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.Privileges;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.fixtures.node.RandomFiles;
import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.docker.EngineVolumes.MountingContainer;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.mirror.MirrorCache;
import io.stackctl.node.volume.mirror.SyncTunnel;
import io.stackctl.wire.proto.SyncInstall;
import io.stackctl.wire.proto.SyncOffer;
import io.stackctl.wire.proto.SyncReceive;
import io.stackctl.wire.proto.SyncSeal;
import io.stackctl.wire.proto.SyncSend;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Both ends of a sync, and the installation of its copy, with real rsync. */
@Tag("slow")
class SyncTest {
    private static final Owner OWNER = new Owner(new ClusterId("cluster"), new NodeId("source"));
    private static final List<String> GROUP = List.of("data", "logs");

    private final DirectoryVolumes source;
    private final DirectoryVolumes target;
    private final UsedVolumes used;
    private final SyncStore store;
    private final MirrorCache cache = new MirrorCache();
    private final AtomicLong sentBytes = new AtomicLong();
    private SyncSend.Pass pass = SyncSend.Pass.CONSISTENT;
    private Link link = message -> message;
    private boolean withoutEngine;
    private boolean checkWriters;
    private volatile boolean noWriters;

    /** What happens to the source's messages. */
    private interface Link {
        ByteString carry(ByteString message) throws IOException;
    }

    private record Pipe(BlockingQueue<ByteString> in, BlockingQueue<ByteString> out, Link link) implements SyncTunnel {
        @Override
        public void send(ByteString message) throws IOException, InterruptedException {
            out.put(link.carry(message));
        }

        @Override
        public ByteString receive() throws InterruptedException {
            return in.take();
        }
    }

    SyncTest(@TempDir Path root) throws Exception {
        source = new DirectoryVolumes(root.resolve("source/volumes"));
        target = new DirectoryVolumes(root.resolve("target/volumes"));
        used = new UsedVolumes(root.resolve("used"), Optional.of(source));
        store = SyncStore.of(target, new NodeId("target"));
        source.ensure("data", Map.of("kind", "rows"), Map.of());
        write(source, "one");
    }

    @BeforeAll
    static void requireRsync() {
        Assumptions.assumeTrue(Commands.run("sh", "-c", "command -v rsync") == 0, "requires rsync");
    }

    @AfterEach
    void close() {
        cache.close();
    }

    @Test
    void everyKindOfFileAndAttributeSurvivesUpdates() throws Exception {
        Assumptions.assumeTrue(
                Privileges.canMount() && Commands.run("sh", "-c", "command -v setfattr") == 0,
                "requires root and setfattr");
        String capability = "setfattr -n security.capability -v 0x0100000200040000000000000000000000000000 program";
        shell(source, """
                mkdir d gone; echo text >d/f; ln d/f hard; ln d/f split; ln -s ../../outside link; mkdir ../../outside
                mkfifo fifo; mknod device c 1 3; echo x >"$(printf 'not\\377 utf8')"; echo x >gone/f; echo x >./--delete
                echo start >sparse; truncate -s 16M sparse; echo x >program; chown -hR 3000000:71 .; chmod 2750 .
                setfattr -n user.note -v hello . d/f rows; setfattr -n trusted.note -v secret rows
                acl=0x0200000001000600ffffffff020004002100000004000400ffffffff10000400ffffffff20000000ffffffff
                setfattr -n system.posix_acl_access -v $acl hard rows; setfattr -n system.posix_acl_default -v $acl d
                """ + capability);
        sync("1", "");
        shell(source, """
                rm -r split gone link; echo TEXT >split; touch -r hard split; echo x >gone; mkdir link; echo x >link/f
                echo y >program; chmod 4755 program; setfattr -x user.note rows; setfattr -x system.posix_acl_access rows
                ln gone joined; echo middle | dd of=sparse bs=1M seek=8 conv=notrunc status=none
                """ + capability);
        sync("2", "1");
        install("2");

        String describe = """
                { find . -printf '%p %y %m %U:%G %n %T@ %l\\n' | sort; find . -type f -exec md5sum {} + | sort
                find . -print0 | sort -z | xargs -0 getfattr -h -d -m '^(user|trusted|system|security.cap)' -e hex
                stat -c %t:%T device; } | cat -v; [ $(stat -c %b sparse) -lt 1000 ]""";
        assertThat(shell(target, describe)).isEqualTo(shell(source, describe));
        assertThat(target.find("data").orElseThrow().labels()).containsEntry("kind", "rows");
        assertThat(sentBytes).hasValueLessThan(100_000);
    }

    @Test
    void onlyChangesTravelEvenIfTheyKeepSizeAndMtime() throws Exception {
        shell(source, "head -c 4M /dev/urandom >table; touch -r rows table");
        try (var file =
                FileChannel.open(data(source).resolve("table"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var pages = file.map(FileChannel.MapMode.READ_WRITE, 0, file.size());
            sync("0", "");
            for (int round = 1; round <= 2; round++) {
                pages.putLong(round << 20, round);
                shell(source, "touch -r rows table");
                sync("" + round, "" + (round - 1));
                assertThat(sentBytes).hasValueLessThan(40_000);
            }
        }
        install("2");

        assertThat(Files.mismatch(data(source).resolve("table"), data(target).resolve("table")))
                .isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTailThatBecomesZeroIsCopiedBesideASparseFile(boolean fromPreviousRelease) throws Exception {
        shell(source, "truncate -s 1M sparse; printf AAAAAAAA >table");
        sync("1", "");
        shell(source, "truncate -s 1 table; truncate -s 8 table");
        if (fromPreviousRelease) {
            editFirstOffer(offer -> offer.clearChecksums().clearHoles().setSparse(true));
        }
        sync("2", "1");

        assertThat(stored("data", "2").resolve("table")).hasBinaryContent(new byte[] {'A', 0, 0, 0, 0, 0, 0, 0});
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("copies.seeds", 4));
    }

    /** Standby copies, then a promotion or a move. Uses the rsync on the PATH. */
    @ParameterizedTest
    @MethodSource("seeds")
    void everyCopyEqualsItsSourceAfterRandomChanges(long seed) throws Exception {
        source.remove("logs");
        var files = new RandomFiles(data(source), seed);
        for (int round = 1; round <= 6; round++) {
            if (seed % 2 == 1 && round > 4) {
                pass = round == 5 ? SyncSend.Pass.PRELIMINARY : SyncSend.Pass.FINAL;
            }
            files.mutate(round % 2 == 1 ? 20 : 3);
            if (seed % 16 == 3 && round == 3) {
                awaitSettledFiles();
            }
            sync("" + round, "" + (pass == SyncSend.Pass.FINAL ? 4 : round - 1));
            assertThat(RandomFiles.describe(stored("data", "" + round))).isEqualTo(RandomFiles.describe(data(source)));
        }
        install("6");

        assertThat(RandomFiles.describe(data(target))).isEqualTo(RandomFiles.describe(data(source)));
    }

    @Test
    void aBulkLoadCrossesTheNetworkOnce() throws Exception {
        sync("1", "");
        shell(source, "head -c 4M /dev/urandom >table");
        sync("2", "1");
        sync("3", "2");
        assertThat(sentBytes).hasValueLessThan(40_000);
        assertThat(stored("data", "3").resolve("table"))
                .hasSameBinaryContentAs(data(source).resolve("table"));
    }

    @Test
    void aSparseFileThatAppearsLaterKeepsItsHoles() throws Exception {
        sync("1", "");
        shell(source, "truncate -s 16M sparse; echo end >>sparse");
        sync("2", "1");
        install("2");

        assertThat(Long.parseLong(shell(target, "stat -c %b sparse").getFirst()))
                .isLessThan(1000);
    }

    @ParameterizedTest
    @EnumSource(names = {"CONSISTENT", "PRELIMINARY", "FINAL"})
    void aWrongByteBehindRsyncIsFoundAndThenRepaired(SyncSend.Pass kind) throws Exception {
        sync("1", "");
        write(source, "two");
        pass = kind;
        plantAtEndOfSection(2, store.spare("data", "1").data().resolve("rows"));

        assertThatThrownBy(() -> sync("2", "1")).hasMessageContaining("file rows in the copy of volume data differs");
        assertThat(store.find("data", "2")).isEmpty();
        assertThat(stored("data", "1").resolve("rows")).hasContent("one");

        sync("2", "1");
        install("2");
        assertRows("two");
    }

    @Test
    void aWrongByteInTheMirrorOrInTheSeedOfACopyIsFoundAndThenRepaired() throws Exception {
        awaitSettledFiles();
        sync("1", "");
        plant(stored("data", "1").resolve("rows"));
        if (unchangedFilesAreSkipped()) {
            assertThatThrownBy(() -> sync("2", "1")).hasMessageContaining("file rows");
        }
        sync("2", "1");
        assertThat(stored("data", "2").resolve("rows")).hasContent("one");

        write(source, "two");
        plantAtEndOfSection(
                1,
                Path.of(shell(source, "find \"$PWD/../../..\" -path '*/data/rows'")
                        .getFirst()));
        assertThatThrownBy(() -> sync("3", "2")).hasMessageContaining("file rows");
        sync("3", "2");
        install("3");
        assertRows("two");
    }

    @Test
    void aByteThatChangedAfterTheCopyKeepsItFromBeingInstalled() throws Exception {
        sync("1", "");
        plant(stored("logs", "1").resolve("rows"));

        assertThatThrownBy(() -> install("1")).hasMessageContaining("logs is damaged");
        assertThat(target.list()).isEmpty();
    }

    @Test
    void unchangedFilesAreReadAgainOnlyIfThePreviousReleaseWroteThem() throws Exception {
        Assumptions.assumeTrue(unchangedFilesAreSkipped(), "requires ext4, XFS or btrfs");
        awaitSettledFiles();
        sync("1", "");
        Path rows = stored("data", "1").resolve("rows");
        Path seal = stored("data", "1").resolveSibling("seal");
        var afterTheDamage = FileTime.from(Instant.now().plusSeconds(3600));
        plant(rows);
        Files.setLastModifiedTime(seal, afterTheDamage);
        sync("2", "");
        assertThat(stored("data", "2").resolve("rows")).hasContent("Xne");

        Files.write(
                seal,
                SyncSeal.parseFrom(Files.readAllBytes(seal)).toBuilder()
                        .clearExact()
                        .build()
                        .toByteArray());
        Files.setLastModifiedTime(seal, afterTheDamage);
        sync("3", "2");
        assertThat(store.find("data", "2").orElseThrow().isComplete()).isTrue();
        sync("4", "3");

        assertThat(stored("data", "3").resolve("rows")).hasContent("one");
        assertThat(stored("data", "4").resolve("rows")).hasContent("one");
    }

    @Test
    void noOfferMakesThePreviousReleaseCreateHoles() throws Exception {
        shell(source, "truncate -s 1M sparse");
        editFirstOffer(offer -> {
            assertThat(offer.getHoles()).isTrue();
            assertThat(offer.getSparse()).isFalse();
            return offer;
        });
        sync("1", "");
    }

    /** The link breaks inside each volume's offer, stamps and file data, and just before the end of its rsync. */
    @Test
    void anInterruptedSyncLeavesThePreviousCopyOfTheWholeGroup() throws Exception {
        sync("1", "");
        for (int section = 0; section < 2 * GROUP.size(); section++) {
            for (boolean atEnd : List.of(false, true)) {
                var remaining = new AtomicInteger(section);
                boolean files = section % 2 == 1;
                // Random data stays large when it is compressed, unlike rsync's other messages.
                for (String name : GROUP) {
                    shell(source, "head -c 256K /dev/urandom >../../" + name + "/_data/rows");
                }
                link = message -> {
                    boolean reached = atEnd ? message.isEmpty() : (!files || message.size() > 4000);
                    if (remaining.get() == 0 && reached) {
                        throw new IOException("cut");
                    }
                    remaining.addAndGet(message.isEmpty() ? -1 : 0);
                    return message;
                };
                assertThatThrownBy(() -> sync("2", "1")).hasMessageContaining("cut");
                assertThatThrownBy(() -> install("2")).hasMessageContaining("missing");
                for (String name : GROUP) {
                    assertThat(stored(name, "1").resolve("rows")).hasContent("one");
                }
            }
        }
        // This copy is complete, but the leader fails before it records that.
        link = message -> message;
        write(source, "two");
        sync("2", "1");

        install("1");
        assertRows("one");
        install("2");
        assertRows("two");
    }

    /** A volume that is no longer mounted keeps an older standby than the others, and still moves with them. */
    @Test
    void eachVolumeKeepsItsOwnRecordedCopy() throws Exception {
        sync("1", "");
        write(source, "two");
        sync("2", "1");
        write(source, "three");

        sync("3", List.of("2", "1"));

        assertThat(stored("data", "2").resolve("rows")).hasContent("two");
        assertThat(stored("logs", "1").resolve("rows")).hasContent("one");
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, true", "false, false"})
    void anOldCopyIsDeletedOnlyIfItsSuccessorReturnsAndNothingHasChangedIt(boolean changed, boolean fromSuccessor)
            throws Exception {
        write(target, "old");
        Await.until("the handover is later than the last write", () -> {
            HandoverMarker.write(data(target));
            return HandoverMarker.isUnchangedSinceHandover(data(target));
        });
        if (fromSuccessor) {
            Lineage.ofSuccessor(data(target)).recordFor(data(source));
        }
        if (changed) {
            shell(target, "printf new >rows; touch -d 2001-01-01 rows");
        }
        pass = SyncSend.Pass.FINAL;
        sync("1", "");

        var command =
                SyncInstall.newBuilder().setCopy("1").addAllRedundant(GROUP).build();
        List<String> kept =
                new CopyInstallation(store, UsedVolumes.NONE, command, InstantSource.system(), _ -> false).run(GROUP);

        assertThat(kept.stream().filter(name -> name.startsWith("data.")))
                .map(target::read)
                .isEqualTo(changed ? List.of("new") : fromSuccessor ? List.of() : List.of("old"));
        assertThat(kept.stream().filter(name -> name.startsWith("logs.")))
                .map(target::read)
                .containsExactly("old");
        assertRows("one");
    }

    @Test
    void aLostSourceDoesNotEmptyTheStandby() throws Exception {
        used.remember("data");
        sync("1", "");

        shell(source, "mv ../_data ../unmounted; mkdir ../_data");
        assertThatThrownBy(() -> sync("2", "1")).hasMessageContaining("was replaced");
        source.remove("data");
        assertThatThrownBy(() -> sync("2", "1")).hasMessageContaining("has disappeared");
        source.write("data", "initialized");
        assertThatThrownBy(() -> sync("2", "1")).hasMessageContaining("created again");
        source.remove("data");
        used.forget("data");
        assertThatThrownBy(() -> sync("2", "1")).hasMessageContaining("has lost the files");

        install("1");
        assertRows("one");
    }

    @Test
    void aReplacedDirectoryIsSentToNoNodeUntilItIsAccepted() throws Exception {
        used.remember("data");
        sync("1", "");
        shell(source, "cd ..; mv _data lost; mkdir _data; echo initialized >_data/rows");
        used.remember("data");

        assertThatThrownBy(() -> sync("2", "1")).hasMessageContaining("was replaced");
        // A third node has no earlier copy with which to compare.
        assertThatThrownBy(() -> sync("2", "")).hasMessageContaining("was replaced");

        used.recordAsOriginal("data");
        sync("2", "1");
        assertThat(stored("data", "2").resolve("rows")).hasContent("initialized");
    }

    @Test
    void anApplicationMayEmptyAVolumeOrNotHaveCreatedItYet() throws Exception {
        source.remove("logs");
        sync("1", "");
        shell(source, "rm rows");
        sync("2", "1");
        install("2");

        assertThat(data(target)).isEmptyDirectory();
        assertThat(target.find("logs")).isEmpty();
    }

    @Test
    void aCopyThatDoesNotFitOrDiffersIsNotSealed() throws Exception {
        editFirstOffer(offer -> offer.setDiskBytes(1L << 60));
        assertThatThrownBy(() -> sync("1", "")).hasMessageContaining("not enough disk space");
        editFirstOffer(offer -> offer.setTree("0"));
        assertThatThrownBy(() -> sync("1", "")).hasMessageContaining("differs");
        assertThat(store.find("data", "1")).isEmpty();
    }

    @Test
    void oneDamagedVolumeKeepsTheWholeGroupFromBeingInstalled() throws Exception {
        sync("1", "");
        Files.delete(stored("logs", "1").resolve("rows"));

        assertThatThrownBy(() -> install("1")).hasMessageContaining("logs is damaged");
        assertThat(target.list()).isEmpty();
    }

    @Test
    void anInstallationContinuesFromEveryStepAndKeepsTheOlderData() throws Exception {
        write(target, "old");
        sync("1", "");
        var remaining = new AtomicInteger();
        var failing = new SyncStore(
                InterceptedVolumes.of(target, (_, _) -> {
                    if (remaining.decrementAndGet() < 0) {
                        throw new RuntimeFailure(RuntimeFailure.Kind.CONFLICT, "cut");
                    }
                }),
                store.root());
        int calls = 0;
        do {
            remaining.set(calls++);
            try {
                install(failing, "1");
            } catch (IOException | RuntimeFailure failure) {
                assertThat(failure).hasMessageContaining("cut");
            }
        } while (remaining.get() < 0);
        List<String> kept = install("1");
        assertRows("one");

        // The state after a power loss between the two renames.
        FileSystemCalls.exchange(
                data(target), Path.of(target.find(kept.getFirst()).orElseThrow().mountpoint()));
        assertThat(install("1")).isEqualTo(kept);

        assertRows("one");
        assertThat(target.list()).hasSize(4);
        assertThat(kept).map(target::read).containsExactly("old", "old");
    }

    @Test
    void aSyncIsRefusedUnlessEachVolumeNamesTheCopyToKeep() {
        var command = SyncReceive.newBuilder().setCopy("2").addKeep("1").build();

        assertThatThrownBy(new SyncTarget(store, cache, GROUP, command)::requirePossible)
                .hasMessageContaining("which copy of each volume to keep");
    }

    @Test
    void aRestoredClusterCannotReachTheCopiesOfItsPredecessor() throws Exception {
        sync("1", "");
        SyncStore restored = store.inLine(1_800_000_000_000L);

        assertThat(restored.volumes()).isEmpty();
        restored.discard("data");
        restored.spare("data", "").unseal();

        install(store.inLine(0), "1");
        assertRows("one");
    }

    /** A mirror compares a file again until its last change is two seconds old. */
    private static void awaitSettledFiles() {
        Instant settled = Instant.now().plusMillis(2100);
        Await.until(
                "the files have settled",
                Duration.ofMinutes(1),
                () -> Instant.now().isAfter(settled));
    }

    /** On other file systems, such as a tmpfs, rsync compares every file and so repairs a wrong seed at once. */
    private boolean unchangedFilesAreSkipped() throws Exception {
        return Set.of("ext4", "xfs", "btrfs")
                .contains(Files.getFileStore(data(source)).type());
    }

    /** The first section has the stamps, and the second has rsync's output. */
    private void plantAtEndOfSection(int section, Path file) {
        var ended = new AtomicInteger();
        link = message -> {
            if (message.isEmpty() && ended.incrementAndGet() == section) {
                plant(file);
            }
            return message;
        };
    }

    private static void plant(Path file) throws IOException {
        FileTime mtime = Files.getLastModifiedTime(file);
        Files.writeString(file, "X", StandardOpenOption.WRITE);
        Files.setLastModifiedTime(file, mtime);
    }

    @Test
    void aLargeFileIsUpdatedPageByPage() throws Exception {
        String overwrite = "dd if=/dev/urandom of=table bs=4K conv=notrunc status=none count=2 seek=";
        shell(source, "yes row | head -c 65M >table");
        sync("0", "");
        int round = 0;
        for (String change : List.of(
                overwrite + "0; " + overwrite + "16383",
                "touch -r table time; " + overwrite + "7; touch -r time table",
                overwrite + "16640; chmod 600 table",
                "truncate -s 9000001 table",
                "truncate -s 8M table; " + overwrite + "2047",
                "yes more | head -c 1M >>table",
                "ln table link; " + overwrite + "1",
                "cp table link.new; mv link.new link; " + overwrite + "3",
                overwrite + "5")) {
            shell(source, change);
            String id = Integer.toString(++round);
            sync(id, Integer.toString(round - 1));

            assertThat(Commands.run(
                            "diff",
                            "-r",
                            data(source).toString(),
                            stored("data", id).toString()))
                    .as(change)
                    .isZero();
            assertThat(sentBytes.get()).as(change).isLessThan(256 << 10);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true, false", "true, false, true", "false, true, true"})
    void theSourceConfirmsAFinalCopyOnlyIfNoContainerCanWrite(boolean running, boolean readWrite, boolean confirmed)
            throws Exception {
        checkWriters = true;
        source.containers = List.of(new MountingContainer("id", "plain", false, running, !running, readWrite));

        sync("1", "");

        assertThat(noWriters).isEqualTo(confirmed);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWriterThatStartsOrExitsDuringTheFinalCopyPreventsItsConfirmation(boolean starts) throws Exception {
        checkWriters = true;
        var writer = List.of(new MountingContainer("id", "plain", false, true, false, true));
        source.containers = starts ? List.of() : writer;
        link = message -> {
            source.containers = starts ? writer : List.of();
            return message;
        };

        sync("1", "");

        assertThat(noWriters).isFalse();
    }

    @Test
    void withoutTheEngineItsSavedContainersDecideOnTheConfirmation() throws Exception {
        sync("0", "");
        withoutEngine = true;
        checkWriters = true;
        sync("1", "0");
        assertThat(noWriters).as("the containers are unknown").isFalse();

        Path saved = Files.createDirectories(Path.of(source.directory()).resolveSibling("containers/id"))
                .resolve("config.v2.json");
        String container = """
                {"State": {"Running": %s}, "Config": {"Labels": {"%s": "x"}}, "MountPoints": {"/d": {"Name": "logs", "RW": true}}}""";
        Files.writeString(saved, container.formatted(true, "plain"));
        write(source, "two");
        sync("2", "1");
        assertThat(noWriters).as("a container has outlived the engine").isFalse();
        assertThat(stored("data", "2").resolve("rows")).hasContent("two");

        Files.writeString(saved, "{}");
        sync("3", "2");
        assertThat(noWriters).as("the format is unknown").isFalse();

        Files.writeString(saved, container.formatted(false, "plain"));
        sync("4", "3");
        assertThat(noWriters).as("the container has stopped").isTrue();

        Files.writeString(saved, container.formatted(true, Labels.TASK));
        sync("5", "4");
        assertThat(noWriters).as("a task has exited since the engine stopped").isTrue();
    }

    private void editFirstOffer(UnaryOperator<SyncOffer.Builder> edit) {
        var edited = new AtomicBoolean();
        link = message -> edited.getAndSet(true)
                ? message
                : edit.apply(SyncOffer.parseFrom(message).toBuilder()).build().toByteString();
    }

    private void sync(String id, String keep) throws Exception {
        sync(id, List.of(keep, keep));
    }

    /** Like the leader, ends one side when the other fails. */
    private void sync(String id, List<String> keep) throws Exception {
        var forward = new ArrayBlockingQueue<ByteString>(4);
        var back = new ArrayBlockingQueue<ByteString>(4);
        var command = SyncReceive.newBuilder()
                .setCopy(id)
                .addAllKeep(keep)
                .setSameSource(true)
                .build();
        sentBytes.set(0);
        Link counting = message -> {
            sentBytes.addAndGet(message.size());
            return link.carry(message);
        };
        try (var threads = Executors.newCachedThreadPool()) {
            var ended = new ExecutorCompletionService<Boolean>(threads);
            var _ = ended.submit(() -> {
                var runtime = new FakeRuntime(OWNER);
                var sender = new SyncSource(runtime, source, used, cache);
                if (withoutEngine) {
                    runtime.goDown("stopped");
                }
                noWriters = (withoutEngine ? sender.withoutEngine() : sender)
                        .send(
                                GROUP,
                                SyncSend.newBuilder()
                                        .setPass(pass)
                                        .setCheckWriters(checkWriters)
                                        .setPagedFiles(true)
                                        .build(),
                                new Pipe(back, forward, counting));
                return true;
            });
            var _ = ended.submit(() -> {
                new SyncTarget(store, new MirrorCache(), GROUP, command)
                        .receive(new Pipe(forward, back, message -> message));
                return true;
            });
            try {
                ended.take().get();
                ended.take().get();
            } finally {
                threads.shutdownNow();
            }
        }
    }

    private List<String> install(String id) throws Exception {
        return install(store, id);
    }

    private static List<String> install(SyncStore from, String id) throws Exception {
        return new CopyInstallation(
                        from,
                        UsedVolumes.NONE,
                        SyncInstall.newBuilder().setCopy(id).build(),
                        InstantSource.system(),
                        _ -> false)
                .run(GROUP);
    }

    private Path stored(String name, String id) throws IOException {
        return store.find(name, id).orElseThrow().data();
    }

    private void assertRows(String rows) {
        assertThat(GROUP).map(target::read).containsOnly(rows);
    }

    private static void write(DirectoryVolumes volumes, String rows) throws IOException {
        for (String name : GROUP) {
            volumes.write(name, rows);
        }
    }

    private static Path data(DirectoryVolumes volumes) {
        return Path.of(volumes.directory(), "data", "_data");
    }

    private static List<String> shell(DirectoryVolumes volumes, String script) {
        var lines = Commands.output(
                "sh",
                "-ec",
                "export LC_ALL=C; cd \"$0\"\n" + script + "\necho ok",
                data(volumes).toString());
        assertThat(lines).endsWith("ok");
        return lines;
    }
}
