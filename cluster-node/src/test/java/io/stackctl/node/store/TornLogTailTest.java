package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Damages a log that RocksDB wrote at every sector, and has RocksDB read each repaired log. */
@Tag("slow")
class TornLogTailTest {
    private static final int SECTOR = 512;

    @TempDir
    private Path directory;

    private final Random random = new Random(1);
    private Options options;
    private RocksDB database;
    private AcknowledgedLength acknowledged;
    private Path log;
    private long entries;

    @BeforeEach
    void createLog() throws Exception {
        RocksSettings.register();
        try (var settings = RocksSettings.database();
                var columns = RocksSettings.columns()) {
            options = new Options(settings, columns);
        }
        database = RocksDB.open(options, logDirectory().toString());
        acknowledged = new AcknowledgedLength(logDirectory());
        acknowledged.restart();
        log = WriteAheadLog.newest(logDirectory()).orElseThrow();
    }

    @AfterEach
    void close() {
        database.close();
        options.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void zerosInAcknowledgedRecordsAreRefused(boolean hasMark) throws Exception {
        var starts = new ArrayList<Integer>();
        for (int record = 0; record < 100; record++) {
            starts.add(append(record == 50 ? 70_000 : 1_000));
            acknowledged.advance();
        }
        byte[] written = Files.readAllBytes(log);
        if (!hasMark) {
            removeMark();
        }
        // Without the mark, a damaged last record cannot be told from a torn one.
        int end = hasMark ? written.length : starts.removeLast();
        starts.addAll(sectors(0, end));

        for (int offset : starts) {
            assertRefused(zeroed(written, offset, written.length), offset);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1000", "70000", "20000 300 40000"})
    void aTornWriteIsRemovedWhereverItsZerosStart(String sizes) throws Exception {
        appendAcknowledged(30);
        int start = append(
                Arrays.stream(sizes.split(" ")).mapToInt(Integer::parseInt).toArray());
        byte[] written = Files.readAllBytes(log);

        assertRepaired(zeroed(written, start, written.length), 30);
        for (int offset : sectors(start, written.length)) {
            assertRepaired(zeroed(written, offset, written.length), 30);
        }
    }

    @Test
    void aTornWriteWhoseSectorsArrivedOutOfOrderIsRemoved() throws Exception {
        appendAcknowledged(30);
        int start = append(40_000);
        byte[] written = Files.readAllBytes(log);

        for (int offset : sectors(start, written.length)) {
            assertRepaired(zeroed(written, offset, Math.min(offset + SECTOR, written.length)), 30);
        }
    }

    @Test
    void aLargeTornRecordOfAnEarlierReleaseIsRemoved() throws Exception {
        appendAcknowledged(30);
        int start = append(70_000);
        removeMark();
        byte[] written = Files.readAllBytes(log);

        for (int offset : sectors(start, written.length)) {
            assertRepaired(zeroed(written, offset, written.length), 30);
        }
    }

    /** Raft removes old entries in the background, without a sync. */
    @Test
    void aTornWriteAfterARemovalOfOldEntriesIsRemoved() throws Exception {
        appendAcknowledged(30);
        database.deleteRange(key(0), key(10));
        int start = append(1_000);
        byte[] written = Files.readAllBytes(log);

        assertRepaired(zeroed(written, start, written.length), 20);
    }

    /** After a snapshot, Raft stores its first index in the column family of its configurations, and the mark stays. */
    @Test
    void aTornWriteAfterASnapshotIsRemoved() throws Exception {
        try (var configurations = database.createColumnFamily(new ColumnFamilyDescriptor(key(0)))) {
            appendAcknowledged(30);
            database.put(configurations, key(0), key(10));
        }
        database.deleteRange(key(0), key(10));
        int start = append(1_000);
        byte[] written = Files.readAllBytes(log);

        assertRepaired(zeroed(written, start, written.length), 20);
    }

    @Test
    void theMarkFollowsRocksDbToItsNextLog() throws Exception {
        appendAcknowledged(30);
        database.compactRange();
        log = WriteAheadLog.newest(logDirectory()).orElseThrow();
        assertThat(append(1_000)).isZero();
        byte[] written = Files.readAllBytes(log);
        assertRepaired(new byte[written.length], 30);

        Files.write(log, written);
        acknowledged.advance();

        assertRefused(zeroed(written, SECTOR, written.length), SECTOR);
    }

    @Test
    void anOutdatedMarkProvesNothing() throws Exception {
        appendAcknowledged(30);
        append(1_000);
        int start = append(1_000);
        append(1_000);
        byte[] written = Files.readAllBytes(log);

        assertRefused(zeroed(written, start, written.length), start);
    }

    /** RocksDB would take this record for one that the end of the file cuts short, and drop it and all later ones. */
    @Test
    void aDamagedLengthOfAnAcknowledgedRecordIsRefused() throws Exception {
        appendAcknowledged(3);
        byte[] damaged = Files.readAllBytes(log);
        damaged[5] ^= 0x40;

        assertRefused(damaged, 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 300})
    void aLogThatIsShorterThanItsMarkIsReported(int bytesOfLastRecord) throws Exception {
        appendAcknowledged(30);
        int kept = append(1_000) + bytesOfLastRecord;
        acknowledged.advance();
        byte[] written = Files.readAllBytes(log);
        assertThat(loggedByRepair()).isEmpty();

        Files.write(log, Arrays.copyOf(written, kept));

        assertThat(loggedByRepair()).contains("lacks " + (written.length - kept) + " bytes that this manager had");
    }

    @Test
    void aLostWriteThatWasNotAcknowledgedIsNotReported() throws Exception {
        appendAcknowledged(30);
        int start = append(1_000);

        Files.write(log, Arrays.copyOf(Files.readAllBytes(log), start + 300));

        assertThat(loggedByRepair()).isEmpty();
    }

    @Test
    void aMarkedLogThatIsGoneIsReportedUnlessALaterOneReplacedIt() throws Exception {
        appendAcknowledged(30);
        Path first = log;
        database.compactRange();
        assertThat(loggedByRepair()).isEmpty();

        log = WriteAheadLog.newest(logDirectory()).orElseThrow();
        appendAcknowledged(2);
        long size = Files.size(log);
        Files.write(first, new byte[0]);
        Files.delete(log);

        assertThat(loggedByRepair()).contains("lacks " + size + " bytes");
    }

    private String loggedByRepair() throws IOException, StoreException {
        var original = System.err;
        var logged = new ByteArrayOutputStream();
        System.setErr(new PrintStream(logged, true, StandardCharsets.UTF_8));
        try {
            repair();
        } finally {
            System.setErr(original);
        }
        return logged.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.contains(directory.toString()))
                .collect(Collectors.joining("\n"));
    }

    private void assertRefused(byte[] damaged, int offset) throws IOException {
        Files.write(log, damaged);
        assertThatThrownBy(this::repair, "damage at byte %d", offset).isInstanceOf(StoreException.class);
        assertThat(Arrays.mismatch(Files.readAllBytes(log), damaged)).isEqualTo(-1);
    }

    private void assertRepaired(byte[] torn, int expectedEntries) throws Exception {
        Files.write(log, torn);
        repair();
        assertThat(Arrays.mismatch(Files.readAllBytes(directory.resolve("torn-log")), torn))
                .isEqualTo(-1);
        try (var reopened = RocksDB.openReadOnly(options, logDirectory().toString());
                var iterator = reopened.newIterator()) {
            int found = 0;
            for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
                found++;
            }
            assertThat(found).isEqualTo(expectedEntries);
        }
    }

    private void repair() throws IOException, StoreException {
        TornLogTail.repair(logDirectory(), directory.resolve("torn-log"));
    }

    private void appendAcknowledged(int count) throws Exception {
        for (int record = 0; record < count; record++) {
            append(1_000);
            acknowledged.advance();
        }
    }

    /** Writes one record with entries of these sizes, and returns its offset. */
    private int append(int... sizes) throws IOException, RocksDBException {
        int start = (int) Files.size(log);
        try (var batch = new WriteBatch();
                var unsynced = new WriteOptions()) {
            for (int size : sizes) {
                var value = new byte[size];
                random.nextBytes(value);
                value[size - 1] = 1;
                batch.put(key(entries++), value);
            }
            database.write(unsynced, batch);
        }
        return start;
    }

    private void removeMark() throws IOException {
        Files.delete(directory.resolve("log-acknowledged"));
    }

    private Path logDirectory() {
        return directory.resolve("log");
    }

    private static byte[] key(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    private static List<Integer> sectors(int from, int to) {
        return IntStream.range(from, to)
                .filter(offset -> offset % SECTOR == 0)
                .boxed()
                .toList();
    }

    private static byte[] zeroed(byte[] written, int from, int to) {
        byte[] damaged = written.clone();
        Arrays.fill(damaged, from, to, (byte) 0);
        return damaged;
    }
}
