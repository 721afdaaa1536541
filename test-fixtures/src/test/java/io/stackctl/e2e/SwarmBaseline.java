package io.stackctl.e2e;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Swarm mode on the same engine, driven by the Docker CLI, as the baseline for comparisons. */
public final class SwarmBaseline implements AutoCloseable {
    /** The limit per command. A rolling update of ten replicas takes half a minute. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final TestEngine engine;
    private final Path output;

    public SwarmBaseline(TestEngine engine) throws IOException {
        this.engine = engine;
        this.output = Files.createTempFile("peer", "");
        docker("swarm", "init", "--advertise-addr", "127.0.0.1");
    }

    /** Returns the output of a command that must succeed. */
    public String docker(String... arguments) throws IOException {
        var command = new ArrayList<>(List.of("docker", "-H", engine.host()));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException("docker timed out after %d s: %s\n%s"
                        .formatted(LIMIT.toSeconds(), String.join(" ", command), Files.readString(output)));
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        var message = Files.readString(output);
        if (process.exitValue() != 0) {
            throw new IllegalStateException("docker exited with code %d: %s\n%s"
                    .formatted(process.exitValue(), String.join(" ", command), message));
        }
        return message;
    }

    /** Waits until the containers of removed services are gone. */
    public void awaitNothing() {
        Await.until(
                "the swarm's containers are gone",
                LIMIT,
                () -> engine.client()
                        .listContainersCmd()
                        .withShowAll(true)
                        .exec()
                        .isEmpty());
    }

    /** Waits until a removed network is gone, so that its name is free again. */
    public void awaitNoNetwork(String name) {
        Await.until(
                "network " + name + " is gone",
                LIMIT,
                () -> engine.client().listNetworksCmd().exec().stream()
                        .noneMatch(network -> name.equals(network.getName())));
    }

    /** Leaves the swarm, which removes everything in it. Removing objects first would occasionally be refused. */
    @Override
    public void close() throws IOException {
        docker("swarm", "leave", "--force");
        // The networks are removed asynchronously, and the engine refuses to remove them explicitly.
        Await.until(
                "the swarm's networks are gone",
                LIMIT,
                () -> engine.client().listNetworksCmd().exec().stream()
                        .noneMatch(network -> "swarm".equals(network.getScope())));
        Files.deleteIfExists(output);
        engine.clear();
    }
}
