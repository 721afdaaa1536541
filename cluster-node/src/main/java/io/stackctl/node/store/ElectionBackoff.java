package io.stackctl.node.store;

import io.stackctl.node.store.transport.RaftLimits;
import java.time.Duration;

/**
 * Lengthens the election timeout while elections follow each other quickly, as they do when the managers are too slow to
 * keep a leader. Not thread-safe.
 */
final class ElectionBackoff {
    /** A term counts as failed if the next one begins within this time. */
    private static final Duration SHORT_TERM = Duration.ofSeconds(10);

    /** A leader's failure or a rolling restart causes fewer short terms in a row than this. */
    private static final int SHORT_TERMS_PER_DOUBLING = 4;

    /** The timeout returns to normal when a term has lasted this long. */
    private static final Duration STABLE_TERM = Duration.ofMinutes(2);

    private long term;
    private long termStartNanos;
    private int shortTerms;
    private int factor = 1;

    ElectionBackoff(long term, long nowNanos) {
        this.term = term;
        this.termStartNanos = nowNanos;
    }

    /** Records the current term, and returns the factor for the election timeout. */
    int observe(long currentTerm, long nowNanos) {
        long age = nowNanos - termStartNanos;
        if (currentTerm != term) {
            term = currentTerm;
            termStartNanos = nowNanos;
            shortTerms = age < SHORT_TERM.toNanos() ? shortTerms + 1 : 0;
            if (shortTerms == SHORT_TERMS_PER_DOUBLING) {
                shortTerms = 0;
                factor = Math.min(RaftLimits.MAX_ELECTION_BACKOFF, 2 * factor);
            }
        } else if (age >= STABLE_TERM.toNanos()) {
            factor = 1;
        }
        return factor;
    }
}
