package io.stackctl.node.volume.mirror;

import java.time.Duration;

/** The limits of the mirrors that a node keeps. */
final class MirrorLimits {
    static final Duration MEASURE_TIMEOUT = Duration.ofMinutes(10);

    /** How often the mirrors that are kept between backups are checked against the free space and their volumes. */
    static final Duration CACHE_CHECK_INTERVAL = Duration.ofSeconds(1);

    /** Long enough for a weekly schedule. */
    static final Duration MAX_MIRROR_IDLE_TIME = Duration.ofDays(8);

    /** Mirrors are kept while this share of the disk is free, but at least and at most these amounts. */
    static final int HEADROOM_PERCENT = 20;

    static final long MIN_HEADROOM_BYTES = 4L << 30;
    static final long MAX_HEADROOM_BYTES = 50L << 30;

    /** For this long after a sync, a mirror needs only the minimum headroom, because the next sync is expected soon. */
    static final Duration SYNC_PRIORITY_TIME = Duration.ofHours(1);

    private MirrorLimits() {}
}
