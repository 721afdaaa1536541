package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.ServiceSpec;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** No more slots than the canary size move to the new spec, even if tasks are lost, added or scaled. */
final class CanaryHolds implements Invariant {
    private record Seen(ServiceSpec spec, int slots) {}

    private final Map<ServiceId, Seen> before = new TreeMap<>();

    @Override
    public void afterCommit(World world) {
        for (var service : world.state.services()) {
            if (service.canary().isEmpty()
                    || service.removing()
                    || service.previous().isEmpty()) {
                before.remove(service.id());
                continue;
            }
            int most = service.canary().get();
            var spec = world.state.spec(service);
            var slots = new TreeSet<Slot>();
            for (var task : world.state.tasks().of(service.id())) {
                if (fills(task) && spec.keepsTasksOf(world.state.spec(task.spec()))) {
                    slots.add(task.slot());
                }
            }
            var seen = before.put(service.id(), new Seen(spec, slots.size()));
            boolean known = seen != null && spec.keepsTasksOf(seen.spec());
            Violation.unless(
                    !known || slots.size() <= Math.max(most, seen.slots()),
                    "%s has its new spec in %s slots, but its canary size is %s",
                    service.name(),
                    slots,
                    most);
        }
    }

    private static boolean fills(Task task) {
        return task.occupiesSlot() && task.alive();
    }
}
