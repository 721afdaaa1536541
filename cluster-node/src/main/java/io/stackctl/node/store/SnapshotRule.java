package io.stackctl.node.store;

/** The number of entries or bytes after which a snapshot is taken, which bounds the size of the log. */
public record SnapshotRule(int entries, long bytes) {
    public static final SnapshotRule DEFAULT =
            new SnapshotRule(StoreLimits.SNAPSHOT_AFTER_ENTRIES, StoreLimits.SNAPSHOT_AFTER_BYTES);

    public SnapshotRule {
        if (entries < 1 || bytes < 1) {
            throw new IllegalArgumentException("snapshot thresholds must be positive");
        }
    }

    boolean isDue(long entriesSince, long bytesSince) {
        return entriesSince >= entries || bytesSince >= bytes;
    }
}
