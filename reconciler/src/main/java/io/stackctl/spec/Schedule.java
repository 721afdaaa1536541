package io.stackctl.spec;

/**
 * When a service runs its command by the clock.
 *
 * @param cron see {@link CronExpression}
 * @param zone in which they count, such as {@code Europe/Berlin}
 * @param keep how many runs that ended are kept, with their output
 */
public record Schedule(String cron, String zone, Overlap overlap, int keep) {
    public static final String DEFAULT_ZONE = "UTC";
    public static final int DEFAULT_KEEP = 3;
    public static final int KEEP_MOST = 100;

    /** What happens when a run is due and the last one still goes on. */
    public enum Overlap {
        /** It is left out. */
        SKIP,
        /** The last one is stopped, and then it begins. */
        REPLACE,
        /** Both run. */
        ALLOW
    }

    public Schedule {
        if (cron.isBlank() || zone.isBlank()) {
            throw new IllegalArgumentException("a schedule has a cron expression and a time zone");
        }
        if (keep < 1 || keep > KEEP_MOST) {
            throw new IllegalArgumentException("a schedule keeps 1 to " + KEEP_MOST + " runs: " + keep);
        }
    }

    /** The part that says when: another one makes another timetable. */
    public String timetable() {
        return cron + " " + zone;
    }
}
