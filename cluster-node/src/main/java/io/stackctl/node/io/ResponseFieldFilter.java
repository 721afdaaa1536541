package io.stackctl.node.io;

import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.stackctl.wire.DataLossWarnings;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.proto.ControlGrpc;

/**
 * Strips response fields that the client does not know, because an older CLI rejects a whole response that has an
 * unknown field.
 */
public final class ResponseFieldFilter implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        int known = ReaderFormat.of(headers);
        boolean fits = known >= FieldFormats.newest()
                || !ControlGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName());
        return next.startCall(fits ? call : cutting(call, known), headers);
    }

    private static <Q, R> ServerCall<Q, R> cutting(ServerCall<Q, R> call, int known) {
        return new SimpleForwardingServerCall<>(call) {
            @Override
            @SuppressWarnings("unchecked") // Removing fields does not change the message's type.
            public void sendMessage(R response) {
                super.sendMessage(
                        response instanceof Message message
                                ? (R) FieldFormats.without(DataLossWarnings.added(message, known), known)
                                : response);
            }
        };
    }
}
