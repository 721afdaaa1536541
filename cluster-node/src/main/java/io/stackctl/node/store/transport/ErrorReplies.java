package io.stackctl.node.store.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.alipay.sofa.jraft.rpc.RpcResponseFactory;
import com.google.protobuf.Message;
import org.jspecify.annotations.Nullable;

/**
 * Wraps errors in the reply type that the caller expects. jraft's own factory returns a different message type, which
 * works only with a transport that sends the type name. This transport does not, so the caller would parse the error's
 * code and message as the first fields of the expected reply, such as its term or a snapshot chunk.
 */
final class ErrorReplies implements RpcResponseFactory {
    @Override
    @SuppressWarnings("AnnotateFormatMethod") // The interface has no annotation either.
    public Message newResponse(@Nullable Message prototype, int code, String format, Object... arguments) {
        var error = RpcRequests.ErrorResponse.newBuilder()
                .setErrorCode(code)
                .setErrorMsg(arguments.length == 0 ? format : format.formatted(arguments))
                .build();
        if (prototype == null || prototype instanceof RpcRequests.ErrorResponse) {
            return error;
        }
        var errorField = prototype.getDescriptorForType().findFieldByNumber(ERROR_RESPONSE_NUM);
        // Partial, because the reply's other required fields are unknown.
        return prototype.newBuilderForType().setField(errorField, error).buildPartial();
    }
}
