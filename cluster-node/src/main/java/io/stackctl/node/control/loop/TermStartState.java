package io.stackctl.node.control.loop;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.view.LastChanges;
import io.stackctl.view.NodePicture;
import io.stackctl.view.Pictures;
import io.stackctl.wire.Build;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.proto.ResumePoint;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/*
 * Followers compute the same desired node states as the leader. If nothing concerned a node between its last update and
 * the start of this term, this manager therefore knows what the node has, and can send only the changes since then.
 */
/** The desired node states at the start of this manager's term, from which nodes resume. Only the store's thread updates it. */
public final class TermStartState {
    /** Keeping an old state costs memory, and the nodes that were up have reconnected by then. */
    private static final Duration RETENTION = Duration.ofMinutes(10);

    private record Start(Pictures nodeStates, LastChanges changes, Instant historySince, long nanoTime) {}

    private volatile Optional<Start> start = Optional.empty();

    /**
     * The time of the first transaction since the state was loaded. Two restores of one backup reuse the same revisions,
     * so an earlier point may belong to another history.
     */
    private Optional<Instant> historySince = Optional.empty();

    /** Returns empty while a quarantine may have replaced parts of the desired node states, on this manager only. */
    public static Optional<ResumePoint> pointOf(ClusterState state) {
        return state.quarantines().isEmpty()
                ? Optional.of(ResumePoint.newBuilder()
                        .setOrigin(origin(state))
                        .setRevision(state.revision().value())
                        .setAt(Nanos.of(state.at()))
                        .build())
                : Optional.empty();
    }

    /** Another build may derive other desired states, and a recovery from loss of quorum reuses revisions. */
    private static String origin(ClusterState state) {
        return Build.CURRENT + "/" + (state.precedence() - state.revision().value());
    }

    /** Returns the desired state that the node received at that point, if this manager is sure of it. */
    public Optional<NodePicture> find(NodeId node, ResumePoint point) {
        return start.filter(known -> {
                    var state = known.nodeStates().state();
                    return point.getOrigin().equals(origin(state))
                            && point.getAt() >= Nanos.of(known.historySince())
                            && point.getRevision() >= 0
                            && point.getRevision() <= state.revision().value();
                })
                .flatMap(known -> Optional.of(known.nodeStates().picture(node))
                        .filter(nodeState ->
                                !known.changes().concern(atRevision(nodeState, new Revision(point.getRevision())))));
    }

    private static NodePicture atRevision(NodePicture nodeState, Revision revision) {
        return new NodePicture(
                revision,
                nodeState.node(),
                nodeState.tasks(),
                nodeState.networks(),
                nodeState.zones(),
                nodeState.frontends());
    }

    void termStarted(Pictures nodeStates, LastChanges changes) {
        start = historySince
                .filter(_ -> nodeStates.state().quarantines().isEmpty())
                .map(since -> new Start(nodeStates, changes, since, System.nanoTime()));
    }

    void termEnded() {
        start = Optional.empty();
    }

    void applied(ClusterState after) {
        if (historySince.isEmpty()) {
            historySince = Optional.of(after.at());
        }
        start = start.filter(known -> System.nanoTime() - known.nanoTime() < RETENTION.toNanos());
    }

    void restored() {
        historySince = Optional.empty();
        start = Optional.empty();
    }
}
