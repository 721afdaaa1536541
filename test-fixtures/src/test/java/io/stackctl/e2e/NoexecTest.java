package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hardened servers mount the temporary directory with {@code noexec}, so native libraries cannot be loaded from it. */
@Tag("e2e")
class NoexecTest {
    @Test
    void aManagerRunsWithoutExecutingTemporaryFiles(@TempDir Path root) throws IOException {
        var temporary = Files.createDirectory(root.resolve("tmp")).toString();
        Commands.run("mount", "-t", "tmpfs", "-o", "noexec", "tmpfs", temporary);
        assertThat(Files.readAllLines(Path.of("/proc/mounts")))
                .anyMatch(line -> line.contains(temporary) && line.contains("noexec"));
        var environment = Map.of("STACKD_JAVA_OPTIONS", "-Djava.io.tmpdir=" + temporary);

        try (var node = Installation.founded(root, "unix://" + root.resolve("none.sock"), environment)) {
            assertThat(node.query("node", "ls").output()).contains("Leader");
        } finally {
            Commands.run("umount", "-l", temporary);
        }
    }
}
