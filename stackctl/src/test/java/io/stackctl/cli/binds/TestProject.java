package io.stackctl.cli.binds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.convert.StackConverter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A project in a temporary directory. */
record TestProject(Path directory) {
    Path write(String name, String content) throws IOException {
        var file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    void link(String name, String target) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.createSymbolicLink(directory.resolve(name), Path.of(target));
    }

    String run(String... command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_") || name.startsWith("XDG_"));
        builder.environment().put("HOME", directory.toString());
        Process process;
        try {
            process = builder.start();
        } catch (IOException _) {
            return abort("requires " + command[0]);
        }
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    /** Resolves the stack {@code shop}. Each argument lists the mounts of one service; the services are named s0, s1 and so on. */
    ProjectBinds.Result resolve(String... mounts) {
        return resolve(DeployedBinds.NONE, mounts);
    }

    ProjectBinds.Result resolve(DeployedBinds deployed, String... mounts) {
        var lines = new ArrayList<>(List.of("services:"));
        for (int i = 0; i < mounts.length; i++) {
            lines.add("  s" + i + ": {image: app, volumes: [" + mounts[i] + "]}");
        }
        var files = new io.stackctl.compose.Files() {
            @Override
            public String workingDirectory() {
                return directory.toString();
            }

            @Override
            public Content read(String path) {
                return new Content.Found(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
            }
        };
        var environment =
                Environment.of(Map.of("HOME", directory.resolveSibling("home").toString()));
        var loaded = ComposeLoader.load(List.of("compose.yml"), environment, files, ComposeDialect.PROJECT);
        assertThat(loaded.diagnostics().errors()).isEmpty();
        var file = loaded.file().orElseThrow();
        var stack = StackConverter.convert("shop", file, files, ComposeDialect.PROJECT)
                .stack()
                .orElseThrow();
        return ProjectBinds.resolve(file, stack, directory, deployed, List.of());
    }
}
