package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.request.PartOfStack;
import io.stackctl.node.control.rpc.Replies;

/**
 * Submits requests for individual objects, which may belong to a stack that is being deployed one API call at a time.
 */
final class StackParts {
    /** Acquires a stack's lock for the duration of a write. */
    interface Lock {
        StackLocks.WriteLock acquire(String requestId, String stack) throws StatusException;
    }

    private final ControlLoop loop;
    private final Lock lock;

    StackParts(ControlLoop loop, Lock lock) {
        this.loop = loop;
        this.lock = lock;
    }

    /**
     * Submits a request and waits for its result.
     *
     * @param stack the object's stack; empty for a standalone object
     */
    <T> T submit(Request<T> request, String stack) throws StatusException, InterruptedException {
        return stack.isEmpty() ? Replies.await(loop.submit(request)) : submit(new PartOfStack<>(request, stack, false));
    }

    /** Like {@link #submit}, for a request that removes the object. */
    <T> T remove(Request<T> request, String stack) throws StatusException, InterruptedException {
        return stack.isEmpty() ? Replies.await(loop.submit(request)) : submit(new PartOfStack<>(request, stack, true));
    }

    private <T> T submit(PartOfStack<T> part) throws StatusException, InterruptedException {
        try (var _ = lock.acquire(part.id().value(), part.stack())) {
            return Replies.await(loop.submit(part));
        }
    }
}
