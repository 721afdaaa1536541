package io.stackctl.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that only read files start quickly because they load no networking classes. */
@Tag("slow")
class LoadedClassesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "config -c compose.yaml",
                "validate -c compose.yaml",
                "convert -c compose.yaml demo",
                "explain unknown-key"
            })
    void commandsOnFilesLoadNothingOfTheNetwork(String command) throws IOException, InterruptedException {
        Files.writeString(directory.resolve("compose.yaml"), "services: {web: {image: nginx, ports: ['80:80']}}\n");
        assertThat(loadedClasses(command))
                .contains("io.stackctl.cli.Stackctl")
                .doesNotContain("io.grpc.", "io.netty.", "com.google.protobuf.", "io.stackctl.wire.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "swarm --help", "network --help"})
    void helpLoadsNoNetworkLibrary(String command) throws IOException, InterruptedException {
        assertThat(loadedClasses(command))
                .contains("io.stackctl.cli.Stackctl")
                .doesNotContain("io.grpc.", "io.netty.", "com.google.protobuf.");
    }

    private String loadedClasses(String command) throws IOException, InterruptedException {
        Path loaded = directory.resolve("loaded");

        CliProcess.Ended ended =
                CliProcess.run(directory, List.of("-Xlog:class+load:file=" + loaded), command.split(" ", -1));

        assertThat(ended.code()).as(ended.errors()).isZero();
        return Files.readString(loaded);
    }
}
