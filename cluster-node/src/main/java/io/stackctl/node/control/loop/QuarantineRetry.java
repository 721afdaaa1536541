package io.stackctl.node.control.loop;

import io.stackctl.cluster.ClusterState;

/** A request that lifts the quarantine of the named stack even if it changes nothing, as a repeated deploy may. */
public record QuarantineRetry<T>(Request<T> request, String stack) implements ForwardingRequest<T> {

    @Override
    public Planned<T> plan(ClusterState state, Context context) {
        return request.plan(state, context);
    }
}
