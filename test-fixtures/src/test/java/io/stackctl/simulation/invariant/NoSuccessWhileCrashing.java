package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.plan.PlanStep;
import io.stackctl.release.Release;
import io.stackctl.simulation.engine.FaultRates;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.ServiceSpec;
import java.util.List;

/** A release does not succeed with a changed service whose tasks keep crashing after their monitor period. */
public final class NoSuccessWhileCrashing implements Invariant {
    private ClusterState before = ClusterState.EMPTY;

    /** After random failures or late reports, a version that crashes late can appear to have recovered. */
    private boolean hadFaults;

    @Override
    public void committed(World world, List<Change> changes) {
        hadFaults |= !world.weather.equals(FaultRates.FINE);
        for (Change change : changes) {
            hadFaults |= change instanceof Change.PutNode(var node) && world.down(node.id());
            if (!hadFaults && change instanceof Change.PutStack(var stack)) {
                Release.of(world.state, stack)
                        .filter(this::hasJustSettled)
                        .ifPresent(release -> checkSettled(world, release));
            }
        }
        before = world.state;
    }

    private boolean hasJustSettled(Release release) {
        return release.revision().result() == StackRevision.Result.SETTLED
                && before.stacks()
                        .get(release.stack().id())
                        .flatMap(Stack::current)
                        .filter(was -> was.result() == StackRevision.Result.ROLLING)
                        .isPresent();
    }

    private static void checkSettled(World world, Release release) {
        release.services()
                .filter(service -> release.changes(service.id()))
                .filter(service -> !(release.revision().origin().skips(service.name())
                        && service.progress() instanceof Progress.Paused))
                .forEach(service -> Violation.unless(
                        !hasCrashed(world, service, 1), "the release settles while %s crashes", service.name()));
    }

    /** A command with this plan exits with code 0, which may be well after its release has settled. */
    public static void checkExit(World world, List<PlanStep> steps) {
        for (PlanStep step : steps) {
            if (step instanceof PlanStep.Change || step instanceof PlanStep.Create) {
                world.service(step.subject().name())
                        .ifPresent(service -> Violation.unless(
                                !hasCrashed(world, service, 2),
                                "exit code 0, but %s is crash-looping",
                                service.name()));
            }
        }
    }

    private static boolean hasCrashed(World world, Service service, int times) {
        ServiceSpec spec = world.state.spec(service);
        if (spec.mode().job() || !Images.crashesLate(Images.behavior(spec)) || !world.weather.equals(FaultRates.FINE)) {
            return false;
        }
        return world.state
                .tasks()
                .of(service.id())
                .values()
                .anyMatch(task -> task.occupiesSlot()
                        && task.version().equals(service.version())
                        && task.attempts().total() >= times
                        && task.node().filter(world::down).isEmpty());
    }
}
