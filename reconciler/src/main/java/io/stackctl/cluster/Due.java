package io.stackctl.cluster;

import java.time.Instant;
import java.util.Optional;

/**
 * The start time of a service's next scheduled run. {@code at} and {@code lastRun} are wall-clock times.
 *
 * @param cronWithZone the {@link io.stackctl.spec.Schedule#cronWithZone()} from which the time was computed; the time
 *     is invalid under any other schedule
 * @param lastRun when the last run started or was skipped; {@link #NEVER} before the first run, and empty if an older
 *     log format did not record it
 */
public record Due(Instant at, String cronWithZone, Optional<Instant> lastRun) {
    public static final Instant NEVER = Instant.MIN;
}
