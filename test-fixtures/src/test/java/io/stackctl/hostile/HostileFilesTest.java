package io.stackctl.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("hostile")
class HostileFilesTest {
    /** With the JVM's non-heap memory, the total stays below 512 MB. */
    private static final String HEAP = "350m";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void theCliRespondsInLittleMemory(HostileFile file) throws IOException, InterruptedException {
        file.write(directory);

        CliProcess.Ended ended = CliProcess.run(directory, HEAP, "config", "-c", "compose.yaml");

        String errors =
                ended.errors().substring(0, Math.min(2_000, ended.errors().length()));
        assertThat(ended.code()).as(errors).isEqualTo(file.accepted() ? 0 : 1);
        assertThat(ended.errors()).doesNotContain("Exception", "OutOfMemory", "StackOverflow", "\tat ");
        if (!file.accepted()) {
            assertThat(ended.errors()).contains("error[").containsAnyOf("--> compose.yaml:", "yaml-encoding");
        }
    }
}
