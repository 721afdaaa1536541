package io.stackctl.node.image.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.wire.BlobChunks;
import io.stackctl.wire.proto.BlobChunk;
import io.stackctl.wire.proto.ReadBlobRequest;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Streams blobs to a limited number of readers at a time. */
final class BlobSender {
    private final BlobStore store;
    private final Managers managers;
    private final Semaphore reads = new Semaphore(ImageLimits.MAX_READS, true);

    /** Runs before a read, and may refuse it. */
    interface Precondition {
        void check() throws StatusException, IOException, InterruptedException;
    }

    BlobSender(BlobStore store, Managers managers) {
        this.store = store;
        this.managers = managers;
    }

    /** Sends on another thread, because gRPC reports readiness and cancellation only after the RPC method returns. */
    void send(ReadBlobRequest request, StreamObserver<BlobChunk> observer, Precondition precondition) {
        var reader = new Outbox<>((ServerCallStreamObserver<BlobChunk>) observer);
        Thread.ofVirtual()
                .name("blob-read")
                .start(() -> Bug.catching(() -> run(request, reader, precondition))
                        .ifPresent(bug -> reader.fail(Replies.internal(bug))));
    }

    private void run(ReadBlobRequest request, Outbox<BlobChunk> reader, Precondition precondition) {
        try {
            BlobErrors.requireDigests(List.of(request.getDigest()));
            if (request.getOffset() < 0) {
                throw BlobErrors.invalid("the offset is negative");
            }
            precondition.check();
            stream(request, reader);
            reader.complete();
        } catch (StatusException failure) {
            reader.fail(failure);
        } catch (NoSuchFileException _) {
            reader.fail(Replies.notFound("manager " + managers.ownName() + " has no layer " + request.getDigest()));
        } catch (IOException failure) {
            reader.fail(BlobErrors.of(managers.ownName(), failure));
        } catch (InterruptedException _) {
            reader.fail(unavailable("the manager is stopping"));
        }
    }

    private void stream(ReadBlobRequest request, Outbox<BlobChunk> reader)
            throws StatusException, IOException, InterruptedException {
        if (reads.getQueueLength() >= ImageLimits.MAX_WAITING_READS
                || !reads.tryAcquire(ImageLimits.READ_WAIT.toNanos(), TimeUnit.NANOSECONDS)) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("the manager is busy sending images to other nodes")
                    .asException();
        }
        try {
            var chunks = new BlobChunks(false);
            if (!store.read(
                    request.getDigest(),
                    request.getOffset(),
                    (bytes, length) -> reader.send(chunks.next(bytes, length), ImageLimits.READER_STALL_TIMEOUT))) {
                throw unavailable("the receiver stopped reading");
            }
        } finally {
            reads.release();
        }
    }

    private static StatusException unavailable(String reason) {
        return Status.UNAVAILABLE.withDescription(reason).asException();
    }
}
