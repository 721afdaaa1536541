package io.stackctl.benchmark;

import io.stackctl.e2e.Installation;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A project whose image has a layer of incompressible data below its one source file. */
record LargeProject(TestEngine engine, Installation host, Path directory) {
    private static final String STACK = "large";
    private static final int MEGABYTES = 1_000;

    static LargeProject deployed(TestEngine engine, Installation host, Path root) throws IOException {
        Path directory = Files.createDirectory(root.resolve(STACK));
        Files.writeString(directory.resolve("compose.yaml"), "services: {app: {build: .}}\n");
        Files.writeString(directory.resolve("Dockerfile"), """
                FROM %s
                RUN dd if=/dev/urandom of=/data bs=1000000 count=%d
                COPY source /source
                """.formatted(TestImages.IDLE, MEGABYTES));
        var project = new LargeProject(engine, host, directory);
        project.edit("first");
        project.build();
        project.deploy();
        // Writing the layers back to disk would slow down the measurements.
        Commands.require(List.of("sync"));
        return project;
    }

    /** Each measurement gets a change of its own, so that neither finds the other's layer in the cache. */
    void measureChange(ResultTable table) throws IOException {
        edit("built");
        long begin = System.nanoTime();
        build();
        table.addSince("One-line change of a 1 GB image: `docker build` alone", Benchmark.STACKCTL, begin);

        edit("deployed");
        Instant started = Instant.now();
        deploy();
        table.add(
                "One-line change of a 1 GB image: deploy, until the first container is created",
                Benchmark.STACKCTL,
                Duration.between(started, firstCreationAfter(started)));
    }

    private Instant firstCreationAfter(Instant time) {
        return engine.client().listContainersCmd().withShowAll(true).withNameFilter(List.of(STACK)).exec().stream()
                .map(container -> engine.client()
                        .inspectContainerCmd(container.getId())
                        .exec()
                        .getCreated())
                .map(Instant::parse)
                .filter(time::isBefore)
                .min(Instant::compareTo)
                .orElseThrow(() -> new IllegalStateException("the deploy has created no container"));
    }

    private void edit(String line) throws IOException {
        Files.writeString(directory.resolve("source"), line + "\n");
    }

    private void build() {
        run(List.of("docker", "build", "--tag=own-build", directory.toString()));
    }

    private void deploy() {
        run(host.command(
                "deploy", "--project", "-c", directory.resolve("compose.yaml").toString(), STACK));
    }

    private void run(List<String> command) {
        var onEngine = new ArrayList<>(List.of("env", "DOCKER_HOST=" + engine.host()));
        onEngine.addAll(command);
        Commands.require(onEngine, Duration.ofMinutes(3));
    }
}
