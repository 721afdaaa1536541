package io.stackctl.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays what the fuzzer started from and what it found. */
class LoaderFuzzTest {
    private static final Path DIRECTORY = Path.of("src", "test", "resources", "fuzz");

    @ParameterizedTest
    @MethodSource("inputs")
    void thereIsAResultOrAnErrorAndWhatIsPrintedIsReadAgain(Path input) throws IOException {
        LoaderFuzz.fuzzerTestOneInput(Files.readAllBytes(input));
    }

    static List<Path> inputs() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.sorted().toList();
        }
    }
}
