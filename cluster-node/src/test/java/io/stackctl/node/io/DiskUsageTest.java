package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskUsageTest {
    @ParameterizedTest
    @CsvSource({
        // MiB, free MiB, inodes, free inodes, low, full
        "4000000, 40000, 200000000, 1000000, false, false",
        "40000, 2000, 1000000, 900000, true, false",
        "40000, 100, 1000000, 900000, true, true",
        "64, 32, 1000, 900, false, false",
        "64, 1, 1000, 900, true, true",
        "40000, 30000, 1000000, 40000, true, false",
        "40000, 30000, 1000000, 0, true, true",
        "40000, 30000, 0, 0, false, false"
    })
    void thresholdsSuitSmallAndLargeDisks(
            long size, long free, long inodes, long freeInodes, boolean low, boolean full) {
        var usage = new DiskUsage(size << 20, free << 20, inodes, freeInodes);

        assertThat(usage.low()).isEqualTo(low);
        assertThat(usage.full()).isEqualTo(full);
    }

    @Test
    void theKernelReportsTheFileSystemOfAPath(@TempDir Path directory) throws IOException {
        var usage = DiskUsage.of(directory);

        assertThat(usage.bytes()).isEqualTo(Files.getFileStore(directory).getTotalSpace());
        assertThat(usage.freeBytes()).isBetween(1L, usage.bytes());
        assertThat(usage.freeInodes()).isBetween(0L, usage.inodes());
        assertThatIOException().isThrownBy(() -> DiskUsage.of(directory.resolve("missing")));
    }
}
