package io.stackctl.plan;

import io.stackctl.cluster.Change;
import java.util.List;

/**
 * What a deploy would do to a stack.
 *
 * @param id a fingerprint of the compose files and the live objects; a different ID means that the plan is stale
 * @param from the current revision; 0 for a new stack
 * @param to the revision that the plan creates; equal to {@code from} if it changes no object
 * @param steps one step per object of the stack, ordered by kind (network, secret, config, service), then by name
 * @param warnings the warnings to show to the user
 * @param changes the transaction that applies the plan; empty if there is nothing to do
 * @param dataLoss the stored data that services can no longer reach afterwards
 * @param hazards the harm that the plan would do, whether or not it is accepted
 * @param failureActions what a failure would do to each service whose tasks the plan creates or replaces
 */
public record StackPlan(
        String stack,
        String id,
        long from,
        long to,
        List<PlanStep> steps,
        List<Drift> drift,
        PlacementPreview placement,
        List<String> warnings,
        List<Change> changes,
        List<DataLoss> dataLoss,
        List<Hazard> hazards,
        List<FailureAction> failureActions) {
    /** The numbers of objects that a plan creates, changes and removes, and of tasks that it restarts. */
    public record Summary(int create, int change, int restartedTasks, int remove) {}

    public StackPlan {
        steps = List.copyOf(steps);
        drift = List.copyOf(drift);
        warnings = List.copyOf(warnings);
        changes = List.copyOf(changes);
        dataLoss = List.copyOf(dataLoss);
        hazards = List.copyOf(hazards);
        failureActions = List.copyOf(failureActions);
    }

    /** Creates a plan without warnings. */
    public StackPlan(
            String stack,
            String id,
            long from,
            long to,
            List<PlanStep> steps,
            List<Drift> drift,
            PlacementPreview placement,
            List<Change> changes) {
        this(stack, id, from, to, steps, drift, placement, List.of(), changes, List.of(), List.of(), List.of());
    }

    public StackPlan withHazards(List<Hazard> others) {
        return new StackPlan(
                stack, id, from, to, steps, drift, placement, warnings, changes, dataLoss, others, failureActions);
    }

    /** Whether the plan changes nothing: it creates no revision and affects no task. */
    public boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Whether the plan does more than start ended tasks again or clear a rollback's status, which need no revision. */
    public boolean changesStack() {
        return !isEmpty()
                && (to != from
                        || steps.stream().anyMatch(step -> !step.onlyRestarts() && !(step instanceof PlanStep.Keep)));
    }

    public Summary summary() {
        int create = 0;
        int change = 0;
        int restarted = 0;
        int remove = 0;
        for (var step : steps) {
            switch (step) {
                case PlanStep.Create _ -> create++;
                case PlanStep.NewVersion _ -> change++;
                case PlanStep.Remove _ -> remove++;
                case PlanStep.Keep _ -> {}
                case PlanStep.Change changed -> {
                    change++;
                    restarted += changed.effect() instanceof Effect.TasksReplaced replaced ? replaced.tasks() : 0;
                }
            }
        }
        return new Summary(create, change, restarted, remove);
    }
}
