package io.stackctl.wire;

import io.stackctl.cluster.Quarantine;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.Workload;
import io.stackctl.wire.proto.QuarantineMessage;
import io.stackctl.wire.proto.WorkloadMessage;

/** Converts quarantines to and from messages. */
public final class QuarantineCodec {
    private QuarantineCodec() {}

    public static QuarantineMessage toMessage(Quarantine quarantine) {
        return QuarantineMessage.newBuilder()
                .setWorkload(toMessage(quarantine.workload()))
                .setName(quarantine.name())
                .setSince(Scalars.toMessage(quarantine.since()))
                .setActivity(quarantine.activity())
                .setCause(quarantine.cause())
                .build();
    }

    static WorkloadMessage toMessage(Workload workload) {
        var message = WorkloadMessage.newBuilder();
        return switch (workload) {
            case Workload.OfStack(var id) -> message.setStack(id.value()).build();
            case Workload.OfService(var id) -> message.setService(id.value()).build();
        };
    }

    public static Quarantine fromMessage(QuarantineMessage message) throws DecodeException {
        return Decoding.decode(message, QuarantineCodec::read);
    }

    static Quarantine read(QuarantineMessage message) throws DecodeException {
        return new Quarantine(
                read(message.getWorkload()),
                message.getName(),
                Scalars.fromMessage(message.getSince()),
                message.getActivity(),
                message.getCause());
    }

    static Workload read(WorkloadMessage message) throws DecodeException {
        return switch (message.getKindCase()) {
            case STACK -> new Workload.OfStack(new StackId(message.getStack()));
            case SERVICE -> new Workload.OfService(new ServiceId(message.getService()));
            case KIND_NOT_SET -> throw DecodeException.fromNewerVersion("a workload of an unknown kind");
        };
    }
}
