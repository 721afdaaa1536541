package io.stackctl.node.image.manager;

import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.wire.proto.BlobChunk;
import io.stackctl.wire.proto.BlobMessage;
import io.stackctl.wire.proto.ImageReplicasGrpc;
import io.stackctl.wire.proto.ReadBlobRequest;
import io.stackctl.wire.proto.SurveyBlobsReply;
import io.stackctl.wire.proto.SurveyBlobsRequest;
import java.io.IOException;
import java.util.ArrayList;

/** Serves this manager's blobs to the other managers. */
final class ReplicaService extends ImageReplicasGrpc.ImageReplicasImplBase {
    private final BlobStore store;
    private final Managers managers;
    private final BlobFetcher fetcher;
    private final BlobSender sender;

    ReplicaService(BlobStore store, Managers managers, BlobFetcher fetcher) {
        this.store = store;
        this.managers = managers;
        this.fetcher = fetcher;
        this.sender = new BlobSender(store, managers);
    }

    @Override
    public void surveyBlobs(SurveyBlobsRequest request, StreamObserver<SurveyBlobsReply> observer) {
        Replies.respond(observer, () -> localInventory(request));
    }

    SurveyBlobsReply localInventory(SurveyBlobsRequest request) throws StatusException, InterruptedException {
        var reply = SurveyBlobsReply.newBuilder();
        try {
            BlobErrors.requireDigests(request.getDigestsList());
            if (request.getFetch()) {
                var missing = new ArrayList<String>();
                for (var digest : request.getDigestsList()) {
                    if (store.hold(digest).isEmpty()) {
                        missing.add(digest);
                    }
                }
                fetcher.fetchAll(missing, ImageLimits.FETCH_WAIT).ifPresent(reply::setRefusal);
            }
            for (var digest : request.getDigestsList()) {
                var size = request.getHold() ? store.hold(digest) : store.size(digest);
                if (size.isPresent()) {
                    reply.addPresent(BlobMessage.newBuilder().setDigest(digest).setSize(size.get()));
                } else {
                    reply.setPartialBytes(reply.getPartialBytes() + store.partialSize(digest));
                }
            }
        } catch (IOException failure) {
            reply.setRefusal(BlobErrors.text(managers.ownName(), failure));
        }
        return reply.build();
    }

    @Override
    public void readBlob(ReadBlobRequest request, StreamObserver<BlobChunk> observer) {
        sender.send(request, observer, () -> {});
    }
}
