package io.stackctl.report;

import java.util.List;
import java.util.Optional;

/** Finds the cause of a failed release. */
record FailureCauses(ReleaseFacts facts) {
    Optional<FailureCause> first(Verdict outcome) {
        return switch (outcome) {
            case Verdict.RolledBack(var reason, var tasks) -> Optional.of(cause(reason, tasks));
            case Verdict.Failed(var reason, var tasks) -> Optional.of(cause(reason, tasks));
            case Verdict.Degraded(var reason, var tasks) -> Optional.of(cause(reason, tasks));
            case Verdict.InProgress _, Verdict.Converged _, Verdict.Canary _, Verdict.Superseded _, Verdict.Removed _ ->
                Optional.empty();
        };
    }

    private FailureCause cause(String reason, List<String> ids) {
        return facts.status().services().stream()
                .flatMap(service -> service.tasks().stream()
                        .filter(task -> ids.contains(task.id().value()))
                        .map(task -> TaskFailureSummary.of(task, service, facts)))
                .findFirst()
                .orElseGet(() -> FailureCause.withoutTask(Optional.empty(), reason));
    }
}
