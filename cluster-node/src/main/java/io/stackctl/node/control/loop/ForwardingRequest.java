package io.stackctl.node.control.loop;

import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;

/** Wraps another request, and keeps its ID, its reason and its reply to a retry. */
public interface ForwardingRequest<T> extends Request<T> {
    Request<T> request();

    @Override
    default RequestId id() {
        return request().id();
    }

    @Override
    default String reason() {
        return request().reason();
    }

    @Override
    default T replyToRetry(RequestResult result) {
        return request().replyToRetry(result);
    }
}
