package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.FaultRates;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** While a version that cannot work has failed in one slot, no serving task of another slot is stopped for it. */
public final class FailingVersionStopsNothing implements Invariant {
    private record Replacement(SpecKey spec, Slot slot) {}

    private final Set<Replacement> seen = new HashSet<>();
    private final Set<Replacement> replacedWhileBroken = new HashSet<>();
    private ClusterState before = ClusterState.EMPTY;

    /** After random failures, a version that crashes late can appear to have recovered. */
    private boolean hadFaults;

    @Override
    public void committed(World world, List<Change> changes) {
        hadFaults |= !world.weather.equals(FaultRates.FINE);
        for (Change change : changes) {
            if (change instanceof Change.PutTask(var task)
                    && before.tasks().get(task.key()).isEmpty()) {
                recordReplacement(world, task);
            }
            if (change instanceof Change.PutTask(var task) && isBeingReplaced(task)) {
                check(world.state, task);
            }
        }
        before = world.state;
    }

    /** Judges by the simulated containers, so that the reconciler cannot excuse a failure in a slot that worked. */
    private void recordReplacement(World world, Task next) {
        var replacement = new Replacement(next.spec(), next.slot());
        if (!seen.add(replacement)) {
            return;
        }
        List<Task> earlier = before.tasks()
                .of(next.service())
                .values()
                .filter(task -> task.slot().equals(next.slot()))
                .toList();
        boolean worked = earlier.stream()
                .anyMatch(task -> task.serving() instanceof Serving.InRotation
                        && task.attempts().total() == 0
                        && isRunning(world, task));
        if (!earlier.isEmpty() && !worked) {
            replacedWhileBroken.add(replacement);
        }
    }

    private static boolean isRunning(World world, Task task) {
        Agent agent = world.agents.get(task.node().orElseThrow());
        return agent != null
                && !world.down(agent.node())
                && agent.containers.containsKey(task.key())
                && agent.containers.get(task.key()).live();
    }

    private boolean isBeingReplaced(Task task) {
        return task.serving() instanceof Serving.Leaving leaving
                && leaving.end() == Desired.SHUTDOWN
                && before.tasks()
                        .get(task.key())
                        .filter(was -> was.serving() instanceof Serving.InRotation)
                        .isPresent();
    }

    private void check(ClusterState state, Task stopped) {
        Service service = state.services().get(stopped.service()).orElseThrow();
        ServiceSpec spec = state.spec(service);
        String image = Images.behavior(spec);
        boolean cannotWork = Images.failsAtStart(image) || (Images.crashesLate(image) && !hadFaults);
        if (!cannotWork
                || !(service.progress() instanceof Progress.Rolling)
                || continues(state, service)
                || !isUpdate(state, spec, stopped)) {
            return;
        }
        boolean othersServe =
                state.tasks().of(service.id()).values().anyMatch(task -> task.serving() instanceof Serving.InRotation);
        for (Task other : before.tasks().of(service.id())) {
            boolean failed = other.phase() == Phase.FAILED
                    && other.desired() == Desired.SHUTDOWN
                    && other.version().equals(service.version())
                    && other.creationOrder().compareTo(stopped.creationOrder()) > 0;
            boolean wasBrokenBefore = SlotHealth.inheritsFailures(other.attempts())
                    && replacedWhileBroken.contains(new Replacement(other.spec(), other.slot()));
            Violation.unless(
                    !failed || (wasBrokenBefore && othersServe) || other.slot().equals(stopped.slot()),
                    "%s stops the serving task of %s, although %s has failed in %s",
                    service.name(),
                    stopped.slot(),
                    image,
                    other.slot());
        }
    }

    /** Whether the task of a long-running service makes way for a prepared task of the new spec. */
    private static boolean isUpdate(ClusterState state, ServiceSpec spec, Task stopped) {
        if (spec.keepsTasksOf(state.spec(stopped.spec())) || spec.mode().job() || ProjectLifecycle.isOneShot(spec)) {
            return false;
        }
        return state.tasks()
                .of(stopped.service())
                .values()
                .anyMatch(next -> next.slot().equals(stopped.slot())
                        && next.occupiesSlot()
                        && next.phase().compareTo(Phase.READY) >= 0
                        && spec.keepsTasksOf(state.spec(next.spec())));
    }

    private static boolean continues(ClusterState state, Service service) {
        return Release.of(state, service)
                .flatMap(release -> release.revision().onFailure())
                .equals(Optional.of(StackRevision.OnFailure.KEEP));
    }
}
