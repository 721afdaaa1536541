package io.stackctl.wire;

import io.stackctl.cluster.Revision;
import io.stackctl.event.ClusterEvent;
import io.stackctl.event.ClusterEvent.Kind;
import io.stackctl.wire.proto.EventMessage;
import io.stackctl.wire.proto.EventTypeMessage;

/** Converts cluster events to and from messages. */
public final class EventCodec {
    private static final EnumTable<Kind, EventTypeMessage> TYPES =
            EnumTable.of(Kind.class, EventTypeMessage.class, "EVENT_TYPE_");

    private EventCodec() {}

    public static EventMessage toMessage(ClusterEvent event) {
        return EventMessage.newBuilder()
                .setRevision(event.revision().value())
                .setOrdinal(event.ordinal())
                .setAt(Nanos.of(event.at()))
                .setType(TYPES.toMessage(event.type()))
                .setAction(event.action())
                .setId(event.id())
                .setName(event.name())
                .setStack(event.stack())
                .setService(event.service())
                .setNode(event.node())
                .setMessage(event.message())
                .setCaller(event.caller())
                .build();
    }

    public static ClusterEvent fromMessage(EventMessage message) throws DecodeException {
        return new ClusterEvent(
                new Revision(message.getRevision()),
                message.getOrdinal(),
                Nanos.instant(message.getAt()),
                TYPES.fromMessage(message.getType()),
                message.getAction(),
                message.getId(),
                message.getName(),
                message.getStack(),
                message.getService(),
                message.getNode(),
                message.getMessage(),
                message.getCaller());
    }
}
