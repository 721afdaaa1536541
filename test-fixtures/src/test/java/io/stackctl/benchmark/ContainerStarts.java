package io.stackctl.benchmark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Counts container starts from the engine's event stream. */
final class ContainerStarts implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final CountDownLatch missing;
    private final Process events;
    private volatile long firstCreate;
    private volatile long lastStart;

    /** {@code engine} is the engine's address. */
    ContainerStarts(String engine, int expected) throws IOException {
        this.missing = new CountDownLatch(expected);
        this.events = new ProcessBuilder(
                        "docker",
                        "-H",
                        engine,
                        "events",
                        "--since",
                        String.valueOf(Instant.now().getEpochSecond()),
                        "--filter",
                        "type=container",
                        "--format",
                        "{{.Status}}")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Thread.ofPlatform().daemon().start(this::listen);
    }

    private void listen() {
        try {
            events.inputReader().lines().forEach(this::count);
        } catch (UncheckedIOException closed) {
            return; // The events process was stopped.
        }
    }

    private void count(String action) {
        long now = System.nanoTime();
        if (action.equals("create") && firstCreate == 0) {
            firstCreate = now;
        }
        if (action.equals("start")) {
            lastStart = now;
            missing.countDown();
        }
    }

    Duration await(long begin) throws InterruptedException {
        if (!missing.await(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException(missing.getCount() + " containers did not start");
        }
        return Duration.ofNanos(lastStart - begin);
    }

    Duration sinceFirstCreate() {
        return Duration.ofNanos(lastStart - firstCreate);
    }

    @Override
    public void close() {
        events.destroy();
    }
}
