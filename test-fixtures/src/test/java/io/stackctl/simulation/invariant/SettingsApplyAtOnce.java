package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The order, the drain time and the restart policy are those of the service's current spec, whatever spec a task has. */
public final class SettingsApplyAtOnce implements Invariant {
    private final ServiceHistory history;
    private final Map<Slot, Instant> replacingSince = new TreeMap<>();

    public SettingsApplyAtOnce(ServiceHistory history) {
        this.history = history;
    }

    @Override
    public void committed(World world, List<Change> changes) {
        for (Task task : history.tasks()) {
            if (task.serving() instanceof Serving.Draining draining
                    && history.became(task, it -> it.serving() instanceof Serving.Draining)) {
                Duration drain = history.spec().timings().drain();
                Violation.unless(
                        draining.until().equals(world.now.plus(drain)),
                        "slot %s does not drain for %s %s",
                        task.slot().suffix(),
                        drain,
                        history);
            }
            if (ServiceHistory.serves(task)) {
                history.successor(task).ifPresent(this::checkStopFirst);
            }
        }
        for (Task old : history.stopped()) {
            history.successor(old).ifPresent(next -> checkStartFirst(world, old, next));
        }
        replacingSince
                .keySet()
                .removeIf(slot -> history.tasks(slot).filter(Task::occupiesSlot).count() < 2);
        for (Task task : history.tasks()) {
            if (task.occupiesSlot()) {
                history.successor(task).ifPresent(next -> replacingSince.putIfAbsent(next.slot(), next.createdAt()));
            }
        }
    }

    private void checkStopFirst(Task next) {
        Violation.unless(
                next.desired() == Desired.READY || !hasOrder(next, Rollout.Order.STOP_FIRST),
                "slot %s starts first, but the order is stop-first %s",
                next.slot().suffix(),
                history);
    }

    private void checkStartFirst(World world, Task old, Task next) {
        if (hasOrder(next, Rollout.Order.START_FIRST)
                && canOverlap(history.spec())
                && canOverlap(world.state.spec(old.spec()))
                && canOverlap(world.state.spec(next.spec()))) {
            world.coverage.count("start-first checked");
            Violation.unless(
                    history.tasks(next.slot()).anyMatch(ServiceHistory::serves),
                    "slot %s stops first, but the order is start-first %s",
                    next.slot().suffix(),
                    history);
        }
    }

    /** The retry of a failed replacement keeps the order with which the replacement began. */
    private boolean hasOrder(Task next, Rollout.Order order) {
        return history.alwaysSince(
                replacingSince.getOrDefault(next.slot(), next.createdAt()),
                policy -> policy.order() == order && !policy.orderUnset());
    }

    /** Whether a task holds nothing that its replacement may need. */
    private static boolean canOverlap(ServiceSpec spec) {
        return spec.timings().lease().isEmpty()
                && spec.container().mounts().isEmpty()
                && spec.placement().maxReplicasPerNode() == 0
                && spec.resources().reservation().memoryBytes() == 0
                && spec.ports().stream().noneMatch(port -> port.mode() == PortSpec.PublishMode.HOST)
                && spec.networks().stream()
                        .allMatch(network -> network.address().isEmpty());
    }

    @Override
    public void atTheEnd(World world) {
        if (!history.isSettled() || !(history.spec().mode() instanceof Mode.Replicated(int replicas))) {
            return;
        }
        Restart restart = history.spec().restart();
        if (restart.condition() == Restart.Condition.ANY && restart.maxAttempts() == 0) {
            long filled = history.tasks().stream()
                    .filter(ServiceHistory::isWanted)
                    .map(Task::slot)
                    .distinct()
                    .count();
            Violation.unless(filled >= replicas, "a slot stays dead, but the policy always restarts it %s", history);
        }
    }
}
