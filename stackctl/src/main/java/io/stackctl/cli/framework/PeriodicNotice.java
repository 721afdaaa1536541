package io.stackctl.cli.framework;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Prints a "still waiting" message to stderr at growing intervals until it is closed. */
public final class PeriodicNotice implements AutoCloseable {
    private final Thread thread;

    /**
     * Starts printing.
     *
     * @param initialDelay the delay before the first message; each later delay is twice the previous one
     * @param message builds the message from the elapsed time
     */
    public PeriodicNotice(CommandContext context, Duration initialDelay, Function<Duration, String> message) {
        this.thread = Thread.ofVirtual().name("periodic-notice").start(() -> {
            try {
                var waited = Duration.ZERO;
                for (var pause = initialDelay; true; pause = pause.multipliedBy(2)) {
                    TimeUnit.NANOSECONDS.sleep(pause.toNanos());
                    waited = waited.plus(pause);
                    context.printNotice(message.apply(waited));
                }
            } catch (InterruptedException _) {
                // The wait is over.
            }
        });
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
