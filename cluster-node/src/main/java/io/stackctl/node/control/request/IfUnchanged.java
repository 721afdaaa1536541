package io.stackctl.node.control.request;

import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.loop.ForwardingRequest;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.release.SeenVersion;
import java.util.List;

/** Refuses a request if a stack or a service is no longer as the person who chose the request saw it. */
public record IfUnchanged<T>(Request<T> request, List<SeenVersion> seen) implements ForwardingRequest<T> {
    public IfUnchanged {
        seen = List.copyOf(seen);
    }

    /** Returns the request itself if the client expects nothing. */
    public static <T> Request<T> of(Request<T> request, List<SeenVersion> seen) {
        return seen.isEmpty() ? request : new IfUnchanged<>(request, seen);
    }

    @Override
    public Planned<T> plan(ClusterState state, Context context) {
        for (SeenVersion version : seen) {
            if (!version.isCurrentIn(state)) {
                return new Planned.Refused<>(RequestError.of(
                        RequestError.Kind.STALE_PLAN,
                        "refused, because " + version.describeChange()
                                + ". Nothing was changed. Review its current state, and then choose the action again"));
            }
        }
        return request.plan(state, context);
    }
}
