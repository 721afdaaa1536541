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
 * @param answers the requests that this transaction executes
 */
public record Transaction(Revision basedOn, Instant at, String reason, List<RequestId> answers, List<Change> changes) {
    public Transaction {
        answers = List.copyOf(answers);
        changes = List.copyOf(changes);
    }
}
