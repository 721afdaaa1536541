package io.stackctl.node.store.blob;

import java.time.Duration;

/** Limits of the blob store. */
final class BlobLimits {
    private BlobLimits() {}

    static final long MAX_BLOB_BYTES = 32L << 30;

    /** The space that uploads leave free, because the Raft log is on the same disk. */
    static final long RESERVE_BYTES = 1L << 30;

    /** A blob is fsynced after this many bytes, because one fsync of gigabytes would delay those of the Raft log. */
    static final long SYNC_BYTES = 32L << 20;

    static final int MAX_WRITERS = 64;

    /** The maximum number of uploaded blobs that do not yet belong to an image in the cluster state. */
    static final int MAX_UNRECORDED = 20_000;

    /** How long a writer may be idle before another may take over its blob. */
    static final Duration WRITER_IDLE_TIMEOUT = Duration.ofSeconds(10);

    /**
     * How long a blob is kept after a push has referenced it. Covers the time until the image is recorded in the
     * cluster state.
     */
    static final Duration HOLD_DURATION = Duration.ofMinutes(1);

    /** How long an interrupted push can be resumed. */
    static final Duration ABANDONED_RETENTION = Duration.ofHours(24);
}
