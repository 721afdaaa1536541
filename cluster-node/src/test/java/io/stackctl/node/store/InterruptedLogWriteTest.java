package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("store")
class InterruptedLogWriteTest {
    private static final int NO_SNAPSHOTS = 1_000_000;

    @TempDir
    Path directory;

    /** Written by 15e10af8, and cut by a power failure on ext4 after 13 writes. The last record starts at byte 15,430. */
    private Path tornLog() throws Exception {
        assertThat(new ProcessBuilder(
                                "tar",
                                "xzf",
                                "src/test/resources/torn-log.tar.gz",
                                "--no-same-owner",
                                "-C",
                                Files.createDirectory(directory.resolve("raft")).toString())
                        .start()
                        .waitFor())
                .isZero();
        return directory.resolve("raft/log/000004.log");
    }

    @Test
    void aTornLastRecordIsSavedAndCutOff() throws Exception {
        byte[] original = Files.readAllBytes(tornLog());

        assertThat(open()).isEqualTo("found 13");
        assertThat(directory.resolve("raft/torn-log")).hasBinaryContent(original);
    }

    @Test
    void zerosThatReachAnAcknowledgedRecordAreRefused() throws Exception {
        Path log = tornLog();
        byte[] damaged = Files.readAllBytes(log);
        Arrays.fill(damaged, 8192, damaged.length, (byte) 0);
        Files.write(log, damaged);

        assertThat(open()).startsWith("broken");
        assertThat(log).hasBinaryContent(damaged);
    }

    @Test
    void damageBeforeATornRecordIsRefused() throws Exception {
        Path log = tornLog();
        byte[] damaged = Files.readAllBytes(log);
        damaged[15_400] ^= 1;
        Files.write(log, damaged);

        assertThat(open()).startsWith("broken");
        assertThat(log).hasBinaryContent(damaged);
    }

    @Test
    void anInterruptedResetContinuesFromTheSnapshot() throws Exception {
        Writer writer = Writer.start(directory.resolve("raft"), 7, RaftStore.Sync.ALL, true);
        Await.until(
                "a snapshot exists",
                Recorder.TIMEOUT,
                () -> Arrays.toString(
                                directory.resolve("raft/snapshot").toFile().list())
                        .contains("snapshot_"));
        writer.kill();
        Files.delete(directory.resolve("raft/log/CURRENT"));
        assertThat(open()).contains("is incomplete");

        var marker = new LogResetMarker(directory.resolve("raft/log"));
        marker.create();

        assertThat(open()).matches("found [1-9][0-9]*");
        assertThat(marker.exists()).isFalse();
    }

    private String open() throws InterruptedException {
        Writer reader = Writer.start(directory.resolve("raft"), NO_SNAPSHOTS, RaftStore.Sync.ALL, false);
        try {
            return reader.awaitFirstLine();
        } finally {
            reader.kill();
        }
    }
}
