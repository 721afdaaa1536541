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
        int clientFormat = ReaderFormat.of(headers);
        boolean compatible = clientFormat >= ReaderFormat.NEWEST
                || !ControlGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName());
        return next.startCall(compatible ? call : filtering(call, clientFormat), headers);
    }

    private static <Q, R> ServerCall<Q, R> filtering(ServerCall<Q, R> call, int clientFormat) {
        return new SimpleForwardingServerCall<>(call) {
            @Override
            @SuppressWarnings("unchecked") // Removing fields does not change the message's type.
            public void sendMessage(R response) {
                super.sendMessage(
                        response instanceof Message message
                                ? (R) FieldFormats.withoutNewerFields(
                                        DataLossWarnings.addTo(message, clientFormat), clientFormat)
                                : response);
            }
        };
    }
}
