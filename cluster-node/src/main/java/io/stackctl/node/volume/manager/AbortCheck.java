package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.wire.retry.Deadline;
import java.util.concurrent.TimeUnit;

/** A check that a volume operation polls whenever it waits. Throws if the operation must not continue. */
public interface AbortCheck {
    void check() throws StatusException, InterruptedException;

    /** One step of a polling loop. */
    default void sleepOrTimeOut(Deadline deadline, String timeoutMessage) throws StatusException, InterruptedException {
        check();
        if (deadline.hasExpired()) {
            throw Refusals.refused(timeoutMessage);
        }
        TimeUnit.NANOSECONDS.sleep(VolumeLimits.POLL_INTERVAL.toNanos());
    }
}
