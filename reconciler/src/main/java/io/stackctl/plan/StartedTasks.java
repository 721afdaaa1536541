package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.List;

/** Finds the tasks that a new spec starts even if it changes no container. */
final class StartedTasks {
    private final ClusterState state;
    private final ServiceSpec running;
    private final ServiceSpec wanted;
    private final Slots before;
    private final Slots after;

    StartedTasks(ClusterState state, Service service, ServiceSpec running, ServiceSpec wanted) {
        List<SlotTasks> tasksBySlot = SlotTasks.all(state.tasks().of(service.id()));
        this.state = state;
        this.running = running;
        this.wanted = wanted;
        this.before = Slots.of(service, running, tasksBySlot, state.nodes());
        this.after = Slots.of(service, wanted, tasksBySlot, state.nodes());
    }

    boolean any(Instant now) {
        return wanted.schedule().isEmpty() && (adds() || moves() || revives() || shortensDelay(now));
    }

    /** Whether the new placement replaces a task within its slot. */
    boolean moves() {
        return !wanted.placement().equals(running.placement())
                && after.kept().stream()
                        .anyMatch(slotTasks -> SlotUpdates.isReplaceable(state, slotTasks)
                                && !SlotUpdates.hasSpec(state, wanted, slotTasks));
    }

    /** Whether the new restart policy restarts a slot that had given up. */
    boolean revives() {
        return !wanted.restart().equals(running.restart())
                && after.kept().stream()
                        .anyMatch(slotTasks ->
                                SlotUpdates.isReplaceable(state, slotTasks) && RestartRules.revives(wanted, slotTasks));
    }

    /** How many tasks of a global service stop on one node while another node gains one. */
    int movedGlobalTasks() {
        if (!(wanted.mode() instanceof Mode.Global)) {
            return 0;
        }
        long removed = before.kept().stream().filter(after.surplus()::contains).count();
        return (int) Math.min(removed, addedSlots());
    }

    private boolean adds() {
        return after.wanted() > before.wanted() || addedSlots() > 0;
    }

    private long addedSlots() {
        return after.missing().stream()
                .filter(slot -> !before.missing().contains(slot))
                .count();
    }

    private boolean shortensDelay(Instant now) {
        return wanted.restart().delay().compareTo(running.restart().delay()) < 0
                && SlotHealth.isKeptRunning(wanted)
                && after.kept().stream().anyMatch(slotTasks -> RestartRules.awaitsDelay(slotTasks.newest(), now));
    }
}
