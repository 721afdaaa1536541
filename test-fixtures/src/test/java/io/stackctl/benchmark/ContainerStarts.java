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
    private volatile long firstStart;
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
                        Instant.now().toString(),
                        "--filter",
                        "event=start",
                        "--format",
                        "{{.Status}}")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Thread.ofPlatform().daemon().start(this::listen);
    }

    private void listen() {
        try {
            events.inputReader().lines().forEach(_ -> count());
        } catch (UncheckedIOException closed) {
            return; // The events process was stopped.
        }
    }

    private void count() {
        lastStart = System.nanoTime();
        if (firstStart == 0) {
            firstStart = lastStart;
        }
        missing.countDown();
    }

    /** Returns the time from {@code begin}, a {@link System#nanoTime} value, to the last start. */
    Duration await(long begin) throws InterruptedException {
        if (!missing.await(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException(missing.getCount() + " containers did not start");
        }
        return Duration.ofNanos(lastStart - begin);
    }

    Duration untilFirst(long begin) {
        return Duration.ofNanos(firstStart - begin);
    }

    @Override
    public void close() {
        events.destroy();
    }
}
