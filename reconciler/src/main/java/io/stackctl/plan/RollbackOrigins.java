package io.stackctl.plan;

import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.release.Release;
import java.util.Optional;

/** Records what was wrong with the task that failed a release, because the rollback may remove it or clear its error. */
final class RollbackOrigins {
    private RollbackOrigins() {}

    static RevisionOrigin automatic(Release release, Optional<String> service, Optional<RolloutCause> cause) {
        Optional<String> failedTask = cause.flatMap(RolloutCause::failedTask);
        return new RevisionOrigin.AutomaticRollback(
                failedTask,
                failedTask.flatMap(id -> find(release, id)).flatMap(RollbackOrigins::failure),
                service,
                cause.map(RollbackOrigins::redact),
                "");
    }

    /** The result's text is that of {@link TaskError#redactProbeOutput}. It keeps its type where that is possible. */
    static RolloutCause redact(RolloutCause cause) {
        String text = TaskError.redactProbeOutput(cause.text());
        if (text.equals(cause.text())) {
            return cause;
        }
        RolloutCause typed = switch (cause) {
            case RolloutCause.RollbackRefused refused -> redact(refused.failure());
            case RolloutCause.DependencyFailed(var description) ->
                new RolloutCause.DependencyFailed(TaskError.redactProbeOutput(description));
            case RolloutCause.TasksNotStarted(int count, var error) ->
                new RolloutCause.TasksNotStarted(count, error.map(RollbackOrigins::withoutOutput));
            default -> cause;
        };
        return typed.text().equals(text) ? typed : new RolloutCause.Unrecognized(text, false);
    }

    private static TaskError withoutOutput(TaskError error) {
        return switch (error) {
            case TaskError.Unhealthy _ -> new TaskError.Unhealthy("");
            case TaskError.StoppedUnhealthy stopped -> new TaskError.Exited(stopped.exitCode(), "unhealthy");
            default -> error.withDetail(TaskError.redactProbeOutput(error.detail()));
        };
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
