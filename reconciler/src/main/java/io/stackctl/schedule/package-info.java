/**
 * The scheduler. It takes groups of identical tasks and the current node loads, and returns placements or the reasons
 * that there are none. Start at {@link io.stackctl.schedule.Scheduler}.
 */
@NullMarked
package io.stackctl.schedule;

import org.jspecify.annotations.NullMarked;
