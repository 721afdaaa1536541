package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds to a preview the restarts that need no change to a service: the rest of a rollout that is still running, and the
 * tasks that share Linux namespaces with a container that a running or resumed rollout replaces.
 */
final class PendingRestarts {
    private PendingRestarts() {}

    static List<PlanStep> addTo(List<PlanStep> steps, PlanDraft draft) {
        Map<Subject, Effect> effects = new TreeMap<>();
        for (PlannedService planned : draft.planned) {
            boolean continuesRollout = !planned.isNew()
                    && !planned.replacesTasks()
                    && planned.after().progress() instanceof Progress.Rolling;
            if (continuesRollout
                    && Effects.of(draft.state(), planned.after(), planned.spec(), planned.spec())
                            instanceof Effect.TasksReplaced effect) {
                effects.put(Subject.of(planned.after()), effect);
                addJoiners(draft, planned, outdatedNodes(draft.state(), planned, effect.tasks()), effects);
            }
        }
        List<PlanStep> result = new ArrayList<>();
        for (PlanStep step : steps) {
            Effect effect = effects.get(step.subject());
            result.add(effect == null ? step : withEffect(step, effect));
        }
        return result;
    }

    private static PlanStep withEffect(PlanStep step, Effect effect) {
        return switch (step) {
            case PlanStep.Keep keep
            when keep.reason() == PlanStep.Keep.Reason.UNCHANGED ->
                new PlanStep.Change(step.subject(), List.of(), effect);
            case PlanStep.Change change
            when change.effect() instanceof Effect.InPlace || change.effect() instanceof Effect.Resumed ->
                new PlanStep.Change(step.subject(), change.fields(), effect);
            default -> step;
        };
    }

    private static List<NodeId> outdatedNodes(ClusterState state, PlannedService owner, int limit) {
        return TaskCounts.live(state, owner.after(), owner.spec())
                .filter(task -> SlotUpdates.isOutdated(state, owner.spec(), task))
                .flatMap(task -> task.node().stream())
                .limit(limit)
                .toList();
    }

    private static void addJoiners(
            PlanDraft draft, PlannedService owner, List<NodeId> nodes, Map<Subject, Effect> effects) {
        for (PlannedService joiner : draft.planned) {
            Subject subject = Subject.of(joiner.after());
            if (effects.containsKey(subject)
                    || joiner.spec().mode().job()
                    || !SharedNamespaces.joins(joiner.spec(), owner.spec())) {
                continue;
            }
            int tasks = (int) TaskCounts.live(draft.state(), joiner.after(), joiner.spec())
                    .filter(task -> task.node().filter(nodes::contains).isPresent())
                    .count();
            if (tasks > 0) {
                effects.put(subject, new Effect.TasksReplaced(tasks, Rollout.Order.STOP_FIRST, 0, false));
                addJoiners(draft, joiner, nodes, effects);
            }
        }
    }
}
