package io.stackctl.node.control;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.node.control.api.Listings;
import io.stackctl.wire.proto.StackStatusMessage;

/** Builds the status that a manager sends to waiting clients, for tests in other packages. */
public final class StatusWriter {
    private StatusWriter() {}

    public static StackStatusMessage stack(ClusterState state, String name) {
        return new Listings(state).status(name, false);
    }

    /** Returns the status of a single service. */
    public static StackStatusMessage service(ClusterState state, Service service) {
        return new Listings(state).serviceStatus(service.name(), service.id());
    }
}
