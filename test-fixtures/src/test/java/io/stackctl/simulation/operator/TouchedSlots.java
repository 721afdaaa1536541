package io.stackctl.simulation.operator;

import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Invariant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Records the slots that get a new task during a command. */
final class TouchedSlots implements Invariant {
    private final Set<TaskKey> known = new HashSet<>();
    private final Map<String, Set<Slot>> byService = new HashMap<>();

    @Override
    public void afterCommit(World world) {
        for (Task task : world.tasks()) {
            if (known.add(task.key())) {
                byService
                        .computeIfAbsent(world.state.spec(task.spec()).name(), _ -> new HashSet<>())
                        .add(task.slot());
            }
        }
    }

    void beginCommand() {
        byService.clear();
    }

    Set<Slot> of(String service) {
        return byService.getOrDefault(service, Set.of());
    }
}
