package io.stackctl.node.agent.task;

import io.stackctl.node.limits.AgentLimits;
import io.stackctl.report.HealthCheckOutput;
import java.time.Duration;
import java.util.Optional;

/**
 * Reports the output of a starting task's failed health checks. The first is reported at once, and later ones rarely,
 * because an output may differ every time. Not thread-safe.
 */
final class FailedCheckReports {
    private final TaskStatusTracker tracker;
    private int reports;
    private Duration nextReport = Duration.ZERO;

    FailedCheckReports(TaskStatusTracker tracker) {
        this.tracker = tracker;
    }

    /** Returns when to look again. {@code now} is the node's uptime. */
    Optional<Duration> observe(Optional<String> failedProbe, Duration now) {
        Optional<String> output = failedProbe.map(HealthCheckOutput::line);
        boolean isNew =
                output.isPresent() && !output.equals(tracker.status().health().failedCheck());
        if (isNew && hasReportsLeft() && now.compareTo(nextReport) >= 0) {
            tracker.setFailedCheck(output);
            reports++;
            nextReport = now.plus(AgentLimits.FAILED_CHECK_REPORT_INTERVAL);
        }
        if (!hasReportsLeft()) {
            return Optional.empty();
        }
        return Optional.of(
                reports == 0 ? AgentLimits.FAILED_CHECK_POLL_INTERVAL : AgentLimits.FAILED_CHECK_REPORT_INTERVAL);
    }

    private boolean hasReportsLeft() {
        return reports < AgentLimits.MAX_FAILED_CHECK_REPORTS;
    }
}
