package io.stackctl.report;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Stack;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a release went.
 *
 * @param cause the first cause of a failure; empty if the release has not failed
 * @param otherCauses the failures of further services
 * @param rollbackFailure why the automatic rollback failed or was refused
 * @param serving the services that should serve, with those that are down first
 * @param waits what an unfinished release waits for
 * @param notes what a failure has left behind, such as data in a volume
 * @param next the commands to run next, the safest first
 */
public record ReleaseReport(
        Verdict outcome,
        Optional<FailureCause> cause,
        List<FailureCause> otherCauses,
        Optional<FailureCause> rollbackFailure,
        List<ServingReplicas> serving,
        List<String> waits,
        List<String> notes,
        List<NextStep> next) {
    public ReleaseReport {
        otherCauses = List.copyOf(otherCauses);
        serving = List.copyOf(serving);
        waits = List.copyOf(waits);
        notes = List.copyOf(notes);
        next = List.copyOf(next);
    }

    public static ReleaseReport of(ReleaseFacts facts) {
        return of(facts, /* timedOut= */ false);
    }

    /** For a command that gives up waiting. A failing task then counts as a cause, although the release may still succeed. */
    public static ReleaseReport afterTimeout(ReleaseFacts facts) {
        return of(facts, /* timedOut= */ true);
    }

    /** For a view that has more to say than the release itself. Nothing is said twice. */
    public ReleaseReport with(List<String> moreNotes, List<NextStep> steps) {
        List<String> allNotes = Stream.concat(notes.stream(), moreNotes.stream().filter(note -> !waits.contains(note)))
                .toList();
        return new ReleaseReport(outcome, cause, otherCauses, rollbackFailure, serving, waits, allNotes, steps);
    }

    /** Lets a client complete each of the next commands, for example with the options that select its cluster. */
    public ReleaseReport withCommands(UnaryOperator<String> completion) {
        return with(
                List.of(),
                next.stream()
                        .map(step -> new NextStep(step.purpose(), completion.apply(step.command())))
                        .toList());
    }

    private static ReleaseReport of(ReleaseFacts facts, boolean timedOut) {
        Verdict outcome = Verdict.of(facts.status(), facts.expected(), facts.history());
        var causes = new FailureCauses(facts, outcome);
        List<FailureCause> found = causes.ofRelease();
        Optional<FailureCause> cause =
                found.stream().findFirst().or(() -> timedOut ? causes.ofUnfinishedRelease() : Optional.empty());
        Optional<FailureCause> rollbackFailure = causes.ofRollback();
        return new ReleaseReport(
                outcome,
                cause,
                found.stream().skip(1).toList(),
                rollbackFailure,
                serving(facts, cause.flatMap(FailureCause::service)),
                outcome instanceof Verdict.InProgress ? waits(facts) : List.of(),
                cause.map(first -> ReleaseNotes.of(facts, first)).orElse(List.of()),
                timedOut ? NextSteps.afterTimeout(facts, cause) : NextSteps.of(facts, outcome, cause));
    }

    private static List<ServingReplicas> serving(ReleaseFacts facts, Optional<String> failedService) {
        Set<NodeId> downNodes = facts.status().nodes().stream()
                .filter(node -> node.status().state() == Node.State.DOWN)
                .map(Node::id)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> changed = facts.status().services().stream()
                .filter(facts::changes)
                .map(ServiceState::name)
                .collect(Collectors.toCollection(TreeSet::new));
        return facts.status().services().stream()
                .flatMap(service -> ServingReplicas.of(service, facts, downNodes).stream())
                .sorted(Comparator.comparing((ServingReplicas replicas) -> !replicas.isDown())
                        .thenComparing(ServingReplicas::isComplete)
                        .thenComparing(ServingReplicas::isUpToDate)
                        .thenComparing(replicas -> !failedService.equals(Optional.of(replicas.service())))
                        .thenComparing(replicas -> !changed.contains(replicas.service())))
                .toList();
    }

    private static List<String> waits(ReleaseFacts facts) {
        StackStatus status = facts.status();
        List<String> rollouts = new RolloutWaits(status, facts.history().flatMap(Stack::current)).lines();
        var waits = new ArrayList<>(rollouts);
        for (ServiceState service : status.services()) {
            boolean explained = !rollouts.isEmpty() && service.service().progress() instanceof Progress.Rolling;
            if (!explained && !service.verdict(status.nodes(), status.at()).isUpOrIdle()) {
                ServiceHealth health = ServiceHealth.of(service, status.nodes(), status.at());
                waits.add(service.name() + ": " + health.state().text()
                        + (health.reason().isEmpty() ? "" : ": " + health.reason()));
            }
        }
        waits.addAll(HeldUpdates.notes(status.services()));
        return waits;
    }
}
