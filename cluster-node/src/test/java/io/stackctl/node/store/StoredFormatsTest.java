package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Transaction;
import io.stackctl.cluster.reason.ForeignWriter;
import io.stackctl.fixtures.RandomRecords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Golden files with a log entry and a snapshot in each format, which every later version must be able to read. A format
 * change needs a new number and new files. {@code -Dgolden.update=true} regenerates the files of the newest format; use
 * it only until a version that writes that format is released.
 */
class StoredFormatsTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/store");
    private static final SnapshotFile SNAPSHOTS =
            new SnapshotFile(new SnapshotHeader(new DataCipher(new byte[DataCipher.KEY_BYTES]), SnapshotFile.NAME));
    private static final Path FORMAT_12_SAMPLES = DIRECTORY.resolve("format-12-samples.entry");
    private static final ForeignWriter WRITER = new ForeignWriter("backup", "data");
    private static final StandbyState.Failover FAILOVER = new StandbyState.Failover(
            "a", "b", Instant.ofEpochSecond(1_800_000_000), Instant.ofEpochSecond(1_800_000_060), false);
    private static final List<StandbyState.OldCopy> OLD_COPIES = List.of(
            new StandbyState.OldCopy(FAILOVER, Optional.of("data-kept")),
            new StandbyState.OldCopy(FAILOVER, Optional.empty()));

    private static final StandbyState.Copy CONFIRMED_COPY =
            new StandbyState.Copy("final", "b", Instant.ofEpochSecond(1_800_000_000), false, Optional.empty(), true);

    static IntStream formats() {
        return IntStream.rangeClosed(1, LogFormat.HIGHEST);
    }

    private static Path entry(int format) {
        return DIRECTORY.resolve("format-" + format + ".entry");
    }

    private static Path snapshot(int format) {
        return DIRECTORY.resolve("format-" + format + ".snapshot");
    }

    private static Change settings(int format) {
        return new Change.PutSettings(ClusterSettings.INITIAL.withFormat(format));
    }

    @BeforeAll
    static void update() throws Exception {
        if (!Boolean.getBoolean("golden.update")) {
            return;
        }
        var records = RandomRecords.full(new Random(1));
        var changes = new ArrayList<Change>();
        for (var kind : Change.class.getPermittedSubclasses()) {
            for (int count = 0; count < 3; count++) {
                changes.add((Change) records.next(kind));
            }
        }
        var transaction = new Transaction(
                new Revision(811),
                Instant.ofEpochSecond(1_800_000_000, 7),
                "golden",
                List.of(new RequestId("r")),
                changes,
                List.of());
        Files.createDirectories(DIRECTORY);
        Files.write(entry(LogFormat.HIGHEST), LogFormat.encode(transaction, LogFormat.HIGHEST));
        var state = ClusterState.EMPTY
                .with(changes.stream().filter(StoredFormatsTest::puts).toList())
                .with(settings(LogFormat.HIGHEST))
                .restoredAs(new Revision(811), transaction.at());
        SNAPSHOTS.write(snapshot(LogFormat.HIGHEST), new SnapshotFile.Snapshot(state, 900));
        if (LogFormat.HIGHEST == 12) {
            Files.write(FORMAT_12_SAMPLES, LogFormat.encode(format12Samples(), 12));
        }
    }

    private static boolean puts(Change change) {
        return change.getClass().getSimpleName().startsWith("Put");
    }

    @ParameterizedTest
    @MethodSource("formats")
    void anEntryOfEachFormatIsStillRead(int format) throws Exception {
        var transaction = LogFormat.decode(Files.readAllBytes(entry(format)));
        assertThat(transaction.basedOn()).isEqualTo(new Revision(811));
        assertThat(transaction.at()).isEqualTo(Instant.ofEpochSecond(1_800_000_000, 7));
        assertThat(transaction.changes().stream().map(Object::getClass).distinct())
                .hasSizeGreaterThanOrEqualTo(19);
        assertThat(LogFormat.decode(LogFormat.encode(transaction, format))).isEqualTo(transaction);
    }

    @ParameterizedTest
    @MethodSource("formats")
    void aSnapshotOfEachFormatIsStillReadAndHoldsWhatTheEntryPut(int format) throws Exception {
        var snapshot = SNAPSHOTS.read(snapshot(format));
        var transaction = LogFormat.decode(Files.readAllBytes(entry(format)));
        assertThat(snapshot.index()).isEqualTo(900);
        assertThat(snapshot.state())
                .isEqualTo(ClusterState.EMPTY
                        .with(transaction.changes().stream()
                                .filter(StoredFormatsTest::puts)
                                .toList())
                        .with(settings(format))
                        .restoredAs(new Revision(811), transaction.at()));
    }

    @Test
    void theFieldsOfFormat12AreRead() throws Exception {
        Transaction stored = read(FORMAT_12_SAMPLES);

        assertThat(standby(stored).oldCopies()).isEqualTo(OLD_COPIES);
        assertThat(standby(stored).copy()).contains(CONFIRMED_COPY);
        assertThat(task(stored).status().typedWarnings()).containsExactly(WRITER.warning());
        assertThat(stored).isEqualTo(format12Samples());
    }

    @Test
    void aStateOfFormat11MovesToFormat12AndThenStoresItsFields(@TempDir Path directory) throws Exception {
        ClusterState released = SNAPSHOTS.read(snapshot(11)).state();
        assertThat(standby(read(entry(11))).oldCopies()).isEmpty();

        ClusterState upgraded = released.with(settings(12));
        ClusterState changed = upgraded.with(read(FORMAT_12_SAMPLES).changes());

        for (ClusterState state : List.of(upgraded, changed)) {
            Path file = Files.createTempDirectory(directory, "state").resolve(SnapshotFile.NAME);
            SNAPSHOTS.write(file, new SnapshotFile.Snapshot(state, 901));
            assertThat(SNAPSHOTS.read(file).state()).isEqualTo(state);
        }
        assertThat(changed).isNotEqualTo(upgraded);
    }

    /** Adds the fields of format 12 to records of format 11. Random records may lack them, and have no known values. */
    private static Transaction format12Samples() throws Exception {
        Transaction released = read(entry(11));
        StandbyState standby = standby(released)
                .withFailover(FAILOVER)
                .withOldCopies(OLD_COPIES)
                .withCopy(Optional.of(CONFIRMED_COPY));
        Task task = task(released);
        return new Transaction(
                released.basedOn(),
                released.at(),
                "samples",
                List.of(),
                List.of(
                        new Change.PutVolume(volume(released).withStandby(Optional.of(standby))),
                        new Change.PutTask(task.reporting(task.status().withTypedWarnings(List.of(WRITER.warning()))))),
                List.of());
    }

    private static Transaction read(Path entry) throws Exception {
        return LogFormat.decode(Files.readAllBytes(entry));
    }

    private static StandbyState standby(Transaction transaction) {
        return volume(transaction).standby().orElseThrow();
    }

    private static LocalVolume volume(Transaction transaction) {
        return first(transaction, Change.PutVolume.class).volume();
    }

    private static Task task(Transaction transaction) {
        return first(transaction, Change.PutTask.class).task();
    }

    private static <T extends Change> T first(Transaction transaction, Class<T> kind) {
        return transaction.changes().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void anEntryOfAHigherFormatNeedsAnUpgrade() throws Exception {
        var entry = Files.readAllBytes(entry(LogFormat.HIGHEST));
        entry[1] = (byte) (LogFormat.HIGHEST + 1);
        assertThatThrownBy(() -> LogFormat.decode(entry)).hasMessageContaining("upgrade this node");
        entry[1] = 0;
        assertThatThrownBy(() -> LogFormat.decode(entry)).hasMessageContaining("damaged");
    }
}
