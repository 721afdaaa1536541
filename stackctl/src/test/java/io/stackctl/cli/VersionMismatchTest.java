package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionMismatchTest {
    private static final String OLD = "version: \"3.10\"\n";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void theErrorNamesTheLineToAdd() throws IOException {
        assertThat(config(OLD, "").err()).contains("add `version: \"3.10\"`");
        assertThat(config("", OLD).err()).contains("add `version: \"3.10\"`");
        assertThat(config(OLD, OLD).code()).isZero();
    }

    @Test
    void twoDeclaredVersionsMustBeMadeEqual() throws IOException {
        assertThat(config(OLD, "version: \"3.8\"\n").err()).contains("set the same `version` in all files");
    }

    private CommandRun config(String firstHeader, String secondHeader) throws IOException {
        var services = "services: {web: {image: nginx}}\n";
        var first = Files.writeString(directory.resolve("first.yml"), firstHeader + services);
        var second = Files.writeString(directory.resolve("second.yml"), secondHeader + services);
        return CommandRun.withoutDaemon("config", "-c", first.toString(), "-c", second.toString());
    }
}
