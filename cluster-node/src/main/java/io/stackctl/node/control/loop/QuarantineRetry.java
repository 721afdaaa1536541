package io.stackctl.node.control.loop;

import io.stackctl.cluster.Answered;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;

/** A request that lifts the quarantine of the named stack even if it changes nothing, as a repeated deploy may. */
public record QuarantineRetry<T>(Request<T> request, String stack) implements Request<T> {
    @Override
    public RequestId id() {
        return request.id();
    }

    @Override
    public String reason() {
        return request.reason();
    }

    @Override
    public Planned<T> plan(ClusterState state, Context context) {
        return request.plan(state, context);
    }

    @Override
    public T replyToRetry(Answered result) {
        return request.replyToRetry(result);
    }
}
