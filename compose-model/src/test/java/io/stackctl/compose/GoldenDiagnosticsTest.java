package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.diagnostic.DiagnosticPrinter;
import io.stackctl.diagnostic.Palette;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares each {@code case.yaml} with its {@code case.diagnostics}; {@code -Dgolden.update=true} regenerates them. */
class GoldenDiagnosticsTest {
    private static final Path DIRECTORY = Path.of("src", "test", "resources", "diagnostics");
    private static final Environment ENVIRONMENT = Environment.of(Map.of("WORD", "three"));

    @ParameterizedTest
    @MethodSource("cases")
    void aFileGivesItsDiagnostics(Path yaml) throws IOException {
        String name = yaml.getFileName().toString();
        ComposeLoader.Loaded loaded = ComposeLoader.load(
                List.of(name),
                ENVIRONMENT,
                MemoryFiles.of(Map.of(name, Files.readString(yaml))),
                ComposeDialect.STACKCTL);
        String printed = new DiagnosticPrinter(Palette.PLAIN).print(loaded.diagnostics());
        Path golden = golden(yaml);
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(golden, printed);
        }

        assertThat(printed).isEqualTo(Files.readString(golden));
        assertThat(loaded.file().isEmpty()).isEqualTo(loaded.diagnostics().hasErrors());
    }

    @Test
    void everyGoldenFileHasItsCase() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            assertThat(files.filter(file -> file.toString().endsWith(".diagnostics")))
                    .allSatisfy(golden -> assertThat(DIRECTORY.resolve(
                                    golden.getFileName().toString().replace(".diagnostics", ".yaml")))
                            .exists());
        }
    }

    static List<Path> cases() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    private static Path golden(Path yaml) {
        return yaml.resolveSibling(yaml.getFileName().toString().replace(".yaml", ".diagnostics"));
    }
}
