package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.node.store.ReleasedSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A node of an earlier release that runs the stacks of {@link ReleasedSamples#STORAGE}, whose tasks have written files. */
final class FilledStorage implements AutoCloseable {
    private final TestEngine engine;
    private final Installation node;
    private final Path root;
    private final Path release;
    private final Path hostDirectory;

    FilledStorage(Path release, TestEngine engine, Path root) throws IOException {
        this.engine = engine;
        this.root = root;
        this.release = release;
        // A directory below /tmp is not data.
        this.hostDirectory = Files.createTempDirectory(Path.of("/var/tmp"), "stackctl-host");
        this.node = Installation.ofBuild(release, root, engine.host(), true);
    }

    void fill() throws IOException, InterruptedException {
        String sample = ReleasedSamples.file(ReleasedSamples.STORAGE, "files").toString();
        Commands.require(List.of("cp", "-r", sample, files().toString()));
        Path log = root.resolve("fill-storage.log");
        Process script = new ProcessBuilder(
                        ReleasedSamples.DIRECTORY.resolve("fill-storage").toString(),
                        release.toString(),
                        node.host(),
                        engine.host(),
                        files().toString(),
                        hostDirectory.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean succeeded = script.waitFor(Duration.ofMinutes(6)) && script.exitValue() == 0;
            assertThat(succeeded).as(Files.readString(log)).isTrue();
        } finally {
            script.destroy();
        }
    }

    Installation node() {
        return node;
    }

    /** The copy of the sample's files that was deployed. */
    Path files() {
        return root.resolve("files");
    }

    Path hostDirectory() {
        return hostDirectory;
    }

    List<String> docker(String... arguments) {
        var command = new ArrayList<>(List.of(Commands.path("docker", "docker.io"), "--host", engine.host()));
        command.addAll(List.of(arguments));
        return Commands.output(command.toArray(String[]::new));
    }

    @Override
    public void close() {
        try {
            node.close();
        } finally {
            Commands.require(List.of("rm", "-r", hostDirectory.toString()));
        }
    }
}
