package io.stackctl.report;

import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.TaskError;

/** Words a rollout's cause when no task explains it. The stored sentences cannot change, because earlier versions parse them. */
final class StoredCauses {
    static final String UNKNOWN = "the cause is not known";

    private StoredCauses() {}

    static String text(RolloutCause cause) {
        if (cause instanceof RolloutCause.RollbackRefused refused) {
            return text(refused.failure()) + refused.refusalText();
        }
        if (cause.failedTask().isPresent()) {
            return "a new task failed; " + UNKNOWN + ", because the task has been removed";
        }
        if (!(cause instanceof RolloutCause.TasksNotStarted(int count, var error))) {
            return cause.text();
        }
        String failed = count + (count == 1 ? " task failed" : " tasks failed");
        if (error.isEmpty()) {
            return failed + "; " + UNKNOWN;
        }
        // A task that has an exit code did start.
        TaskError found = error.get();
        return found instanceof TaskError.Exited || found instanceof TaskError.StoppedUnhealthy
                ? failed + ": " + found.summary()
                : cause.text();
    }
}
