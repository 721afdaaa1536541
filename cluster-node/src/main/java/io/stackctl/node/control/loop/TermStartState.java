package io.stackctl.node.control.loop;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.LastChanges;
import io.stackctl.wire.Build;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.proto.ResumePoint;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/*
 * Followers compute the same desired node states as the leader. If no change affected a node between its last update
 * and the start of this term, this manager therefore knows what the node has, and can send only the changes since then.
 */
/**
 * The desired node states at the start of this manager's term as leader, which let a reconnecting node receive only the
 * changes. Only the store's thread updates it.
 */
public final class TermStartState {
    /** How long the state is kept. It costs memory, and the nodes that were up have reconnected by then. */
    private static final Duration RETENTION = Duration.ofMinutes(10);

    /** A node whose last update is more revisions ago than this gets its complete state. */
    private static final int REMEMBERED_REVISIONS = 16_384;

    /** Identifies this build in resume points, because another build may derive different desired states. */
    private static final String BUILD_ID = Build.CURRENT.toString();

    /**
     * The timestamps of the latest revisions, in a ring buffer indexed by revision. A restore or a recovery from loss
     * of quorum reuses revision numbers, so only the timestamp shows that a resume point belongs to this history.
     */
    private final long[] revisionTimes = new long[REMEMBERED_REVISIONS];

    private volatile Optional<Start> start = Optional.empty();

    private static final class Start {
        final DesiredNodeStates nodeStates;
        final LastChanges changes;
        final long[] revisionTimes;
        final Deadline retention = Deadline.after(RETENTION);

        Start(DesiredNodeStates nodeStates, LastChanges changes, long[] revisionTimes) {
            this.nodeStates = nodeStates;
            this.changes = changes;
            this.revisionTimes = revisionTimes.clone();
        }

        boolean hasInHistory(ResumePoint point) {
            long age = nodeStates.state().revision().value() - point.getRevision();
            return point.getOrigin().equals(BUILD_ID)
                    && point.getRevision() > 0
                    && age >= 0
                    && age < REMEMBERED_REVISIONS
                    && revisionTimes[index(point.getRevision())] == point.getAt();
        }
    }

    public static ResumePoint pointOf(ClusterState state) {
        return ResumePoint.newBuilder()
                .setOrigin(BUILD_ID)
                .setRevision(state.revision().value())
                .setAt(Nanos.of(state.at()))
                .build();
    }

    /**
     * Returns the desired state that the node received at that resume point, if this manager can determine it with
     * certainty.
     */
    public Optional<DesiredNodeState> find(NodeId node, ResumePoint point) {
        return start.filter(known -> known.hasInHistory(point))
                .flatMap(known -> Optional.of(known.nodeStates.desiredState(node))
                        .filter(nodeState ->
                                !known.changes.concern(atRevision(nodeState, new Revision(point.getRevision())))));
    }

    private static int index(long revision) {
        return Math.floorMod(revision, REMEMBERED_REVISIONS);
    }

    private static DesiredNodeState atRevision(DesiredNodeState nodeState, Revision revision) {
        return new DesiredNodeState(
                revision,
                nodeState.node(),
                nodeState.tasks(),
                nodeState.networks(),
                nodeState.zones(),
                nodeState.frontends());
    }

    void termStarted(DesiredNodeStates nodeStates, LastChanges changes) {
        start = Optional.of(new Start(nodeStates, changes, revisionTimes));
    }

    void termEnded() {
        start = Optional.empty();
    }

    void applied(ClusterState after) {
        revisionTimes[index(after.revision().value())] = Nanos.of(after.at());
        start = start.filter(known -> !known.retention.hasExpired());
    }

    void restored(ClusterState state) {
        start = Optional.empty();
        Arrays.fill(revisionTimes, 0);
        applied(state);
    }
}
