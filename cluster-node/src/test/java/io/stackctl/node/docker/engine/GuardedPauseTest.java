package io.stackctl.node.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.wire.process.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardedPauseTest {
    @TempDir
    Path directory;

    @Test
    void guardRestartsAJvmThatFailedDuringAJavaUpdate() throws Exception {
        var failsOnce = "echo started >> starts; [ -e updated ] || { touch updated; exit 1; }";

        var guard = new Program(List.of("sh", "-c", GuardedPause.GUARD_SCRIPT, "60", "sh", "-c", failsOnce))
                .directory(directory)
                .run(Duration.ofMinutes(2), 1024);

        assertThat(guard.code()).isZero();
        assertThat(directory.resolve("starts")).hasContent("started\nstarted\n");
    }
}
