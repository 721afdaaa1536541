package io.stackctl.cluster.reason;

import java.util.Optional;

/**
 * What a task's health check, which may be that of its image, has shown.
 *
 * @param failedCheck a line of output from a failed check, if the task has never been healthy; no decision depends on it
 * @param passed whether the task has ever passed a check
 */
public record HealthResults(Optional<String> failedCheck, boolean passed) {
    public static final HealthResults NONE = new HealthResults(Optional.empty(), false);
    public static final HealthResults PASSED = new HealthResults(Optional.empty(), true);

    /** Returns a shared instance if there is no output, as for most stored tasks. */
    public static HealthResults of(Optional<String> failedCheck, boolean passed) {
        if (failedCheck.isPresent()) {
            return new HealthResults(failedCheck, passed);
        }
        return passed ? PASSED : NONE;
    }

    public HealthResults withFailedCheck(Optional<String> output) {
        return of(output, passed);
    }
}
