package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Without faults, no update or rollback leaves fewer slots serving than its order and parallelism guarantee. A slot is
 * serving if its process runs and every node routes traffic to it.
 */
final class EnoughServing implements Invariant {
    private final TreeMap<String, AvailabilityGuarantee> promises = new TreeMap<>();

    /** A scale-down counts even if a rollback reverts it in the same transaction. */
    @Override
    public void committed(World world, List<Change> changes) {
        for (var change : changes) {
            if (change instanceof Change.PutSpec(var _, var spec)
                    && spec.mode() instanceof Mode.Replicated(int replicas)) {
                Optional.ofNullable(promises.get(spec.name())).ifPresent(promise -> promise.noMoreThan(replicas));
            }
        }
    }

    @Override
    public void afterStep(World world) {
        if (!world.calm) {
            return;
        }
        for (var service : world.state.services()) {
            if (service.removing() || !(world.state.spec(service).mode() instanceof Mode.Replicated(int replicas))) {
                continue;
            }
            if (service.stopped()) {
                promises.remove(service.name()); // Nothing is guaranteed until the service is up again.
                continue;
            }
            var slots = new TreeSet<Slot>();
            var staying = new TreeSet<Slot>();
            for (var task : world.state.tasks().of(service.id())) {
                if (serves(world, task)) {
                    slots.add(task.slot());
                    if (task.occupiesSlot()) {
                        staying.add(task.slot());
                    }
                }
            }
            int serving = slots.size();
            if (!promises.containsKey(service.name()) && serving < replicas) {
                continue; // The first deploy has not finished.
            }
            var promise = promises.computeIfAbsent(service.name(), _ -> new AvailabilityGuarantee(replicas));
            int floor = promise.floor(world, service, replicas);
            Violation.unless(
                    serving >= floor,
                    "%s serves with %s of %s: %s",
                    service.name(),
                    serving,
                    floor,
                    service.progress());
            promise.serving(world, service, staying.size(), replicas);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Most agents have the current state, which saves a lookup.
    private static boolean serves(World world, Task task) {
        if (task.node().isEmpty()) {
            return false;
        }
        var container = Objects.requireNonNull(world.agents.get(task.node().get()))
                .containers
                .get(task.key());
        if (container == null || container.phase != Phase.RUNNING || container.stopping) {
            return false;
        }
        for (var agent : world.agents.values()) {
            Task seen = agent.view == world.state
                    ? task
                    : agent.view.tasks().get(task.key()).orElse(null);
            if (seen == null || !(seen.serving() instanceof Serving.InRotation)) {
                return false;
            }
        }
        return true;
    }
}
