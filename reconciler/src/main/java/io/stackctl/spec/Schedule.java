package io.stackctl.spec;

/**
 * The cron schedule on which a service runs.
 *
 * @param cron see {@link CronExpression}
 * @param zone the time zone in which the expression is evaluated, such as {@code Europe/Berlin}
 * @param keep the number of finished runs to retain, with their logs
 */
public record Schedule(String cron, String zone, Overlap overlap, int keep) {
    public static final String DEFAULT_ZONE = "UTC";
    public static final int DEFAULT_KEEP = 3;
    public static final int KEEP_MOST = 100;

    /** What happens when a run is due while the previous run is still active. */
    public enum Overlap {
        /** The new run is skipped. */
        SKIP,
        /** The previous run is stopped, then the new run starts. */
        REPLACE,
        /** Both runs proceed concurrently. */
        ALLOW
    }

    public Schedule {
        if (cron.isBlank() || zone.isBlank()) {
            throw new IllegalArgumentException("a schedule must have a cron expression and a time zone");
        }
        if (keep < 1 || keep > KEEP_MOST) {
            throw new IllegalArgumentException("a schedule must keep between 1 and " + KEEP_MOST + " runs: " + keep);
        }
    }

    /** The cron expression and the time zone, which together determine the run times. */
    public String cronWithZone() {
        return cron + " " + zone;
    }
}
