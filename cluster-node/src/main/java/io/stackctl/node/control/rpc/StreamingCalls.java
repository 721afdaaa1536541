package io.stackctl.node.control.rpc;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.node.control.containment.Bug;
import java.util.concurrent.Semaphore;

/** Runs a limited number of calls with a streamed response. */
public final class StreamingCalls {
    private final Semaphore permits;
    private final String busyMessage;

    /** {@code busyMessage}: the error message for a call that exceeds the limit. */
    public StreamingCalls(int limit, String busyMessage) {
        this.permits = new Semaphore(limit);
        this.busyMessage = busyMessage;
    }

    /** Sends the messages of one response. */
    public interface Work {
        void run() throws StatusException, InterruptedException;
    }

    /**
     * Runs the work on its own thread, because gRPC reports readiness and cancellation only after the RPC method
     * returns.
     */
    public void start(Outbox<?> client, Work work) {
        if (!permits.tryAcquire()) {
            client.fail(Status.RESOURCE_EXHAUSTED
                    .withDescription(busyMessage + "; try again later")
                    .asException());
            return;
        }
        // The forked context keeps the caller's identity but is not cancelled with the call, so the work can still
        // clean up.
        Thread.ofVirtual().name("streaming-call").start(Context.current().fork().wrap(() -> {
            try {
                Bug.catching(() -> run(client, work)).ifPresent(bug -> client.fail(Replies.internal(bug)));
            } finally {
                permits.release();
            }
        }));
    }

    private static void run(Outbox<?> client, Work work) {
        try {
            work.run();
            client.complete();
        } catch (StatusException failure) {
            client.fail(failure);
        } catch (InterruptedException _) {
            client.fail(Status.UNAVAILABLE
                    .withDescription("the manager is stopping")
                    .asException());
        }
    }
}
