package io.stackctl.cli.client.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.Stackctl;
import io.stackctl.wire.process.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class TrainingDaemonTest {
    /** A command that fails early would leave its classes out of the cache, and nothing else would show it. */
    @Test
    void everyCommandOfTheTrainingSucceeds() throws Exception {
        try (var directory = TrainingDirectory.create();
                var _ = new TrainingDaemon(directory.socket())) {
            var commands = Files.write(directory.path().resolve("commands"), directory.prepare());
            var program = new Program(List.of(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "--enable-native-access=ALL-UNNAMED",
                            "--sun-misc-unsafe-memory-access=allow",
                            "-Dstackctl.training=" + commands,
                            "-cp",
                            System.getProperty("java.class.path"),
                            Stackctl.class.getName()))
                    .directory(directory.path());
            program.environment().clear();
            program.environment().putAll(directory.environment("/usr/bin:/bin"));

            var result = program.run(Duration.ofMinutes(2), 1 << 20);

            assertThat(result.code())
                    .as("%s%n%s", result.errors(), result.output().excerpt())
                    .isZero();
            assertThat(result.output().excerpt()).contains("train_web.1");
        }
    }

    @Test
    void theTrainingHidesTheWarningsOfItsServer() throws Exception {
        var grpc = Logger.getLogger("io.grpc");
        grpc.setLevel(Level.INFO);
        try (var directory = TrainingDirectory.create();
                var _ = new TrainingDaemon(directory.socket())) {
            assertThat(grpc.isLoggable(Level.WARNING)).isFalse();
        }
    }
}
