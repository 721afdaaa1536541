package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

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

    /** Inputs to planning other than the state. */
    record Context(Instant now, Ids ids) {}

    /** The result of planning. Only {@link HazardGate} turns one with hazards into a {@link Decision}. */
    sealed interface Planned<T> {
        /** Returns the result with other changes, unless it is a refusal. Its hazards remain. */
        Planned<T> mapChanges(UnaryOperator<List<Change>> mapper);

        /** Returns the result with another risk, if it has one. */
        default Planned<T> mapRisk(UnaryOperator<Risk> mapper) {
            return this instanceof Hazardous<T>(var change, var risk) ? change.with(mapper.apply(risk)) : this;
        }

        /** The request is accepted. {@code reply} builds the response from the revision that applied the changes. */
        record Accepted<T>(List<Change> changes, Function<Revision, T> reply) implements Decision<T> {
            /** Returns this change on the condition that the hazards, if any, are accepted. */
            public Planned<T> with(Risk risk) {
                return risk.hazards().isEmpty() ? this : new Hazardous<>(this, risk);
            }

            @Override
            public Accepted<T> mapChanges(UnaryOperator<List<Change>> mapper) {
                return new Accepted<>(mapper.apply(changes), reply);
            }
        }

        /** The request is valid, but would do harm. */
        record Hazardous<T>(Accepted<T> change, Risk risk) implements Planned<T> {
            @Override
            public Planned<T> mapChanges(UnaryOperator<List<Change>> mapper) {
                return new Hazardous<>(change.mapChanges(mapper), risk);
            }
        }

        /** The request is rejected, and nothing changes. */
        record Refused<T>(RequestError refusal) implements Decision<T> {
            @Override
            public Planned<T> mapChanges(UnaryOperator<List<Change>> mapper) {
                return this;
            }
        }
    }

    /** A result that has no hazard left to judge. */
    sealed interface Decision<T> extends Planned<T> {}
}
