package io.stackctl.node.store;

import io.stackctl.cluster.Applied;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Transaction;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.TransactionCodec;
import java.util.Optional;

/**
 * What every manager will do with a transaction, done once before it is proposed. A committed entry that cannot be
 * decoded or applied stops every manager for good, so it must not get into the log.
 */
sealed interface Rehearsal {
    /**
     * The bytes of the entry; they come back equal, and apply.
     *
     * @param after what they make of the state {@code before}
     */
    record Passed(Bytes entry, Transaction transaction, ClusterState before, ClusterState after) implements Rehearsal {}

    /** It must not enter the log. */
    record Failed(Proposed outcome) implements Rehearsal {}

    static Rehearsal of(ClusterState state, Transaction transaction) {
        int format = format(state, transaction);
        var newer = format < LogFormat.HIGHEST
                ? FieldFormats.newer(TransactionCodec.toMessage(transaction), format)
                : Optional.<String>empty();
        if (newer.isPresent()) {
            return refused(newer.get() + " can be kept only when every manager reads a later format of the log than "
                    + format + ": upgrade the daemons of all managers first");
        }
        try {
            var entry = LogFormat.encode(transaction, format);
            if (entry.length > StoreLimits.TRANSACTION_BYTES) {
                return refused(
                        "it has " + entry.length + " bytes, and " + StoreLimits.TRANSACTION_BYTES + " are allowed");
            }
            var decoded = LogFormat.decode(entry);
            if (!decoded.equals(transaction)) {
                return refused(
                        "it does not come back from its bytes as it was; text that is not valid Unicode may be why");
            }
            return switch (state.apply(decoded)) {
                case Applied.Ok(var after) -> new Passed(Bytes.of(entry), decoded, state, after);
                case Applied.Stale(var expected, var actual) -> new Failed(new Proposed.Stale(expected, actual));
            };
        } catch (DecodeException unreadable) {
            return refused(String.valueOf(unreadable.getMessage()));
        } catch (RuntimeException fault) {
            // A fault of ours, in one request: met here it costs that request, met in the log it costs the cluster.
            return refused("it cannot be applied: " + fault.getClass().getName());
        }
    }

    /** The first entry of a new cluster is for the manager that writes it alone, and says what it reads. */
    private static int format(ClusterState state, Transaction transaction) {
        return transaction.changes().stream()
                .filter(_ -> state.settings().id().isEmpty())
                .filter(Change.PutSettings.class::isInstance)
                .map(change -> ((Change.PutSettings) change).settings())
                .filter(founded -> founded.id().isPresent())
                .findFirst()
                .orElse(state.settings())
                .format();
    }

    private static Rehearsal refused(String why) {
        return new Failed(new Proposed.Refused(why));
    }
}
