package io.stackctl.problem;

import java.util.Arrays;
import java.util.Locale;

/** The kinds of problems. docs/reference/notifications.md has a row for each. */
public enum ProblemKind {
    NODE_DOWN(Category.NODE, 8),
    NODE_CONDITION(Category.NODE, 8),
    NODE_OUT_OF_SYNC(Category.NODE, 9),
    FIREWALL_BYPASSED(Category.NODE, 14),
    NETWORK_UNENCRYPTED(Category.WORKLOAD, 14),
    QUARANTINED(Category.WORKLOAD, 9),
    DEPLOY_FAILED(Category.WORKLOAD, 8),
    CRASH_LOOP(Category.WORKLOAD, 8),
    JOB_FAILED(Category.WORKLOAD, 8),
    JOB_OVERDUE(Category.WORKLOAD, 12),
    SERVICE_DOWN(Category.WORKLOAD, 9),
    SERVICE_DEGRADED(Category.WORKLOAD, 9),
    VOLUME_WAIT(Category.WORKLOAD, 9),
    VOLUME_CONFLICT(Category.VOLUME, 9),
    RESTORE_STALLED(Category.VOLUME, 9),
    STANDBY(Category.VOLUME, 9),
    VOLUME_FAILOVER(Category.VOLUME, 9),
    BACKUP(Category.BACKUP, 8),
    BACKUP_UNCOVERED(Category.BACKUP, 9),
    CERTIFICATE_EXPIRY(Category.CLUSTER, 12),
    INTERNAL_ERROR(Category.CLUSTER, 9),
    /** Stands for a kind that a newer manager has reported to this client. */
    OTHER(Category.CLUSTER, 9);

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
