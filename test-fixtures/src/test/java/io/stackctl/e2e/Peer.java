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

/** The engine's own swarm mode, driven by docker's command: the yardstick on the same engine. */
final class Peer implements AutoCloseable {
    /** For any one command; a rolling update of ten replicas takes half a minute. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final TestEngine engine;
    private final Path output;

    Peer(TestEngine engine) throws IOException {
        this.engine = engine;
        this.output = Files.createTempFile("peer", "");
        docker("swarm", "init", "--advertise-addr", "127.0.0.1");
    }

    /** Its output; fails when the command does. */
    String docker(String... arguments) throws IOException {
        var command = new ArrayList<>(List.of("docker", "-H", engine.host()));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException("the peer did not end within %d s: %s\n%s"
                        .formatted(LIMIT.toSeconds(), String.join(" ", command), Files.readString(output)));
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        var said = Files.readString(output);
        if (process.exitValue() != 0) {
            throw new IllegalStateException("the peer refused, with exit code %d: %s\n%s"
                    .formatted(process.exitValue(), String.join(" ", command), said));
        }
        return said;
    }

    /** Until the containers of what was removed are gone. */
    void awaitNothing() {
        Await.until(
                "the peer's containers are gone",
                LIMIT,
                () -> engine.client()
                        .listContainersCmd()
                        .withShowAll(true)
                        .exec()
                        .isEmpty());
    }

    /** Ends the swarm with all that is in it; nothing has to be removed before, which the peer refuses now and then. */
    @Override
    public void close() throws IOException {
        docker("swarm", "leave", "--force");
        // They go by themselves, and until then the engine refuses to remove them.
        Await.until(
                "the peer's networks are gone",
                LIMIT,
                () -> engine.client().listNetworksCmd().exec().stream()
                        .noneMatch(network -> "swarm".equals(network.getScope())));
        Files.deleteIfExists(output);
        engine.clear();
    }
}
