package io.stackctl.node.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeOriginTest {
    private VolumeDirectory volume;
    private VolumeOrigin origin;

    @BeforeEach
    void fillFromImage(@TempDir Path root) throws IOException {
        volume = new VolumeDirectory(root.resolve("_data"));
        Files.writeString(Files.createDirectories(volume.path().resolve("lib")).resolve("module"), "image");
        Files.createSymbolicLink(volume.path().resolve("link"), Path.of("lib"));
        var image = new VolumeOrigin.Image(
                "sha256:1", "web/1", Optional.of(FileSet.of(volume.path())), List.of("/data", "/a b"));
        origin = VolumeOrigin.UNKNOWN.withFill(image, Set.of("secret")).withLast(image);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true | false",
                "mkdir -p cache/a/b | false",
                "chmod 600 lib/module; touch lib/module | false",
                ": > secret | false",
                "mkfifo pipe | false",
                "rm -r lib link | false",
                "echo x > secret | true",
                ": > new | true",
                "touch -r lib/module ../time; printf other > lib/module; touch -r ../time lib/module | true",
                "rm lib/module | true",
                "mv lib/module lib/renamed | true",
                "ln -sfn lib/module link | true",
                "rm lib/module; printf image > \"$(printf 'lib/\\377')\" | true"
            })
    void onlyOtherFilesThanTheImageHasAreData(String change, boolean data) throws Exception {
        assertThat(new ProcessBuilder("sh", "-ec", change)
                        .directory(volume.path().toFile())
                        .start()
                        .waitFor())
                .isZero();

        assertThat(origin.hasData(volume.path())).isEqualTo(data);
    }

    @Test
    void anOriginIsReadBack() throws IOException {
        origin.store(volume);

        assertThat(VolumeOrigin.of(volume)).isEqualTo(origin);
    }

    @Test
    void withADamagedOriginEveryFileIsData() throws IOException {
        Files.writeString(volume.path().resolveSibling("stackctl-origin"), "fills=2");

        assertThat(VolumeOrigin.of(volume).hasData(volume.path())).isTrue();
    }

    @Test
    void aStepOfAScanExaminesNoMoreThanItsBudget() throws IOException {
        for (int number = 0; number < 100; number++) {
            Files.createFile(volume.path().resolve("file" + number));
        }
        try (var scan = new TreeScan(volume.path(), Set.of())) {
            assertThat(scan.advance(10)).isFalse();
            assertThat(scan.files()).isLessThan(10);
            assertThat(scan.advance(1_000)).isTrue();
            assertThat(scan.files()).isEqualTo(102);
        }
    }
}
