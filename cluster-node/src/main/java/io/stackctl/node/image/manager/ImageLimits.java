package io.stackctl.node.image.manager;

import io.stackctl.wire.ImageConfig;
import java.time.Duration;

/** Limits of uploading, replicating and serving images. */
final class ImageLimits {
    private ImageLimits() {}

    static final int MAX_IMAGES = 2_000;
    static final int MAX_NAME_LENGTH = 400;

    /** The maximum number of blobs in one image, over all its platforms. */
    static final int MAX_BLOBS = ImageConfig.MAX_PLATFORMS * (ImageConfig.MAX_LAYERS + 1);

    /**
     * Blobs that a manager sends at once, counted separately for nodes and for other managers. Further readers wait.
     */
    static final int MAX_READS = 16;

    static final int MAX_WAITING_READS = 4_096;
    static final Duration READ_WAIT = Duration.ofSeconds(20);

    /** Blobs that a manager copies at once for pushes. */
    static final int MAX_FETCHES = 4;

    static final int MAX_WAITING_FETCHES = 4 * MAX_BLOBS;

    /**
     * How long the receiver of a blob may accept no data. This is long because an engine pauses while it writes to a
     * slow disk.
     */
    static final Duration READER_STALL_TIMEOUT = Duration.ofMinutes(2);

    static final Duration PEER_TIMEOUT = Duration.ofSeconds(30);

    /** How long a blob inventory request waits for the copies that it has started. */
    static final Duration FETCH_WAIT = Duration.ofSeconds(1);

    static final Duration INVENTORY_TIMEOUT = Duration.ofSeconds(10);

    /** How long an untagged image is kept before its first deploy. */
    static final Duration UNTAGGED_RETENTION = Duration.ofHours(1);

    static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(2);

    /**
     * How often the blobs on disk are compared with the images in the cluster state while those images do not change.
     */
    static final Duration DISK_CHECK_INTERVAL = Duration.ofSeconds(30);
}
