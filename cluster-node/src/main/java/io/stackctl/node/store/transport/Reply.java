package io.stackctl.node.store.transport;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.google.protobuf.Message;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends a reply to a caller. {@code from} is the caller's name, for jraft's log messages. */
record Reply(Consumer<Message> replies, String from) implements RpcContext {
    @Override
    public void sendResponse(Object reply) {
        replies.accept((Message) reply);
    }

    /** jraft orders its requests by connection, but here the stream provides the order. */
    @Override
    public @Nullable Connection getConnection() {
        return null;
    }

    @Override
    public String getRemoteAddress() {
        return from;
    }
}
