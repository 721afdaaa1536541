package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;

/**
 * Counts the slots that a deploy starts again although their spec is unchanged. In a project, those are all whose tasks have
 * exited, as with {@code docker compose up}.
 */
final class EndedSlots {
    private EndedSlots() {}

    /** Counts the slots that still exist under {@code spec} and whose tasks had ended by {@code when}. */
    static int count(ClusterState state, Service service, ServiceSpec spec, Instant when) {
        if (!ProjectLifecycle.applies(spec) || service.stopped()) {
            return 0;
        }
        var slots = Slots.of(service, spec, SlotTasks.all(state.tasks().of(service.id())), state.nodes());
        return (int) slots.kept().stream()
                .filter(slotTasks -> RestartRules.isIdleSince(slotTasks, when))
                .filter(slotTasks -> !(slotTasks.slot() instanceof Slot.OnNode(var node))
                        || state.nodes().get(node).filter(Node::takesNewTasks).isPresent())
                .count();
    }

    /** Counts the further slots that are down after failures. A rollout that is held or going back keeps its course. */
    static int countFailed(ClusterState state, Service service, ServiceSpec spec, Instant when) {
        if (service.stopped()
                || service.progress() instanceof Progress.Paused
                || service.progress().isUnfinishedRollback()) {
            return 0;
        }
        var slots = Slots.of(service, spec, SlotTasks.all(state.tasks().of(service.id())), state.nodes());
        return (int) slots.kept().stream()
                .filter(slotTasks -> SlotUpdates.awaitsRetry(state, spec, slotTasks, when))
                .filter(slotTasks -> slotTasks.isOccupied() || !ProjectLifecycle.applies(spec))
                .count();
    }
}
