package io.stackctl.node.control.event;

import java.time.Duration;

/** Limits on the event history that a manager keeps in memory. */
final class EventLimits {
    /** Maximum age of an event. Stack revisions keep the deploy history for longer. */
    static final Duration MAX_AGE = Duration.ofHours(1);

    /** Maximum number of events. Enough for large deploys; at a few hundred bytes each, they use a few megabytes. */
    static final int MAX_EVENTS = 20_000;

    /** Number of events read in one batch for a client. */
    static final int BATCH_SIZE = 500;

    private EventLimits() {}
}
