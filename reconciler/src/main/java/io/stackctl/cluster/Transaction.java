package io.stackctl.cluster;

import java.time.Instant;
import java.util.List;

/**
 * The changes that one iteration of the leader's control loop appends atomically to the Raft log.
 *
 * @param basedOn the revision that the changes were computed from; on any other revision they are stale and have no
 *     effect
 * @param at the leader's time, never earlier than that of a previous transaction
 * @param reason a description for the daemon's log
 * @param answers the IDs of the client requests that this transaction executes
 * @param origins who requested which of the changes, in order; the other changes are the leader's own
 */
public record Transaction(
        Revision basedOn,
        Instant at,
        String reason,
        List<RequestId> answers,
        List<Change> changes,
        List<Origin> origins) {
    /** The verified caller who requested {@code count} changes, starting at index {@code first}. */
    public record Origin(String caller, int first, int count) {}

    public Transaction {
        answers = List.copyOf(answers);
        changes = List.copyOf(changes);
        origins = List.copyOf(origins);
    }

    /** Returns who requested the change at this index; empty if that is not recorded. */
    public String caller(int index) {
        for (var origin : origins) {
            if (index >= origin.first() && index - origin.first() < origin.count()) {
                return origin.caller();
            }
        }
        return "";
    }
}
