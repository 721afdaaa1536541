package io.stackctl.report;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Chooses the commands that a report suggests. */
final class NextSteps {
    private static final int LOG_LINES = 20;

    private NextSteps() {}

    static List<NextStep> of(ReleaseFacts facts, Verdict outcome, Optional<FailureCause> cause) {
        if (cause.isEmpty()) {
            return List.of();
        }
        var steps = new ArrayList<NextStep>();
        steps.add(inspection(facts, cause.get()));
        if (outcome instanceof Verdict.Failed || outcome instanceof Verdict.Degraded) {
            steps.addAll(undoing(facts));
            steps.addAll(RecoveryHints.ofEndedTasks(facts.status()));
        }
        return List.copyOf(steps);
    }

    static List<NextStep> afterTimeout(ReleaseFacts facts, Optional<FailureCause> cause) {
        var steps = new ArrayList<NextStep>();
        cause.ifPresent(failure -> steps.add(inspection(facts, failure)));
        steps.add(new NextStep(
                "Follow it with", facts.scope().followCommand(facts.status().name())));
        undoing(facts).forEach(step -> steps.add(cause.isPresent() ? step : step.insteadOfWaiting()));
        return steps;
    }

    /** A service's log would mix in the tasks of earlier releases. A service that was removed has no tasks to list. */
    private static NextStep inspection(ReleaseFacts facts, FailureCause cause) {
        Optional<String> service = cause.service().filter(name -> exists(facts.status(), name));
        if (service.isEmpty()) {
            String name = facts.status().name();
            return NextStep.inspect(
                    facts.scope() == ReleaseFacts.Scope.STACK ? "stackctl ps " + name : "stackctl service ps " + name);
        }
        return NextStep.inspect(cause.task()
                .filter(task -> hasLog(task, facts.status()))
                .map(task ->
                        "stackctl logs --tail " + LOG_LINES + " " + task.id().value())
                .orElse("stackctl service ps --no-trunc " + service.get()));
    }

    private static boolean exists(StackStatus status, String name) {
        return status.services().stream()
                .anyMatch(service ->
                        service.name().equals(name) && !service.service().removing());
    }

    /** A task that a waiting command has seen may have been removed since, together with its log. */
    private static boolean hasLog(Task task, StackStatus status) {
        return task.status().container().isPresent()
                && TaskFailureCause.hasStarted(task)
                && status.services().stream()
                        .flatMap(service -> service.tasks().stream())
                        .anyMatch(listed -> listed.id().equals(task.id()) && listed.desired() != Desired.REMOVE);
    }

    private static List<NextStep> undoing(ReleaseFacts facts) {
        return switch (facts.scope()) {
            case STACK ->
                facts.history()
                        .map(stack ->
                                RecoveryHints.ofRollouts(stack, facts.status().services()))
                        .orElse(List.of());
            case SERVICE_UPDATE ->
                facts.status().hasServiceRollingBack()
                        ? List.of()
                        : List.of(RecoveryHints.serviceRollback(facts.status().name()));
            case SERVICE -> List.of();
        };
    }
}
