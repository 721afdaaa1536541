package io.stackctl.node.store;

import io.stackctl.cluster.Revision;

/** The outcome of a proposal. */
public sealed interface ProposalOutcome {
    /** The proposal is committed, and {@link Store#state()} is at this revision or later. */
    record Applied(Revision revision) implements ProposalOutcome {}

    /** The proposal is in the log but was based on another revision, so it changed nothing on any manager. */
    record Stale(Revision expected, Revision actual) implements ProposalOutcome {}

    /** This manager is not the leader in that term. Nothing entered the log. */
    record NotLeader() implements ProposalOutcome {}

    /**
     * Nothing entered the log, because the entry could not be read back or applied: it is too large, or there is a bug.
     * Retrying gives the same result.
     */
    record Refused(String reason) implements ProposalOutcome {}

    /** The proposal may or may not be committed. Only a later state can tell, so the proposer must stop. */
    record Unknown(String reason) implements ProposalOutcome {}
}
