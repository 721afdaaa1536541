package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A client's request to change the cluster state. It is planned on the control loop's thread, against the state left by
 * earlier requests in the same iteration, so planning must not block or use anything but its arguments.
 *
 * @param <T> the type of the response
 */
public interface Request<T> {
    RequestId id();

    /** A short description for the log, such as {@code deploy demo}. */
    String reason();

    Planned<T> plan(ClusterState state, Context context);

    /** Returns the response to a retry of a request that was already applied. */
    T replyToRetry(RequestResult result);

    /**
     * Inputs to planning other than the state.
     *
     * @param disproven the tokens of the hazards that the nodes have shown to be harmless
     */
    record Context(Instant now, Ids ids, Set<String> disproven) {
        public Context(Instant now, Ids ids) {
            this(now, ids, Set.of());
        }
    }

    /** The result of planning. */
    sealed interface Planned<T> {
        /** The request is accepted. {@code reply} builds the response from the revision that applied the changes. */
        record Accepted<T>(List<Change> changes, Function<Revision, T> reply) implements Planned<T> {}

        /** The request is rejected, and nothing changes. */
        record Refused<T>(RequestError refusal) implements Planned<T> {}
    }
}
