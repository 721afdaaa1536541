package io.stackctl.problem;

import java.util.Arrays;
import java.util.Locale;

/** The kinds of problems. docs/reference/notifications.md has a row for each. */
public enum ProblemKind {
    NODE_DOWN(Category.NODE),
    NODE_CONDITION(Category.NODE),
    NODE_OUT_OF_SYNC(Category.NODE),
    FIREWALL_BYPASSED(Category.NODE, 14),
    NETWORK_UNENCRYPTED(Category.WORKLOAD, 14),
    QUARANTINED(Category.WORKLOAD),
    DEPLOY_FAILED(Category.WORKLOAD),
    CRASH_LOOP(Category.WORKLOAD),
    JOB_FAILED(Category.WORKLOAD),
    JOB_OVERDUE(Category.WORKLOAD),
    SERVICE_DOWN(Category.WORKLOAD),
    SERVICE_DEGRADED(Category.WORKLOAD),
    UNHEALTHY(Category.WORKLOAD, 15),
    VOLUME_WAIT(Category.WORKLOAD),
    DATA_LEFT_BEHIND(Category.WORKLOAD, 15),
    VOLUME_CONFLICT(Category.VOLUME),
    RESTORE_STALLED(Category.VOLUME),
    STANDBY(Category.VOLUME),
    VOLUME_FAILOVER(Category.VOLUME),
    BACKUP(Category.BACKUP),
    BACKUP_UNCOVERED(Category.BACKUP),
    CERTIFICATE_EXPIRY(Category.CLUSTER),
    INTERNAL_ERROR(Category.CLUSTER),
    /** Stands for a kind that a newer manager has reported to this client. */
    OTHER(Category.CLUSTER);

    /** What the subject of a problem is. */
    public enum Category {
        NODE,
        /** A stack, a service or a network. */
        WORKLOAD,
        VOLUME,
        BACKUP,
        CLUSTER
    }

    private final Category category;
    private final int firstFormat;

    ProblemKind(Category category) {
        this(category, 0);
    }

    /** For a kind that some supported managers do not detect. */
    ProblemKind(Category category, int firstFormat) {
        this.category = category;
        this.firstFormat = firstFormat;
    }

    public static ProblemKind ofLabel(String label) {
        return Arrays.stream(values())
                .filter(kind -> kind.label().equals(label))
                .findFirst()
                .orElse(OTHER);
    }

    public Category category() {
        return category;
    }

    /** The name that users see, such as {@code node-down}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether every manager of a cluster at this log format detects the kind. */
    boolean isKnownAt(int format) {
        return firstFormat <= format;
    }

    String key(String id) {
        return label() + "/" + id;
    }
}
