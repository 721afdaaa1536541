package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the programs of {@link ClientPrograms} against one node's Docker API socket. */
final class CurrentClients {
    private final Path socket;
    private final Path directory;
    private final Path docker = ClientPrograms.docker();

    /** {@code directory} is the programs' working directory. */
    CurrentClients(Member node, Path directory) throws IOException {
        this.socket = node.socket().resolveSibling("docker.sock");
        this.directory = directory;
        var plugin =
                Files.createDirectories(directory.resolve("config/cli-plugins")).resolve("docker-compose");
        if (!Files.exists(plugin)) {
            Files.createSymbolicLink(plugin, ClientPrograms.compose());
        }
    }

    private Process start(Path output, List<String> command, Map<String, String> environment) throws IOException {
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        builder.environment().put("DOCKER_HOST", "unix://" + socket);
        builder.environment().put("DOCKER_CONFIG", directory.resolve("config").toString());
        var process = builder.start();
        process.getOutputStream().close();
        return process;
    }

    private List<String> command(String line) {
        return Stream.concat(Stream.of(docker.toString()), Stream.of(line.split(" ", -1)))
                .toList();
    }

    /** Starts a Docker CLI command that keeps running. */
    Process follow(Path output, String line) throws IOException {
        return start(output, command(line), Map.of());
    }

    private DockerTool.Run run(List<String> command, Map<String, String> environment) {
        try {
            var output = Files.createTempFile(directory, "output", "");
            var process = start(output, command, environment);
            try {
                boolean ended = process.waitFor(LabCluster.LIMIT.toSeconds(), TimeUnit.SECONDS);
                var text = Files.readString(output).strip();
                assertThat(ended).as("%s ends:\n%s", command, text).isTrue();
                return new DockerTool.Run(process.exitValue(), text);
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs the Docker CLI. {@code line} is split at spaces. */
    DockerTool.Run attempt(String line) {
        return run(command(line), Map.of());
    }

    /** Like {@link #attempt}, but the command must succeed. Returns its output. */
    String docker(String line) {
        var run = attempt(line);
        assertThat(run.code()).as("docker %s\n%s", line, run.text()).isZero();
        return run.text();
    }

    /** Runs a Node.js script that can load dockerode. */
    DockerTool.Run node(Path script, String... arguments) {
        var command = new ArrayList<>(List.of(Commands.path("node", "nodejs"), script.toString()));
        command.addAll(List.of(arguments));
        return run(command, Map.of("NODE_PATH", ClientPrograms.nodeModules().toString()));
    }
}
