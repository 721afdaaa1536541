package io.stackctl.cli.framework;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a callback when the user interrupts a wait, usually to print that the operation continues in the cluster. The
 * JVM itself turns SIGINT into exit code 130; the callback runs in a shutdown hook.
 */
public final class Interruption implements AutoCloseable {
    private final AtomicBoolean finished = new AtomicBoolean();

    /** Runs {@code report} on another thread if the process is terminated before {@link #close}. */
    public Interruption(Runnable report) {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            if (finished.compareAndSet(false, true)) {
                                report.run();
                            }
                        },
                        "stackctl-interrupted"));
    }

    /** Marks the wait as finished, so that nothing is printed at shutdown. */
    @Override
    public void close() {
        finished.set(true);
    }
}
