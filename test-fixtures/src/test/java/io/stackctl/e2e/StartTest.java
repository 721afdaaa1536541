package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CommandIndexWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Frequently used commands must start quickly, which depends on how many classes the JVM loads. */
@Tag("slow")
class StartTest {
    /** Before you raise this limit, check which classes were added. */
    private static final int CLASSES_OF_PS = 2500;

    /** Each of these takes longer to load than the command takes to run. */
    private static final List<String> TOO_SLOW = List.of(
            "com.google.protobuf.Descriptors ", "io.netty.channel.epoll.Epoll ", "picocli.CommandLine$Interpreter ");

    @Test
    void aListOfTasksLoadsNoMoreClassesThanItDid(@TempDir Path directory) throws IOException, InterruptedException {
        var index = directory.resolve("commands");
        CommandIndexWriter.main(new String[] {index.toString()});
        var file = Files.writeString(directory.resolve("stack.yml"), "services: {web: {image: \"web:1\"}}\n");
        try (var daemon = new LocalDaemon(directory, "m")) {
            daemon.init();
            daemon.good("deploy", "--detach", "--resolve-image", "never", "-c", file.toString(), "app");

            var loaded = directory.resolve("loaded");
            var output = directory.resolve("output");
            // Disable the AOT cache, which also holds classes that this command may not need.
            var command = new ProcessBuilder("../bin/stackctl", "ps", "app")
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            command.environment().put("STACKCTL_HOST", daemon.host());
            command.environment()
                    .put(
                            "STACKCTL_JAVA_OPTIONS",
                            "-XX:AOTMode=off -Xlog:class+load:file=" + loaded + " -Dstackctl.forms=" + index);
            int code = command.start().waitFor();

            assertThat(output).content().contains("app_web.1");
            assertThat(code).isZero();
            assertThat(Files.readAllLines(loaded))
                    .hasSizeBetween(1_000, CLASSES_OF_PS)
                    .noneMatch(line -> TOO_SLOW.stream().anyMatch(line::contains));
        }
    }
}
