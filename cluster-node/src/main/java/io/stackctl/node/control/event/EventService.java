package io.stackctl.node.control.event;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Grant;
import io.stackctl.event.ClusterEvent;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.trust.Principal;
import io.stackctl.wire.EventCodec;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.proto.EventMessage;
import io.stackctl.wire.proto.EventsGrpc;
import io.stackctl.wire.proto.WatchEventsRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Streams past and new events to clients. A slow client misses events that are discarded in the meantime, and is told
 * how many.
 */
public final class EventService extends EventsGrpc.EventsImplBase {
    private final EventLog log;
    private final InstantSource clock;

    public EventService(EventLog log, InstantSource clock) {
        this.log = log;
        this.clock = clock;
    }

    @Override
    public void watch(WatchEventsRequest request, StreamObserver<EventMessage> observer) {
        var client = new Outbox<>((ServerCallStreamObserver<EventMessage>) observer);
        var grant = Principal.current().grant();
        Thread.ofVirtual().name("events").start(() -> serve(request, client, grant));
    }

    private void serve(WatchEventsRequest request, Outbox<EventMessage> client, Grant grant) {
        try {
            long sequence = request.getOnlyNew()
                    ? log.nextSequence()
                    : log.firstAfter(request.getRevision(), request.getOrdinal());
            long end = request.getFollow() ? Long.MAX_VALUE : log.nextSequence();
            while (!client.isClosed() && sequence < end && !isPastEndTime(request)) {
                var batch = log.read(sequence, request.getFollow() ? pollTimeout(request) : Duration.ZERO);
                if (batch.from() > sequence) {
                    send(missed(batch.from() - sequence), client);
                }
                for (var event : batch.events()) {
                    if (isInTimeRange(request, event)
                            && (event.type() == ClusterEvent.Kind.NODE || grant.covers(event.stack()))) {
                        send(EventCodec.toMessage(event), client);
                    }
                }
                sequence = batch.from() + batch.events().size();
            }
            client.complete();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            client.fail(Status.UNAVAILABLE
                    .withDescription("the manager is stopping")
                    .asException());
        }
    }

    /** Waits as long as the client needs: the user may be reading in a pager. */
    private static void send(EventMessage message, Outbox<EventMessage> client) throws InterruptedException {
        while (!client.send(message, Limits.SEND_TIMEOUT) && !client.isClosed()) {
            // The client is still connected. The transport detects a client that has gone away.
        }
    }

    private boolean isPastEndTime(WatchEventsRequest request) {
        return request.getFollow() && request.getUntil() > 0 && request.getUntil() <= Nanos.of(clock.instant());
    }

    /** Returns the time until the client's end time or the next disconnect check, whichever is sooner. */
    private Duration pollTimeout(WatchEventsRequest request) {
        if (request.getUntil() == 0) {
            return Limits.HEARTBEAT_INTERVAL;
        }
        var remaining = Duration.between(clock.instant(), Instant.EPOCH.plusNanos(request.getUntil()));
        return remaining.compareTo(Limits.HEARTBEAT_INTERVAL) < 0 ? remaining : Limits.HEARTBEAT_INTERVAL;
    }

    private static boolean isInTimeRange(WatchEventsRequest request, ClusterEvent event) {
        long at = Nanos.of(event.at());
        return at >= request.getSince() && (request.getUntil() == 0 || at <= request.getUntil());
    }

    private static EventMessage missed(long count) {
        return EventMessage.newBuilder().setMissed(count).build();
    }
}
