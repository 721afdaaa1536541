package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import java.util.concurrent.TimeUnit;

/** A check that a volume operation polls whenever it waits. Throws if the operation must not continue. */
public interface AbortCheck {
    void check() throws StatusException, InterruptedException;

    /** One step of a polling loop. {@code deadline} is a {@link System#nanoTime} value. */
    default void sleepOrTimeOut(long deadline, String timeoutMessage) throws StatusException, InterruptedException {
        check();
        if (System.nanoTime() - deadline > 0) {
            throw Refusals.refused(timeoutMessage);
        }
        TimeUnit.NANOSECONDS.sleep(VolumeLimits.POLL_INTERVAL.toNanos());
    }
}
