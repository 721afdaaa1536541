package io.stackctl.wire;

import io.stackctl.plan.ServiceOperations;
import io.stackctl.wire.proto.ServiceOperationMessage;

/** Converts manual service operations to and from messages. */
public final class OperationCodec {
    private static final EnumTable<ServiceOperations.Operation, ServiceOperationMessage> OPERATION =
            EnumTable.of(ServiceOperations.Operation.class, ServiceOperationMessage.class, "SERVICE_OPERATION_");

    private OperationCodec() {}

    public static ServiceOperationMessage toMessage(ServiceOperations.Operation operation) {
        return OPERATION.toMessage(operation);
    }

    public static ServiceOperations.Operation fromMessage(ServiceOperationMessage message) throws DecodeException {
        return OPERATION.fromMessage(message);
    }
}
