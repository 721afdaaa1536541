package io.stackctl.report;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RollbackMessage;
import io.stackctl.cluster.reason.RolloutCause;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Explains the failure that one service or one revision records, in the words of a {@link ReleaseReport}. */
public record RecordedFailures(ReleaseFacts facts) {
    /** In these states, the reason is why the rollout stopped. */
    private static final List<ServiceHealth.State> ROLLOUT_FAILURES = List.of(
            ServiceHealth.State.FAILED_TO_START,
            ServiceHealth.State.UPDATE_FAILED,
            ServiceHealth.State.ROLLBACK_FAILED,
            ServiceHealth.State.ROLLING_BACK,
            ServiceHealth.State.ROLLED_BACK);

    public static boolean explains(ServiceHealth health) {
        return ROLLOUT_FAILURES.contains(health.state()) && health.level() != ServiceHealth.Level.BUSY;
    }

    /** The reason to show beside the service's state. Scripts read {@link ServiceHealth#reason} instead. */
    public String reason(ServiceState service, ServiceHealth health) {
        return explains(health)
                ? ofService(service).map(FailureCause::summary).orElse(health.reason())
                : health.reason();
    }

    /** Why the service's rollout is paused, is rolling back or was rolled back. */
    public Optional<FailureCause> ofService(ServiceState service) {
        Progress progress = service.service().progress();
        Optional<RolloutCause> cause = switch (progress) {
            case Progress.Paused paused -> Optional.of(paused.cause());
            case Progress.Rolling rolling -> rolling.cause();
            case Progress.RolledBack rolledBack -> Optional.of(rolledBack.cause());
            case Progress.Settled _ -> Optional.empty();
        };
        // A rollback has replaced the spec that failed.
        boolean paused = progress instanceof Progress.Paused;
        return cause.map(found -> explain(
                service, found, task -> task.spec().equals(service.service().spec()) == paused));
    }

    /** Why the revision failed; empty if it did not, or if a later deploy replaced it without a rollback. */
    public Optional<FailureCause> ofRevision(Stack stack, StackRevision revision) {
        if (stack.current().equals(Optional.of(revision))) {
            return hasStopped(revision) ? ofCurrent(revision) : Optional.empty();
        }
        return stack.revisions().stream()
                .filter(next -> next.number() == revision.number() + 1)
                .findFirst()
                .flatMap(next -> undoneBy(stack, next));
    }

    private static boolean hasStopped(StackRevision revision) {
        return revision.result() == StackRevision.Result.PAUSED || revision.result() == StackRevision.Result.FAILED;
    }

    private Optional<FailureCause> ofCurrent(StackRevision revision) {
        ReleaseReport report = ReleaseReport.of(facts);
        return revision.origin() instanceof RevisionOrigin.AutomaticRollback
                ? report.rollbackFailure()
                : report.cause();
    }

    /** The failure that an automatic rollback undid; empty for any other revision. */
    public Optional<FailureCause> undoneBy(Stack stack, StackRevision rollback) {
        if (!(rollback.origin() instanceof RevisionOrigin.AutomaticRollback)) {
            return Optional.empty();
        }
        var message = RollbackMessage.decode(rollback.message());
        Optional<ServiceState> service = message.service().flatMap(this::serviceNamed);
        return message.cause()
                .map(cause -> service.map(
                                found -> explain(found, cause, task -> belongsToUndone(task, stack, rollback)))
                        .orElseGet(() -> withoutTask(Optional.empty(), message.service(), cause)));
    }

    private Optional<ServiceState> serviceNamed(String name) {
        return facts.status().services().stream()
                .filter(service ->
                        service.shortName().equals(name) || service.name().equals(name))
                .findFirst();
    }

    private static boolean belongsToUndone(Task task, Stack stack, StackRevision rollback) {
        return !rollback.services().containsValue(task.spec())
                && stack.revisions().stream()
                        .anyMatch(revision -> revision.number() == rollback.number() - 1
                                && revision.services().containsValue(task.spec()));
    }

    /** Restarts can push the blamed task out of the history. Another failed task of its version then stands in. */
    private FailureCause explain(ServiceState service, RolloutCause cause, Predicate<Task> hasFailedVersion) {
        boolean blamesTask = cause.failedTask().isPresent() || cause instanceof RolloutCause.TasksNotStarted;
        Optional<Task> blamed = service.tasks().stream()
                .filter(task -> cause.failedTask().equals(Optional.of(task.id().value())))
                .findFirst()
                .or(() -> service.tasks().stream()
                        .filter(task -> blamesTask && task.phase().failure() && hasFailedVersion.test(task))
                        .max(Comparator.comparing(Task::creationOrder)));
        if (blamed.isEmpty()) {
            return withoutTask(Optional.of(service.name()), Optional.of(service.shortName()), cause);
        }
        FailureCause found = TaskFailureSummary.of(blamed.get(), service, facts);
        return new FailureCause(found.service(), found.summary() + refusals(cause), found.task(), found.checkOutput());
    }

    private static FailureCause withoutTask(Optional<String> service, Optional<String> shownName, RolloutCause cause) {
        String name = shownName.orElse("a service");
        String summary = switch (cause) {
            case RolloutCause.ReleaseFailed failed -> "another service failed in revision " + failed.failedRevision();
            case RolloutCause.ReleaseCanceled _ -> "the release was canceled";
            default ->
                cause.failedTask().isPresent()
                        ? "a task of " + name + " failed, and is no longer in the task history" + refusals(cause)
                        : shownName.map(shown -> shown + ": ").orElse("") + cause.text();
        };
        return FailureCause.withoutTask(service, summary);
    }

    private static String refusals(RolloutCause cause) {
        return cause instanceof RolloutCause.RollbackRefused refused
                ? TaskDescriptions.oneLine(refused.refusalText())
                : "";
    }
}
