package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Transaction;
import io.stackctl.fixtures.RandomRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Golden files with a log entry and a snapshot in each format, which every later version must be able to read. A format
 * change needs a new number and new files. {@code -Dgolden.update=true} regenerates the files of the newest format; use
 * it only until a version that writes that format is released.
 */
class StoredFormatsTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/store");
    private static final SnapshotFile SNAPSHOTS =
            new SnapshotFile(new SnapshotHeader(new DataCipher(new byte[DataCipher.KEY_BYTES]), SnapshotFile.NAME));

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
    static void update() throws IOException {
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
                changes);
        Files.createDirectories(DIRECTORY);
        Files.write(entry(LogFormat.HIGHEST), LogFormat.encode(transaction, LogFormat.HIGHEST));
        var state = ClusterState.EMPTY
                .with(changes.stream().filter(StoredFormatsTest::puts).toList())
                .with(settings(LogFormat.HIGHEST))
                .restoredAs(new Revision(811), transaction.at());
        SNAPSHOTS.write(snapshot(LogFormat.HIGHEST), new SnapshotFile.Snapshot(state, 900));
    }

    private static boolean puts(Change change) {
        return change.getClass().getSimpleName().startsWith("Put");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
    void anEntryOfEachFormatIsStillRead(int format) throws Exception {
        var transaction = LogFormat.decode(Files.readAllBytes(entry(format)));
        assertThat(transaction.basedOn()).isEqualTo(new Revision(811));
        assertThat(transaction.at()).isEqualTo(Instant.ofEpochSecond(1_800_000_000, 7));
        assertThat(transaction.changes().stream().map(Object::getClass).distinct())
                .hasSizeGreaterThanOrEqualTo(19);
        assertThat(LogFormat.decode(LogFormat.encode(transaction, format))).isEqualTo(transaction);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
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
    void anEntryOfAHigherFormatNeedsAnUpgrade() throws Exception {
        var entry = Files.readAllBytes(entry(LogFormat.HIGHEST));
        entry[1] = (byte) (LogFormat.HIGHEST + 1);
        assertThatThrownBy(() -> LogFormat.decode(entry)).hasMessageContaining("upgrade this node");
        entry[1] = 0;
        assertThatThrownBy(() -> LogFormat.decode(entry)).hasMessageContaining("damaged");
    }
}
