package io.stackctl.node.image.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.StoredImage;
import io.stackctl.cluster.Table;
import io.stackctl.node.control.leader.LeaderJobs;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the blobs on this manager's disk in sync with the images in the cluster state. On the leader, it also removes
 * unused images.
 */
final class ImageMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(ImageMaintenance.class);

    private final BlobStore store;
    private final Managers managers;
    private final BlobFetcher fetcher;
    private final ControlLoop loop;
    private final ImageStorage.FreshState freshState;
    private Table<String, StoredImage> lastCheckedImages = Table.empty();
    private Deadline nextCheck = Deadline.expired();
    private String lastWarning = "";

    ImageMaintenance(
            BlobStore store,
            Managers managers,
            BlobFetcher fetcher,
            ControlLoop loop,
            ImageStorage.FreshState freshState) {
        this.store = store;
        this.managers = managers;
        this.fetcher = fetcher;
        this.loop = loop;
        this.freshState = freshState;
    }

    void start(LeaderJobs background) {
        background.poll(ImageLimits.MAINTENANCE_INTERVAL, 1, _ -> {
            removeUnusedImages();
            return Duration.ZERO;
        });
        background.pollOnEveryManager(ImageLimits.MAINTENANCE_INTERVAL, this::checkDiskIfDue);
    }

    private void removeUnusedImages() throws StatusException, InterruptedException {
        if (!ImageCatalog.collect(managers.state().get(), Instant.now()).isEmpty()) {
            var id = new RequestId(UUID.randomUUID().toString());
            var _ = Replies.await(loop.submit(new ImageRequests.CollectGarbage(id)));
        }
    }

    private void checkDiskIfDue() throws StatusException, InterruptedException {
        try {
            var state = managers.state().get();
            if (!state.images().equals(lastCheckedImages) || nextCheck.hasExpired()) {
                lastCheckedImages = state.images();
                nextCheck = Deadline.after(ImageLimits.DISK_CHECK_INTERVAL);
                checkDisk(state);
            }
        } catch (IOException failure) {
            warn(failure.toString());
        }
    }

    private void checkDisk(ClusterState state) throws IOException, StatusException, InterruptedException {
        var needed = blobs(state);
        store.recordNeeded(needed.keySet());
        if (!store.garbage(needed.keySet()).isEmpty()) {
            // Confirm with an up-to-date state before deleting: a manager that is starting or partitioned does not know
            // every image.
            needed = blobs(freshState.await());
            store.collectGarbage(needed.keySet());
        }
        boolean complete = true;
        boolean copied = false;
        for (var blob : needed.entrySet()) {
            if (store.size(blob.getKey()).isEmpty()) {
                fetcher.fetch(blob.getKey(), blob.getValue()).ifPresent(this::warn);
                boolean present = store.size(blob.getKey()).isPresent();
                complete &= present;
                copied |= present;
            }
        }
        if (complete && copied) {
            lastWarning = "";
            LOG.info("copied the missing image layers from other managers");
        }
    }

    private static Map<String, Long> blobs(ClusterState state) {
        var sizes = new HashMap<String, Long>();
        state.images().forEach(image -> image.blobs().forEach(blob -> sizes.put(blob.digest(), blob.size())));
        return sizes;
    }

    /** Suppresses repeated warnings. Ignores numbers such as the free space, which change with every attempt. */
    private void warn(String reason) {
        var kind = reason.replaceAll("\\d+", "");
        if (!kind.equals(lastWarning)) {
            lastWarning = kind;
            LOG.warn("cannot maintain the stored images: {}", reason);
        }
    }
}
