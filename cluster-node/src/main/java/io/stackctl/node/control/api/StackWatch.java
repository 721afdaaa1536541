package io.stackctl.node.control.api;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.ServiceId;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.limits.Limits;
import io.stackctl.wire.proto.StackStatusMessage;
import io.stackctl.wire.proto.WatchStackRequest;
import java.util.Optional;

/** Streams each status change of a stack or service to a client, until the client disconnects or the manager stops. */
final class StackWatch implements Runnable {
    private final WatchStackRequest message;
    private final Publisher publisher;
    private final Outbox<StackStatusMessage> outbox;

    /** Must be constructed in the RPC method, like an {@link Outbox}. */
    StackWatch(WatchStackRequest message, Publisher publisher, StreamObserver<StackStatusMessage> observer) {
        this.message = message;
        this.publisher = publisher;
        this.outbox = new Outbox<>((ServerCallStreamObserver<StackStatusMessage>) observer);
    }

    @Override
    public void run() {
        Bug.catching(this::watch).ifPresent(bug -> outbox.fail(Replies.internal(bug)));
    }

    private void watch() {
        try {
            Revision seen = Revision.ZERO;
            Optional<StackStatusMessage> last = Optional.empty();
            while (!outbox.isClosed() && !publisher.closed()) {
                var state = publisher.state();
                var listings = Listings.of(state, publisher.quarantines());
                var status = message.getServiceId().isEmpty()
                        ? listings.status(message.getName(), message.getIncludeRemoving())
                        : listings.serviceStatus(message.getName(), new ServiceId(message.getServiceId()));
                if (!last.map(before -> equalsIgnoringTime(before, status)).orElse(false)
                        && !outbox.send(status, Limits.SEND_TIMEOUT)) {
                    break;
                }
                last = Optional.of(status);
                seen = state.revision();
                publisher.awaitAfter(seen, Limits.HEARTBEAT_INTERVAL);
            }
            outbox.fail(Status.UNAVAILABLE
                    .withDescription("the manager is stopping")
                    .asException());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            outbox.fail(Status.UNAVAILABLE
                    .withDescription("the manager is stopping")
                    .asException());
        }
    }

    private static boolean equalsIgnoringTime(StackStatusMessage before, StackStatusMessage current) {
        return before.toBuilder()
                .setRevision(current.getRevision())
                .setAt(current.getAt())
                .build()
                .equals(current);
    }
}
