package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.wire.proto.ImportVolumePart;
import io.stackctl.wire.retry.Deadline;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Queues the messages from a client that imports a volume. One new message is requested for each message that is
 * consumed, which bounds the queue.
 */
final class ImportParts implements StreamObserver<ImportVolumePart> {
    private final ServerCallStreamObserver<?> call;
    private final BlockingQueue<ImportVolumePart> parts = new LinkedBlockingQueue<>();
    private volatile boolean ended;

    /**
     * Must be called before the RPC method returns, because gRPC allows manual flow control to be enabled only until
     * then.
     */
    ImportParts(ServerCallStreamObserver<?> call) {
        this.call = call;
        call.disableAutoRequest();
        call.request(VolumeLimits.MAX_BUFFERED_MESSAGES);
    }

    ImportVolumePart next(AbortCheck abortCheck) throws StatusException, InterruptedException {
        var deadline = Deadline.after(VolumeLimits.CLIENT_STALL_TIMEOUT);
        while (true) {
            abortCheck.check();
            boolean hadEnded = ended;
            var part = parts.poll(hadEnded ? 0 : VolumeLimits.POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
            if (part != null) {
                call.request(1);
                return part;
            }
            if (hadEnded || deadline.hasExpired()) {
                throw ClientProgress.disconnected();
            }
        }
    }

    @Override
    public void onNext(ImportVolumePart part) {
        parts.add(part);
    }

    @Override
    public void onError(Throwable cause) {
        ended = true;
    }

    @Override
    public void onCompleted() {
        ended = true;
    }
}
