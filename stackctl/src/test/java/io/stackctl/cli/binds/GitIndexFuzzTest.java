package io.stackctl.cli.binds;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.HangLimits;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays the fuzzer's seeds and findings, and inputs that are too large for it to find. */
@ExtendWith(HangLimits.class)
class GitIndexFuzzTest {
    @ParameterizedTest
    @MethodSource("inputs")
    void anInputIsReadOrRejected(Path input) throws IOException {
        GitIndexFuzz.fuzzerTestOneInput(Files.readAllBytes(input));
    }

    static List<Path> inputs() throws IOException {
        try (var files = Files.list(Path.of("src/test/resources/fuzz/git-index"))) {
            return files.sorted().toList();
        }
    }

    @Test
    void sharedPrefixesCannotExpandWithoutLimit(@TempDir Path directory) throws IOException {
        assertThat(GitIndex.read(repeatedName(directory, 4, 100), 20)
                        .orElseThrow()
                        .size())
                .isEqualTo(1);
        assertThat(GitIndex.read(repeatedName(directory, 4, 40_000), 20).map(Set::size))
                .isEmpty();
    }

    @Test
    void anUnknownVersionIsUnreadable(@TempDir Path directory) throws IOException {
        assertThat(GitIndex.read(repeatedName(directory, 5, 1), 20)).isEmpty();
    }

    @Test
    void anIndexWithTooManyEntriesIsNotReadInPart(@TempDir Path directory) throws IOException {
        var index = directory.resolve("index");
        try (var file = new RandomAccessFile(index.toFile(), "rw")) {
            file.writeBytes("DIRC");
            file.writeInt(2);
            file.writeInt(1_000_001);
            file.setLength(12 + 64 * 1_000_001);
        }

        assertThat(GitIndex.read(index, 20)).isEmpty();
    }

    /** After the first entry, 64 zero bytes repeat the previous name. */
    private static Path repeatedName(Path directory, int version, int entries) throws IOException {
        var index = ByteBuffer.allocate(12 + 4000 + 64 * entries);
        index.put("DIRC".getBytes(StandardCharsets.US_ASCII)).putInt(version).putInt(entries);
        index.put(12 + 63, "a".repeat(4000).getBytes(StandardCharsets.US_ASCII));
        return Files.write(directory.resolve("index"), index.array());
    }
}
