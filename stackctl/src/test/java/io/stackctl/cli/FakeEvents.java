package io.stackctl.cli;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.stackctl.wire.proto.EventMessage;
import io.stackctl.wire.proto.EventsGrpc;
import io.stackctl.wire.proto.WatchEventsRequest;
import java.util.List;

/** Records the event watch requests of a {@link FakeCluster}. The first one fails as if its manager were lost. */
final class FakeEvents extends EventsGrpc.EventsImplBase {
    private final List<WatchEventsRequest> requested;

    FakeEvents(List<WatchEventsRequest> requested) {
        this.requested = requested;
    }

    @Override
    public void watch(WatchEventsRequest request, StreamObserver<EventMessage> to) {
        requested.add(request);
        if (requested.size() == 1) {
            to.onError(Status.UNAVAILABLE.asException());
        } else {
            to.onCompleted();
        }
    }
}
