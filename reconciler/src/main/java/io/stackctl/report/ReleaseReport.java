package io.stackctl.report;

import io.stackctl.cluster.Stack;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How a release went.
 *
 * @param cause the first cause of a failure; empty if nothing has failed
 * @param rollbackFailure why the automatic rollback failed as well
 * @param serving the services that should serve, with those that are down first
 * @param waits what an unfinished release waits for
 * @param next the commands to run next, the safest first
 */
public record ReleaseReport(
        Verdict outcome,
        Optional<FailureCause> cause,
        Optional<FailureCause> rollbackFailure,
        List<ServingReplicas> serving,
        List<String> waits,
        List<NextStep> next) {
    public ReleaseReport {
        serving = List.copyOf(serving);
        waits = List.copyOf(waits);
        next = List.copyOf(next);
    }

    public static ReleaseReport of(ReleaseFacts facts) {
        Verdict outcome = Verdict.of(facts.status(), facts.expected());
        var causes = new FailureCauses(facts);
        Optional<FailureCause> cause = causes.first(outcome);
        return new ReleaseReport(
                outcome, cause, Optional.empty(), serving(facts), waits(facts), NextSteps.of(facts, outcome, cause));
    }

    private static List<ServingReplicas> serving(ReleaseFacts facts) {
        return facts.status().services().stream()
                .flatMap(service -> ServingReplicas.of(service, facts).stream())
                .sorted(Comparator.comparing((ServingReplicas replicas) -> !replicas.isDown())
                        .thenComparing(ServingReplicas::isComplete))
                .toList();
    }

    private static List<String> waits(ReleaseFacts facts) {
        return new RolloutWaits(facts.status(), facts.history().flatMap(Stack::current)).lines();
    }
}
