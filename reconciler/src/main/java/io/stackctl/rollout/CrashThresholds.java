package io.stackctl.rollout;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When restarts are a crash loop for a caller of {@link ServiceVerdict}. Two crashes in a row are one for every caller,
 * until a task outlives the last of them.
 *
 * @param restarts how many consecutive restarts are a loop, whatever their cause
 * @param recovery how long a task must run to end such a loop
 * @param crashesAfter if present, only a crash after this time shows a loop
 */
public record CrashThresholds(int restarts, Duration recovery, Optional<Instant> crashesAfter) {
    /** For a command, which must not wait longer than necessary for a task that has recovered. */
    public static final CrashThresholds COMMAND = after(Instant.MIN);

    public CrashThresholds(int restarts, Duration recovery) {
        this(restarts, recovery, Optional.empty());
    }

    /** For a command that may have removed the cause of earlier crashes. */
    static CrashThresholds after(Instant start) {
        return new CrashThresholds(2, Duration.ZERO, Optional.of(start));
    }
}
