package io.stackctl.simulation.invariant;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cli.progress.StackView;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.report.Expectation;
import io.stackctl.report.StackStatus;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import java.util.List;
import java.util.Optional;

/**
 * Long after the faults stop, the CLI keeps waiting for a stack or service only if a task is visibly pending or
 * restarting.
 */
public final class WaitsEnd implements Invariant {
    @Override
    public void atTheEnd(World world) {
        for (var stack : world.state.stacks()) {
            if (!stack.removing()) {
                check(world, StatusReader.read(StatusWriter.stack(world.state, stack.name())));
            }
        }
        for (var service : world.state.services()) {
            if (!service.removing()) {
                check(world, StatusReader.read(StatusWriter.service(world.state, service)));
            }
        }
    }

    private static void check(World world, StackStatus reported) {
        var status = world.seen(reported);
        var expected = new Expectation(status.revision(), status.stackRevision(), true, List.of());
        if (Verdict.of(status, expected) instanceof Verdict.InProgress) {
            boolean forSomething = status.services().stream()
                    .flatMap(service -> service.tasks().stream())
                    .anyMatch(task -> comesUp(task) && !task.awaitsNextRun(status.at()));
            Violation.unless(
                    forSomething || heldByHand(status),
                    "the wait for %s continues with nothing to wait for: %s",
                    status.name(),
                    StackView.of(status, expected).lines(Optional.empty()));
        }
    }

    /** Returns whether an update is waiting for the user to resume or promote it. */
    private static boolean heldByHand(StackStatus status) {
        return status.services().stream()
                .anyMatch(service ->
                        service.service().progress() instanceof Progress.Paused paused && paused.userRequested());
    }

    private static boolean comesUp(Task task) {
        return task.occupiesSlot() && task.alive() && !(task.serving() instanceof Serving.InRotation);
    }
}
