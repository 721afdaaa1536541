package io.stackctl.node.io;

import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.stackctl.cluster.Feature;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.UpgradeContract;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;

/**
 * Strips response fields that the client does not know, because an older CLI rejects a whole response that has an
 * unknown field. Refuses a CLI below the minimum format.
 */
public final class ResponseFieldFilter implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        int clientFormat = ReaderFormat.of(headers);
        // The status stays available, so that `stackctl version` shows both versions.
        if (clientFormat < Feature.MINIMUM_FORMAT
                && !call.getMethodDescriptor()
                        .getFullMethodName()
                        .equals(DaemonGrpc.getStatusMethod().getFullMethodName())) {
            call.close(Status.FAILED_PRECONDITION.withDescription(UpgradeContract.tooOld("this CLI")), new Metadata());
            return new ServerCall.Listener<>() {};
        }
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
                                ? (R) FieldFormats.withoutNewerFields(message, clientFormat)
                                : response);
            }
        };
    }
}
