package io.stackctl.node.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeUsageTest {
    @Test
    void theLastWriteIsThatOfTheNewestFile(@TempDir Path directory) throws Exception {
        var written = Instant.parse("2020-02-03T04:05:06Z");
        Files.setLastModifiedTime(Files.write(directory.resolve("row"), new byte[8192]), FileTime.from(written));
        Files.setLastModifiedTime(directory, FileTime.from(written.minusSeconds(60)));

        var usage = new VolumeDirectory(directory).usage(Duration.ofMinutes(1)).orElseThrow();

        assertThat(usage.lastWrite()).isEqualTo(written);
        assertThat(usage.bytes()).isPositive();
    }
}
