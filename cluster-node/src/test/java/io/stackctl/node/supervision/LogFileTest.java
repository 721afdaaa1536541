package io.stackctl.node.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFileTest {
    private final Path directory;
    private final Path log;

    LogFileTest(@TempDir Path directory) throws IOException {
        this.directory = directory.toRealPath();
        this.log = this.directory.resolve("stackd.log");
    }

    @Test
    void aLargeLogIsRotatedAndThreeOlderFilesAreKeptPrivately() throws IOException {
        var file = new LogFile(log, 7);
        try (var output = Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("rw-r--r--"));
            for (var text : List.of("round 1", "round 2", "round 3", "round 4", "short")) {
                output.write(text.getBytes(StandardCharsets.UTF_8));
                file.maintain();
            }
        }

        var found = new ArrayList<String>();
        try (var files = Files.list(directory)) {
            for (var path : files.sorted().toList()) {
                found.add(path.getFileName() + ": " + Files.readString(path));
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                        .isEqualTo("rw-------");
            }
        }
        assertThat(found)
                .containsExactly(
                        "stackd.log: short", "stackd.log.1: round 4", "stackd.log.2: round 3", "stackd.log.3: round 2");
    }

    @Test
    void onlyAStackdLogThatTheProcessAppendsToIsManaged() throws IOException {
        assertThat(managed(Redirect.appendTo(log.toFile()))).contains(log);
        assertThat(managed(Redirect.to(log.toFile()))).isEmpty();
        assertThat(managed(Redirect.appendTo(directory.resolve("other.log").toFile())))
                .isEmpty();
        assertThat(managed(Redirect.PIPE)).isEmpty();
    }

    private static Optional<Path> managed(Redirect standardError) throws IOException {
        var process = new ProcessBuilder("cat").redirectError(standardError).start();
        try {
            return LogFile.of(Path.of("/proc", Long.toString(process.pid()))).map(LogFile::path);
        } finally {
            process.destroy();
        }
    }
}
