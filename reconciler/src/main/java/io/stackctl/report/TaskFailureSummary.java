package io.stackctl.report;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.rollout.Evictions;
import java.util.List;
import java.util.Optional;

/** Says in one sentence what went wrong with a task. */
final class TaskFailureSummary {
    private TaskFailureSummary() {}

    static FailureCause of(Task task, ServiceState service, ReleaseFacts facts) {
        return of(task, service, facts, Optional.empty());
    }

    /** {@code recorded} is what was wrong with the task before a rollback stopped it, which clears its error. */
    static FailureCause of(Task task, ServiceState service, ReleaseFacts facts, Optional<String> recorded) {
        String image = TaskVersion.of(task.spec(), service, facts)
                .image()
                .map(name -> " (" + name + ")")
                .orElse("");
        String place = task.node()
                .map(id -> " on " + TaskDescriptions.hostname(id, facts.status().nodes()))
                .orElse("");
        String summary = name(task, service) + image + " " + event(task, service, place, facts.status(), recorded);
        return new FailureCause(
                Optional.of(service.name()), TaskDescriptions.oneLine(summary), Optional.of(task), checkOutput(task));
    }

    private static String name(Task task, ServiceState service) {
        return task.slot() instanceof Slot.Replica(int number)
                        && !service.service().preDeploy()
                ? service.shortName() + "." + number
                : service.shortName();
    }

    private static String event(
            Task task, ServiceState service, String place, StackStatus status, Optional<String> recorded) {
        if (Evictions.wasEvicted(service.service(), service.spec(), task)) {
            return Evictions.EXPLANATION;
        }
        TaskError error = task.status().typedError().orElse(null);
        if (error instanceof TaskError.Unhealthy || error instanceof TaskError.StoppedUnhealthy) {
            return "failed its health check" + place;
        }
        if (error instanceof TaskError.Exited(int code, String detail)) {
            return "exited with code " + code + place + detail(detail);
        }
        Optional<Integer> exitCode = task.status().exitCode();
        boolean ended = task.phase().failure() || task.phase() == Phase.COMPLETE;
        if (ended && error == null && exitCode.isPresent()) {
            return "exited with code " + exitCode.get() + place;
        }
        if (ended) {
            boolean ran = TaskFailureCause.hasStarted(task) || task.phase() == Phase.ORPHANED;
            return (ran ? "ended" : "could not start") + place + detail(TaskDescriptions.cause(task));
        }
        if (task.status().health().failedCheck().isPresent()) {
            return "has not passed its health check" + place;
        }
        return UnreadyTasks.event(task, service, place, status.nodes(), status.at(), recorded);
    }

    private static String detail(String text) {
        return text.isEmpty() ? "" : ": " + text;
    }

    private static List<String> checkOutput(Task task) {
        return task
                .status()
                .typedError()
                .filter(error -> error instanceof TaskError.Unhealthy || error instanceof TaskError.StoppedUnhealthy)
                .map(TaskError::detail)
                .or(() -> task.status()
                        .health()
                        .failedCheck()
                        .filter(_ -> !task.phase().failure()))
                .stream()
                .flatMap(String::lines)
                .map(TaskDescriptions::oneLine)
                .filter(line -> !line.isEmpty())
                .toList();
    }
}
