package io.stackctl.cluster;

import java.time.Instant;

/**
 * Records the revision at which a request was executed. It is kept for a while so that a retry gets the same response.
 */
public record RequestResult(Revision revision, Instant at) {}
