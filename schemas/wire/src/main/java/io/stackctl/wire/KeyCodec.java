package io.stackctl.wire;

import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.wire.proto.BirthMessage;
import io.stackctl.wire.proto.SpecKeyMessage;
import io.stackctl.wire.proto.TaskKeyMessage;

/** Converts composite keys to and from messages. */
final class KeyCodec {
    private KeyCodec() {}

    static SpecKeyMessage toMessage(SpecKey key) {
        return SpecKeyMessage.newBuilder()
                .setService(key.service().value())
                .setVersion(key.version().value())
                .build();
    }

    static SpecKey read(SpecKeyMessage message) {
        return new SpecKey(new ServiceId(message.getService()), new SpecVersion(message.getVersion()));
    }

    static TaskKeyMessage toMessage(TaskKey key) {
        return TaskKeyMessage.newBuilder()
                .setService(key.service().value())
                .setTask(key.task().value())
                .build();
    }

    static TaskKey read(TaskKeyMessage message) {
        return new TaskKey(new ServiceId(message.getService()), new TaskId(message.getTask()));
    }

    static BirthMessage toMessage(CreationOrder creationOrder) {
        return BirthMessage.newBuilder()
                .setRevision(creationOrder.revision().value())
                .setOrdinal(creationOrder.ordinal())
                .build();
    }

    static CreationOrder read(BirthMessage message) {
        return new CreationOrder(new Revision(message.getRevision()), message.getOrdinal());
    }
}
