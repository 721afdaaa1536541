package io.stackctl.wire;

import io.stackctl.fixtures.HangLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays the fuzzer's seeds and findings. */
@ExtendWith(HangLimits.class)
class ProjectArchiveFuzzTest {
    @ParameterizedTest
    @MethodSource("inputs")
    void anInputIsReadOrRejected(Path input) throws IOException {
        ProjectArchiveFuzz.fuzzerTestOneInput(Files.readAllBytes(input));
    }

    static List<Path> inputs() throws IOException {
        try (var files = Files.list(Path.of("src/test/resources/fuzz/project-archive"))) {
            return files.sorted().toList();
        }
    }
}
