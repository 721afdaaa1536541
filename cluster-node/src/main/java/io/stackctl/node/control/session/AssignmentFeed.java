package io.stackctl.node.control.session;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.control.loop.TermStartState;
import io.stackctl.node.store.LogFormat;
import io.stackctl.spec.Immutable;
import io.stackctl.view.AssignedFile;
import io.stackctl.view.Comparisons;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NodeStateDelta;
import io.stackctl.wire.DesiredNodeStateCodec;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.ContentPiece;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Builds the assignment messages of one session: the full desired node state first, then only changes, along with the
 * secrets, configs and registry credentials that the node's tasks need. A message counts as sent once it has been
 * returned.
 */
final class AssignmentFeed {
    private final int maxLogFormat;
    private final Comparisons comparisons;
    private final ContentChunks contents = new ContentChunks();
    private Optional<DesiredNodeState> lastSent = Optional.empty();
    private SortedMap<ServiceId, ServiceLogins> sentLogins = Immutable.emptyMap();
    private long sequence;
    private boolean complete;
    private boolean sendsResumePoints;
    private final AssignmentGuard guard;
    private final Quarantines quarantines;

    /** Secrets and configs that the node needs but that could not be decrypted. Every revision retries them. */
    private SortedSet<AssignedFile.ContentKey> undecryptableContents = new TreeSet<>();

    /**
     * Creates the feed.
     *
     * @param maxLogFormat the highest log format whose fields the node knows; it rejects messages with newer fields
     * @param comparisons the cache shared by all sessions
     */
    AssignmentFeed(int maxLogFormat, Comparisons comparisons, Quarantines quarantines) {
        this.guard = new AssignmentGuard(quarantines);
        this.quarantines = quarantines;
        this.comparisons = comparisons;
        this.maxLogFormat = maxLogFormat;
    }

    /**
     * Enables resume points. {@code known} is the desired node state that the agent already has. Call this before the
     * first message.
     */
    void resumeFrom(Optional<DesiredNodeState> known) {
        sendsResumePoints = true;
        lastSent = known;
    }

    /**
     * Whether the last call to {@code next} covered everything that the node needs, without omitting parts that cannot
     * be encoded or decrypted.
     */
    boolean isComplete() {
        return complete;
    }

    /** Returns empty if this desired node state has no changes for the node. */
    Optional<Assignments> next(DesiredNodeState nodeState, ClusterState state) {
        complete = false;
        var logins = AssignedLogins.of(state, nodeState);
        if (!undecryptableContents.isEmpty()) {
            return nextOmittingUnsendable(nodeState, logins, state);
        }
        return Bug.attempt(
                () -> {
                    var message = next(nodeState, logins, undecryptableContents, state);
                    complete = true;
                    return message.map(assignments -> withResumePoint(assignments, state));
                },
                _ -> nextOmittingUnsendable(nodeState, logins, state));
    }

    private Assignments withResumePoint(Assignments message, ClusterState state) {
        boolean resumable =
                sendsResumePoints && !hasChunks() && quarantines.workloads().isEmpty();
        return resumable
                ? message.toBuilder()
                        .setResumePoint(TermStartState.pointOf(state))
                        .build()
                : message;
    }

    private Optional<Assignments> nextOmittingUnsendable(
            DesiredNodeState nodeState, SortedMap<ServiceId, ServiceLogins> logins, ClusterState state) {
        var encodable = guard.encodable(nodeState, lastSent, state);
        var undecryptable = guard.undecryptable(unsentContents(contentsOf(Optional.of(encodable))), encodable, state);
        return next(encodable, guard.decryptable(logins, state), undecryptable, state);
    }

    /** Counts nothing as sent unless the whole message was built. */
    private Optional<Assignments> next(
            DesiredNodeState nodeState,
            SortedMap<ServiceId, ServiceLogins> logins,
            SortedSet<AssignedFile.ContentKey> undecryptable,
            ClusterState state) {
        var delta = lastSent.map(before -> NodeStateDelta.inDetail(before, nodeState, comparisons));
        boolean credentialsUnchanged = logins.equals(sentLogins);
        boolean unchanged = delta.filter(NodeStateDelta::isEmpty).isPresent()
                && credentialsUnchanged
                && undecryptable.equals(undecryptableContents);
        // Send the first message of a resumed session even without changes, to confirm that the agent's state is
        // current.
        boolean resumed = sequence == 0 && delta.isPresent();
        if (unchanged && !resumed) {
            return Optional.empty();
        }
        var message = delta.map(changes -> DesiredNodeStateCodec.toMessage(
                        changes, lastSent.flatMap(DesiredNodeState::transit), comparisons))
                .orElseGet(() -> DesiredNodeStateCodec.toMessage(nodeState, comparisons));
        if (!credentialsUnchanged) {
            AssignedLogins.add(message, logins, state);
        }
        boolean tasksUnchanged = delta.isPresent()
                && delta.get().tasks().isEmpty()
                && delta.get().removedTasks().isEmpty();
        if (!tasksUnchanged || !undecryptableContents.isEmpty()) {
            var referenced = contentsOf(Optional.of(nodeState));
            var unsent = unsentContents(referenced);
            unsent.removeAll(undecryptable);
            contents.add(message, unsent, referenced, state);
        }
        message.setPrecedence(state.precedence())
                .setSequence(sequence + 1)
                .setResumed(resumed)
                .setRevision(nodeState.revision().value());
        var built = maxLogFormat < LogFormat.HIGHEST
                ? FieldFormats.withoutNewerFields(message.build(), maxLogFormat)
                : message.build();
        sequence++;
        lastSent = Optional.of(nodeState);
        sentLogins = logins;
        undecryptableContents = undecryptable;
        return Optional.of(built);
    }

    /** Returns the referenced secrets and configs that have not been sent to the node. */
    private SortedSet<AssignedFile.ContentKey> unsentContents(SortedSet<AssignedFile.ContentKey> referenced) {
        var sent = contentsOf(lastSent);
        sent.removeAll(undecryptableContents);
        var missing = new TreeSet<>(referenced);
        missing.removeAll(sent);
        return missing;
    }

    /**
     * Returns the secrets and configs that the tasks need. A node discards those that its desired state no longer
     * references, so they must be sent again if needed later.
     */
    private static SortedSet<AssignedFile.ContentKey> contentsOf(Optional<DesiredNodeState> nodeState) {
        var keys = new TreeSet<AssignedFile.ContentKey>();
        nodeState.ifPresent(state ->
                state.tasks().values().forEach(task -> task.files().forEach(file -> keys.add(file.content()))));
        return keys;
    }

    /** Whether chunks of secrets or configs remain to be sent. */
    boolean hasChunks() {
        return !contents.isEmpty();
    }

    /** Returns the next chunk to send, or empty if there is none. */
    Optional<ContentPiece> nextChunk(ClusterState state) {
        return contents.next(state);
    }
}
