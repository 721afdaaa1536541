package io.stackctl.cluster;

import java.time.Instant;

/**
 * The start time of a service's next scheduled run.
 *
 * @param timetable the {@link io.stackctl.spec.Schedule#timetable()} from which the time was computed; the time is
 *     invalid under any other schedule
 */
public record Due(Instant at, String timetable) {}
