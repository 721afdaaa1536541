package io.stackctl.cli.client.call;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import java.util.Optional;

/**
 * Applies a backoff to the attempts to reopen a broken stream, for up to {@link Limits#RECONNECT_TIMEOUT} per outage.
 */
public final class Reconnection {
    private Optional<RetryWindow> outage = Optional.empty();

    /** Ends the outage: the stream has delivered a message. */
    public void succeeded() {
        outage = Optional.empty();
    }

    /** Waits before the next attempt. Throws the failure if it is permanent or the outage has lasted too long. */
    public void backOffOrThrow(ClusterException failure) throws ClusterException, InterruptedException {
        if (failure.reason() != ClusterException.Reason.TRY_AGAIN) {
            throw failure;
        }
        var retries = outage.orElseGet(() -> new RetryWindow(Limits.RECONNECT_TIMEOUT));
        outage = Optional.of(retries);
        if (!retries.sleepBeforeRetry()) {
            throw failure;
        }
    }
}
