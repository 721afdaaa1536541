package io.stackctl.node.image.manager;

import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.node.store.blob.BlobRefusal;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.node.store.blob.BlobWriter;
import io.stackctl.wire.BlobChunks;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.proto.UploadBlobPart;
import io.stackctl.wire.proto.UploadBlobReply;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Receives one blob. gRPC delivers a part only after the previous part is written, which bounds the memory. */
final class BlobUpload implements StreamObserver<UploadBlobPart> {
    private final BlobStore store;
    private final BlobInventoryClient inventoryClient;
    private final ServerCallStreamObserver<UploadBlobReply> client;
    private Optional<BlobWriter> writer = Optional.empty();
    private String digest = "";
    private boolean failed;

    private interface Step {
        void run() throws IOException, StatusException, DecodeException;
    }

    /**
     * Must be constructed in the RPC method, because gRPC accepts the cancel and close handlers only until that method
     * returns.
     */
    BlobUpload(BlobStore store, BlobInventoryClient inventoryClient, ServerCallStreamObserver<UploadBlobReply> client) {
        this.store = store;
        this.inventoryClient = inventoryClient;
        this.client = client;
        client.setOnCancelHandler(this::close);
        client.setOnCloseHandler(this::close);
    }

    @Override
    public void onNext(UploadBlobPart part) {
        attempt(() -> {
            if (part.hasStart() && writer.isEmpty()) {
                var start = part.getStart();
                BlobErrors.requireDigests(List.of(start.getDigest()));
                digest = start.getDigest();
                writer = Optional.of(store.write(digest, start.getOffset(), start.getLeastSize()));
            } else if (part.hasChunk()) {
                requireWriter().write(BlobChunks.bytes(part.getChunk()));
            } else {
                throw BlobErrors.invalid("an upload must be one start message followed by chunks");
            }
        });
    }

    @Override
    public void onCompleted() {
        attempt(() -> {
            requireWriter().finish();
            // Replicate now, so that the blob survives a failure of this leader before the push completes.
            inventoryClient.startReplication(digest);
            client.onNext(UploadBlobReply.getDefaultInstance());
            client.onCompleted();
        });
    }

    @Override
    public void onError(Throwable cause) {
        close();
    }

    private BlobWriter requireWriter() throws StatusException {
        return writer.orElseThrow(() -> BlobErrors.invalid("an upload must begin with a start message"));
    }

    private void attempt(Step step) {
        if (failed) {
            return;
        }
        try {
            step.run();
        } catch (StatusException refusal) {
            fail(refusal);
        } catch (DecodeException invalid) {
            fail(BlobErrors.invalid(String.valueOf(invalid.getMessage())));
        } catch (IOException failure) {
            if (failure instanceof BlobRefusal refusal && refusal.kind() == BlobRefusal.Kind.NO_ROOM) {
                freeSpace(failure);
            }
            fail(BlobErrors.of(inventoryClient.managers().ownName(), failure));
        }
    }

    /**
     * Deletes the partial upload of a layer that does not fit. It would otherwise be kept for resuming, and fill the
     * disk for a day.
     */
    private void freeSpace(IOException failure) {
        try {
            if (writer.isPresent()) {
                writer.get().abandon();
            }
        } catch (IOException cleanupFailure) {
            failure.addSuppressed(cleanupFailure);
        }
    }

    private void fail(StatusException failure) {
        failed = true;
        close();
        client.onError(failure);
    }

    private void close() {
        writer.ifPresent(BlobWriter::close);
    }
}
