package io.stackctl.node.image.manager;

import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.StatusException;
import io.stackctl.node.store.blob.BlobRefusal;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.wire.BlobChunks;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.proto.BlobChunk;
import io.stackctl.wire.proto.ImageReplicasGrpc;
import io.stackctl.wire.proto.ReadBlobRequest;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies blobs from other managers to this one. */
final class BlobFetcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BlobFetcher.class);

    private final BlobStore store;
    private final Managers managers;
    private final ExecutorService threads = Executors.newFixedThreadPool(
            ImageLimits.MAX_FETCHES, Thread.ofVirtual().name("blob-fetch").factory());

    /**
     * The copies by digest. Each result is the reason why this manager cannot store the blob, if there is one. Guarded
     * by this.
     */
    private final Map<String, Future<Optional<String>>> fetches = new HashMap<>();

    BlobFetcher(BlobStore store, Managers managers) {
        this.store = store;
        this.managers = managers;
    }

    /**
     * Copies the blobs in the background and waits at most {@code wait}. Returns why this manager cannot store one of
     * them.
     */
    Optional<String> fetchAll(List<String> digests, Duration wait) throws InterruptedException {
        var deadline = Deadline.after(wait);
        var refusal = Optional.<String>empty();
        for (var copy : start(digests)) {
            try {
                var result = copy.getValue().get(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
                refusal = refusal.or(() -> result);
                forget(copy);
            } catch (TimeoutException _) {
                // The caller asks again.
            } catch (ExecutionException bug) {
                forget(copy);
                throw new IllegalStateException("cannot copy a layer", bug);
            }
        }
        return refusal;
    }

    private synchronized List<Map.Entry<String, Future<Optional<String>>>> start(List<String> digests) {
        if (fetches.size() >= ImageLimits.MAX_WAITING_FETCHES) {
            fetches.values().removeIf(Future::isDone);
        }
        var copies = new ArrayList<Map.Entry<String, Future<Optional<String>>>>();
        for (var digest : digests) {
            if (!threads.isShutdown() && fetches.size() < ImageLimits.MAX_WAITING_FETCHES) {
                var copy =
                        fetches.computeIfAbsent(digest, _ -> threads.submit(Context.ROOT.wrap(() -> fetch(digest, 0))));
                copies.add(Map.entry(digest, copy));
            }
        }
        return copies;
    }

    private synchronized void forget(Map.Entry<String, Future<Optional<String>>> copy) {
        fetches.remove(copy.getKey(), copy.getValue());
    }

    /**
     * Tries each other manager once. Returns why this manager cannot store the blob; empty if the copy succeeded, and
     * also if no manager sent the blob.
     */
    Optional<String> fetch(String digest, long minSize) throws InterruptedException {
        for (var source : managers.copySources()) {
            try {
                var channel = managers.channel(source);
                if (channel.isPresent() && store.size(digest).isEmpty()) {
                    copy(channel.get(), digest, minSize);
                }
            } catch (StatusException | TimeoutException | DecodeException failure) {
                LOG.debug("cannot copy layer {} from manager {}: {}", digest, source, failure.toString());
            } catch (IOException failure) {
                if (!(failure instanceof BlobRefusal refusal) || refusal.kind() == BlobRefusal.Kind.NO_ROOM) {
                    return Optional.of(BlobErrors.text(managers.ownName(), failure));
                }
            }
        }
        return Optional.empty();
    }

    private void copy(Channel source, String digest, long minSize)
            throws IOException, StatusException, TimeoutException, DecodeException, InterruptedException {
        long offset = store.partialSize(digest);
        var call = ImageReplicasGrpc.newBlockingV2Stub(source)
                .readBlob(ReadBlobRequest.newBuilder()
                        .setDigest(digest)
                        .setOffset(offset)
                        .build());
        long timeoutNanos = ImageLimits.PEER_TIMEOUT.toNanos();
        try {
            // Read the first chunk before opening the writer. Otherwise fetching a blob that no manager has would lock
            // out a client's upload of it.
            BlobChunk chunk = call.read(timeoutNanos, TimeUnit.NANOSECONDS);
            try (var writer = store.write(digest, offset, minSize)) {
                for (; chunk != null; chunk = call.read(timeoutNanos, TimeUnit.NANOSECONDS)) {
                    writer.write(BlobChunks.bytes(chunk));
                }
                writer.finish();
            }
        } finally {
            call.cancel("the copy has ended", null);
        }
    }

    @Override
    public synchronized void close() {
        threads.shutdownNow();
    }
}
