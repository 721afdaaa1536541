package io.stackctl.node.dataplane;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a check despite its bugs. An executor would silently cancel every run after the first exception. */
public final class RepeatedCheck {
    private static final Logger LOG = LoggerFactory.getLogger(RepeatedCheck.class);

    private final String purpose;
    private final Runnable check;
    private boolean bugLogged;

    private RepeatedCheck(String purpose, Runnable check) {
        this.purpose = purpose;
        this.check = check;
    }

    /** {@code purpose} follows "cannot" in the log, as in "check the tunnels". */
    public static void schedule(ScheduledExecutorService executor, Duration interval, String purpose, Runnable check) {
        long delay = interval.toMillis();
        var _ = executor.scheduleWithFixedDelay(
                new RepeatedCheck(purpose, check)::run, delay, delay, TimeUnit.MILLISECONDS);
    }

    private void run() {
        try {
            check.run();
            bugLogged = false;
        } catch (RuntimeException bug) {
            if (!bugLogged) {
                // The exception's message is omitted, because it may quote a key.
                LOG.error(
                        "cannot {} because of an internal error: {} at {}",
                        purpose,
                        bug.getClass().getName(),
                        Arrays.toString(bug.getStackTrace()));
            }
            bugLogged = true;
        }
    }
}
