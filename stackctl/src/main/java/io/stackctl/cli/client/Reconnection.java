package io.stackctl.cli.client;

import java.util.Optional;

/** Paces the attempts to reopen a broken stream, for up to {@link Limits#RECONNECT} per outage. */
final class Reconnection {
    private Optional<BackOff> outage = Optional.empty();

    /** Ends the outage: the stream has delivered a message. */
    void succeeded() {
        outage = Optional.empty();
    }

    /** Waits before the next attempt. Throws the failure if it is permanent or the outage has lasted too long. */
    void pauseAfter(ClusterException failure) throws ClusterException, InterruptedException {
        if (failure.reason() != ClusterException.Reason.TRY_AGAIN) {
            throw failure;
        }
        var backOff = outage.orElseGet(() -> new BackOff(Limits.RECONNECT));
        outage = Optional.of(backOff);
        if (!backOff.pause()) {
            throw failure;
        }
    }
}
