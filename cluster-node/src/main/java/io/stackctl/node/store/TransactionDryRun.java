package io.stackctl.node.store;

import io.stackctl.cluster.Applied;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Transaction;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.TransactionCodec;

/**
 * A dry run of a transaction before it is proposed. A committed entry that cannot be decoded or applied stops every
 * manager permanently, so it must never enter the log.
 */
sealed interface TransactionDryRun {
    /**
     * The encoded entry, which decodes and applies.
     *
     * @param transaction the decoded entry; the leader applies this, so that its state equals that of the followers
     * @param after the result of applying it to {@code before}
     */
    record Passed(Bytes entry, Transaction transaction, ClusterState before, ClusterState after)
            implements TransactionDryRun {}

    /** The transaction must not enter the log. */
    record Failed(ProposalOutcome outcome) implements TransactionDryRun {}

    static TransactionDryRun of(ClusterState state, Transaction transaction) {
        int format = format(state, transaction);
        try {
            if (format < LogFormat.HIGHEST) {
                var newerField = FieldFormats.newerField(TransactionCodec.toMessage(transaction), format);
                if (newerField.isPresent()) {
                    return refused(newerField.get()
                            + " can be stored only when every manager supports a Raft log format newer than " + format
                            + ": upgrade the daemon on all managers first");
                }
            }
            var entry = LogFormat.encode(transaction, format);
            if (entry.length > StoreLimits.MAX_TRANSACTION_BYTES) {
                return refused("the change is " + entry.length + " bytes, and the limit is "
                        + StoreLimits.MAX_TRANSACTION_BYTES);
            }
            var decoded = LogFormat.decode(entry);
            if (!decoded.equals(transaction)) {
                return refused(
                        "the change differs after encoding and decoding; it may contain text that is not valid Unicode");
            }
            return switch (state.apply(decoded)) {
                case Applied.Ok(var after) -> new Passed(Bytes.of(entry), decoded, state, after);
                case Applied.Stale(var expected, var actual) -> new Failed(new ProposalOutcome.Stale(expected, actual));
            };
        } catch (DecodeException unreadable) {
            return refused(String.valueOf(unreadable.getMessage()));
        } catch (RuntimeException bug) {
            // A bug caught here fails one request. In the log, it would stop the whole cluster.
            return refused("the change cannot be applied: " + bug.getClass().getName());
        }
    }

    /**
     * Returns the log format for the entry: normally the cluster's current format. The first entry of a new cluster
     * uses the format that it sets, because only the manager that writes it reads it.
     */
    private static int format(ClusterState state, Transaction transaction) {
        return LogFormat.written(transaction.changes().stream()
                .filter(_ -> state.settings().id().isEmpty())
                .filter(Change.PutSettings.class::isInstance)
                .map(change -> ((Change.PutSettings) change).settings())
                .filter(settings -> settings.id().isPresent())
                .findFirst()
                .orElse(state.settings()));
    }

    private static TransactionDryRun refused(String reason) {
        return new Failed(new ProposalOutcome.Refused(reason));
    }
}
