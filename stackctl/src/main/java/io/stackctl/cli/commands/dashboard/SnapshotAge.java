package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.inspect.Fields;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How current a snapshot is.
 *
 * @param confirmedAt when the last successful refresh began, by the wall clock, which also advances while the host sleeps
 * @param failure why the latest refresh failed
 */
record SnapshotAge(Optional<Instant> confirmedAt, Optional<ClusterException> failure) {
    static final SnapshotAge UNKNOWN = new SnapshotAge(Optional.empty(), Optional.empty());

    static SnapshotAge confirmed(Instant at) {
        return new SnapshotAge(Optional.of(at), Optional.empty());
    }

    SnapshotAge withFailure(ClusterException cause) {
        return new SnapshotAge(confirmedAt, Optional.of(cause));
    }

    /** The page describes an outage itself, because the manager's message gives advice for the command line. */
    static boolean isOutage(ClusterException failure) {
        return failure.reason() == ClusterException.Reason.TRY_AGAIN
                || failure.reason() == ClusterException.Reason.TIMEOUT;
    }

    /**
     * Times are milliseconds since the page's stream was opened, so that neither a late delivery nor a browser with
     * another clock makes the state look newer.
     */
    String json(Instant openedAt, Instant now, boolean staleReads) {
        var fields = new Fields()
                .put("sent", Value.of(Duration.between(openedAt, now).toMillis()))
                .put("staleReads", Value.of(staleReads))
                .put("failed", Value.of(failure.isPresent()));
        confirmedAt.ifPresent(at ->
                fields.put("confirmed", Value.of(Duration.between(openedAt, at).toMillis())));
        failure.filter(cause -> !isOutage(cause))
                .ifPresent(cause -> fields.put("problem", Value.of(String.valueOf(cause.getMessage())))
                        .put("refused", Value.of(cause.reason() == ClusterException.Reason.REFUSED)));
        return Json.compact(fields.value());
    }
}
