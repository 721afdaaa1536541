package io.stackctl.cli.client;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.call.Reconnection;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.event.ClusterEvent;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.EventCodec;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.proto.EventMessage;
import io.stackctl.wire.proto.EventsGrpc;
import io.stackctl.wire.proto.WatchEventsRequest;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Streams cluster events. If the stream breaks because its manager went down or lost leadership, the feed reconnects
 * for up to {@code Limits#RECONNECT_TIMEOUT} and resumes after the last event.
 */
public final class EventFeed implements AutoCloseable {
    private final EventsGrpc.EventsBlockingV2Stub stub;
    private final LongConsumer onMissedEvents;
    private final Instant requestedAt = Instant.now();
    private WatchEventsRequest request;
    private BlockingClientCall<?, EventMessage> call;
    private final Reconnection reconnection = new Reconnection();

    /**
     * Selects events. Without {@code since} and {@code until}, it selects all retained events; {@code follow} adds
     * future events.
     */
    public record Query(Optional<Instant> since, Optional<Instant> until, boolean follow) {}

    /** {@code onMissedEvents} receives the number of events that were discarded before they could be delivered. */
    EventFeed(EventsGrpc.EventsBlockingV2Stub stub, Query query, LongConsumer onMissedEvents) {
        this.stub = stub;
        this.onMissedEvents = onMissedEvents;
        this.request = WatchEventsRequest.newBuilder()
                .setSince(query.since().map(Nanos::of).orElse(0L))
                .setUntil(query.until().map(Nanos::of).orElse(0L))
                .setFollow(query.follow())
                .setOnlyNew(query.follow() && query.since().isEmpty())
                .build();
        this.call = stub.watch(request);
    }

    /** Blocks until the next event arrives. Returns empty after the last event. */
    public Optional<ClusterEvent> next() throws ClusterException, InterruptedException {
        while (true) {
            try {
                var message = Optional.ofNullable(call.read());
                if (message.isEmpty()) {
                    return Optional.empty();
                }
                reconnection.succeeded();
                if (message.get().getMissed() > 0) {
                    onMissedEvents.accept(message.get().getMissed());
                    continue;
                }
                var event = EventCodec.fromMessage(message.get());
                request = request.toBuilder()
                        .setOnlyNew(false)
                        .setRevision(event.revision().value())
                        .setOrdinal(event.ordinal())
                        .build();
                return Optional.of(event);
            } catch (StatusException failure) {
                reconnect(Calls.toClusterException(failure));
            } catch (DecodeException newer) {
                throw Calls.decodeFailure(newer);
            }
        }
    }

    private void reconnect(ClusterException failure) throws ClusterException, InterruptedException {
        reconnection.backOffOrThrow(failure);
        if (request.getOnlyNew()) {
            // No event has arrived yet, but some may have occurred since the first request, so ask for all events since
            // that time.
            request = request.toBuilder()
                    .setOnlyNew(false)
                    .setSince(Nanos.of(requestedAt))
                    .build();
        }
        call = stub.watch(request);
    }

    @Override
    public void close() {
        call.cancel("cancelled by the client", null);
    }
}
