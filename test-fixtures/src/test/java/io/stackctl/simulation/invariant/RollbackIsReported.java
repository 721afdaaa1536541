package io.stackctl.simulation.invariant;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Stack;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.report.Expectation;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.view.StackPhase;
import java.util.List;

/** A client that waits for a failed deploy sees its automatic rollback as such, not as success or as another deploy. */
final class RollbackIsReported implements Invariant {
    @Override
    public void afterCommit(World world) {
        for (var stack : world.state.stacks()) {
            if (!stack.removing() && StackPhase.rollbackReason(stack).isPresent()) {
                check(world, stack);
            }
        }
    }

    private static void check(World world, Stack stack) {
        var status = world.seen(StatusReader.read(StatusWriter.stack(world.state, stack.name())));
        var failed = stack.revisions().get(stack.revisions().size() - 2).number();
        var verdict = Verdict.of(status, new Expectation(new Revision(0), failed, true, List.of()));
        Violation.unless(
                !(verdict instanceof Verdict.Superseded || verdict instanceof Verdict.Converged),
                "revision %s failed, but a waiting client sees %s: %s",
                failed,
                verdict,
                status.services().stream()
                        .map(service -> service.service().progress())
                        .toList());
    }
}
