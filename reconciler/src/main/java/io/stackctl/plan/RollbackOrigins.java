package io.stackctl.plan;

import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.release.Release;
import java.util.Optional;

/** Records what was wrong with the task that failed a release, because the rollback may remove it or clear its error. */
final class RollbackOrigins {
    private RollbackOrigins() {}

    static RevisionOrigin automatic(Release release, Optional<String> failedTask) {
        return new RevisionOrigin.AutomaticRollback(
                failedTask, failedTask.flatMap(id -> find(release, id)).flatMap(RollbackOrigins::failure));
    }

    private static Optional<Task> find(Release release, String id) {
        return release.owned()
                .flatMap(service -> release.cluster().tasks().of(service.id()).values())
                .filter(task -> task.id().value().equals(id))
                .findFirst();
    }

    /** The output of a health check or lifecycle hook is left out, because it may contain secrets. */
    private static Optional<String> failure(Task task) {
        return task.status()
                .typedError()
                .map(error -> error instanceof TaskError.Unhealthy ? "unhealthy" : error.summary())
                .map(TaskError::redactProbeOutput)
                .or(() -> task.status().health().failedCheck().map(_ -> "its health check did not pass"))
                .or(() -> task.status().exitCode().map(code -> "exit " + code))
                .or(() -> task.waiting().filter(_ -> task.attempts().early() == 0));
    }
}
