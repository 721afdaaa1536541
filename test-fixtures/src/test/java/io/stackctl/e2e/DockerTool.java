package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the unmodified Docker CLI in the working directory {@code directory}. */
public record DockerTool(Path socket, Path directory) {
    /** A finished command. {@code text} combines stdout and stderr. */
    public record Run(int code, String text) {}

    private List<String> command(String... arguments) {
        var command = new ArrayList<>(List.of(Commands.path("docker", "docker.io"), "--host", "unix://" + socket));
        command.addAll(List.of(arguments));
        return command;
    }

    public Run run(String... arguments) {
        return run(command(arguments));
    }

    private Run run(List<String> command) {
        try {
            var process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .start();
            process.getOutputStream().close();
            var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Run(process.waitFor(), text.strip());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs the shell-quoted arguments on a 24-line terminal and returns the output. */
    String atTerminal(String line) {
        var whole = "stty rows 24 cols 80; exec " + String.join(" ", command()) + " " + line;
        var run = run(List.of("script", "--quiet", "--return", "--command", whole, "/dev/null"));
        assertThat(run.code()).as(line + "\n" + run.text()).isZero();
        return run.text();
    }

    /** Starts a long-running command that writes its output to the file. */
    public Process start(Path output, String... arguments) throws IOException {
        return new ProcessBuilder(command(arguments))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Returns the output of a command that must succeed. */
    public String good(String... arguments) {
        var run = run(arguments);
        assertThat(run.code())
                .as(String.join(" ", arguments) + "\n" + run.text())
                .isZero();
        return run.text();
    }
}
