package io.stackctl.reconcile;

import io.stackctl.cluster.Revision;

/**
 * The applied revisions, both ends included, for which a tick's questions about one node, or about the slowest node,
 * get the same answers as in that tick.
 */
record AppliedRange(long lowest, long highest) {
    static final AppliedRange ANY = new AppliedRange(Long.MIN_VALUE, Long.MAX_VALUE);

    /** The range in which {@code asked} is applied, or the one in which it is not. */
    static AppliedRange of(Revision asked, boolean applied) {
        return applied
                ? new AppliedRange(asked.value(), Long.MAX_VALUE)
                : new AppliedRange(Long.MIN_VALUE, asked.value() - 1);
    }

    AppliedRange intersection(AppliedRange other) {
        return new AppliedRange(Math.max(lowest, other.lowest), Math.min(highest, other.highest));
    }

    boolean contains(Revision applied) {
        return lowest <= applied.value() && applied.value() <= highest;
    }
}
