package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.schedule.Place;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;

/**
 * Counts the slots whose tasks have exited and that deploying a project would restart, just as {@code docker compose
 * up} restarts exited containers.
 */
final class EndedSlots {
    private EndedSlots() {}

    /** Counts the slots that still exist under {@code spec} and whose tasks had ended by {@code when}. */
    static int count(ClusterState state, Service service, ServiceSpec spec, Instant when) {
        if (!ProjectLifecycle.applies(spec) || service.stopped()) {
            return 0;
        }
        var slots = Slots.of(service, spec, Place.all(state.tasks().of(service.id())), state.nodes());
        return (int) slots.kept().stream()
                .filter(place -> place.endedBy(when))
                .filter(place -> !(place.slot() instanceof Slot.OnNode(var node))
                        || state.nodes().get(node).filter(Node::takesNewTasks).isPresent())
                .count();
    }
}
