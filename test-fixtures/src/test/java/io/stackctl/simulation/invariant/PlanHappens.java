package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.plan.Effect;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.report.Verdict;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.simulation.engine.FaultRates;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** If nothing interferes with a command that succeeds, it restarts exactly as many tasks of each service as its plan says. */
public final class PlanHappens implements Invariant {
    private final Function<String, Optional<Verdict>> verdicts;
    private ClusterState before = ClusterState.EMPTY;
    private Optional<StackPlan> awaited = Optional.empty();

    public PlanHappens(Function<String, Optional<Verdict>> verdicts) {
        this.verdicts = verdicts;
    }

    public void expect(ClusterState state, StackPlan plan) {
        before = state;
        awaited = Optional.of(plan);
    }

    public void interrupt() {
        awaited = Optional.empty();
    }

    @Override
    public void afterStep(World world) {
        if (awaited.isEmpty()) {
            return;
        }
        StackPlan plan = awaited.get();
        Verdict verdict = verdicts.apply(plan.stack()).orElse(null);
        if (verdict == null && world.weather.equals(FaultRates.FINE)) {
            return;
        }
        interrupt();
        boolean succeeded = verdict instanceof Verdict.Converged || verdict instanceof Verdict.Canary;
        if (!succeeded || !before.nodes().equals(world.state.nodes())) {
            return;
        }
        for (PlanStep step : plan.steps()) {
            if (step.subject().kind() == ObjectKind.SERVICE && !(step instanceof PlanStep.Create)) {
                before.services()
                        .get(new ServiceId(step.subject().id()))
                        .ifPresent(service -> check(world, service, step));
            }
        }
    }

    private void check(World world, Service service, PlanStep step) {
        ServiceSpec spec = before.spec(service);
        // An earlier rollout goes on if the plan leaves it alone, and while pre-deploy commands run.
        boolean earlierRollout = service.progress() instanceof Progress.Rolling
                && (step instanceof PlanStep.Keep
                        || world.state.services().values().anyMatch(Service::preDeploy));
        if (earlierRollout || spec.mode().job() || step instanceof PlanStep.Remove) {
            return;
        }
        int planned = step instanceof PlanStep.Change(var _, var _, Effect.TasksReplaced effect) ? effect.tasks() : 0;
        Map<Slot, Task> now = tasksBySlot(world.state, service);
        int restarted = movedGlobalTasks(service, now);
        for (Task was : tasksBySlot(before, service).values()) {
            Task is = now.get(was.slot());
            if (is == null || is.id().equals(was.id())) {
                continue;
            }
            // A project's plan lists its ended tasks separately.
            boolean revived = !was.alive() && !ProjectLifecycle.applies(spec);
            ServiceSpec oldSpec = before.spec(was.spec());
            ServiceSpec newSpec = world.state.spec(is.spec());
            boolean updated =
                    !newSpec.keepsTasksOf(oldSpec) || !newSpec.placement().equals(oldSpec.placement());
            restarted += revived || updated ? 1 : 0;
        }
        Violation.unless(
                planned == restarted,
                "the plan restarts %s tasks of %s, but %s restarted",
                planned,
                service.name(),
                restarted);
        world.coverage.count("plan compared");
    }

    private static Map<Slot, Task> tasksBySlot(ClusterState state, Service service) {
        Map<Slot, Task> tasks = new TreeMap<>();
        for (SlotTasks slotTasks : SlotTasks.all(state.tasks().of(service.id()))) {
            slotTasks.occupants().stream()
                    .findFirst()
                    .or(slotTasks::finalAttempt)
                    .ifPresent(task -> tasks.put(slotTasks.slot(), task));
        }
        return tasks;
    }

    /** A global task has moved if the new constraints removed one node and added another. */
    private int movedGlobalTasks(Service service, Map<Slot, Task> now) {
        Map<Slot, Task> earlier = tasksBySlot(before, service);
        int removed = 0;
        int added = 0;
        for (Node node : before.nodes()) {
            Slot slot = new Slot.OnNode(node.id());
            boolean wasAllowed = node.availability() != Node.Availability.DRAIN
                    && Constraints.match(before.spec(service).placement().constraints(), node);
            removed += wasAllowed && earlier.containsKey(slot) && !now.containsKey(slot) ? 1 : 0;
            added += !wasAllowed && !earlier.containsKey(slot) && now.containsKey(slot) ? 1 : 0;
        }
        return Math.min(removed, added);
    }
}
