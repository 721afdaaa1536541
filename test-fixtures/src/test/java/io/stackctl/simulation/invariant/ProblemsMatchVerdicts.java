package io.stackctl.simulation.invariant;

import io.stackctl.problem.Problem;
import io.stackctl.problem.Problems;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.Operator;
import io.stackctl.simulation.operator.OperatorScript;
import io.stackctl.view.StackPhase;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Webhooks are notified of each deploy that the CLI reports as failed, and of no stack whose release has settled. */
public final class ProblemsMatchVerdicts implements Invariant {
    private final Operator operator;
    private final Map<String, Optional<Verdict>> checked = new TreeMap<>();

    public ProblemsMatchVerdicts(Operator operator) {
        this.operator = operator;
    }

    @Override
    public void afterStep(World world) {
        for (var stack : OperatorScript.STACKS) {
            var verdict = operator.verdict(stack);
            if (!verdict.equals(checked.put(stack, verdict)) && verdict.isPresent()) {
                check(world, stack, verdict.get());
            }
        }
    }

    private static void check(World world, String stack, Verdict verdict) {
        var problems = Problems.of(world.state, world.now).active().stream()
                .filter(problem -> problem.stack().equals(stack))
                .toList();
        Violation.unless(
                problems.stream().noneMatch(problem -> problem.message().contains(Handlers.FAILED_QA)),
                "an operator's message is reported as a problem: %s",
                problems);
        // Stopping a service fails the wait of a client, but an operator has asked for it.
        if ((verdict instanceof Verdict.Failed(var faults)
                        && !StoredReasons.of(faults).contains("because the service was stopped"))
                || verdict instanceof Verdict.RolledBack) {
            Violation.unless(!problems.isEmpty(), "no problem is found for %s", verdict);
        }
        var settled = StackPhase.find(world.state, stack, false)
                .filter(found ->
                        verdict instanceof Verdict.Converged && StackPhase.of(world.state, found) == StackPhase.SETTLED)
                .filter(found -> found.current().orElseThrow().restores().isEmpty());
        Violation.unless(
                settled.isEmpty() || problems.stream().map(Problem::subject).noneMatch(stack::equals),
                "a converged stack has %s",
                problems);
    }
}
