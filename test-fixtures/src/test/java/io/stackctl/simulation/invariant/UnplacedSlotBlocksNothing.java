package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A slot that already had no node when a rollout began keeps it neither from updating the other slots nor from ending. */
public final class UnplacedSlotBlocksNothing implements Invariant {
    /** Longer than the delay, the monitor period and the wait for a node together, and shorter than the progress deadline. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(25);

    private final ServiceHistory history;
    private Set<Slot> unplacedBefore = Set.of();
    private Optional<ServiceSpec> specBefore = Optional.empty();
    private Optional<Instant> idleSince = Optional.empty();

    public UnplacedSlotBlocksNothing(ServiceHistory history) {
        this.history = history;
    }

    @Override
    public void committed(World world, List<Change> changes) {
        checkIdleTime(world);
        boolean wasIdle = idleSince.isPresent();
        idleSince = Optional.empty();
        if (!history.exists()) {
            return;
        }
        Set<Slot> unplaced = history.tasks().stream()
                .filter(task -> ServiceHistory.isWanted(task) && task.node().isEmpty())
                .map(Task::slot)
                .collect(Collectors.toSet());
        if (!(history.service().progress() instanceof Progress.Rolling)) {
            if (wasIdle && history.service().progress() instanceof Progress.Paused && hasNothingElseToAwait(world)) {
                checkOthersUpdated(world);
            }
            unplacedBefore = history.isSettled() ? unplaced : Set.of();
            specBefore = Optional.of(history.spec());
        } else if (!unplaced.isEmpty() && unplacedBefore.containsAll(unplaced) && hasNothingElseToAwait(world)) {
            world.coverage.count("unplaced slot checked");
            idleSince = Optional.of(world.now);
        }
    }

    private boolean hasNothingElseToAwait(World world) {
        return world.state.services().size() == 1
                && history.tasks().stream().anyMatch(ServiceHistory::serves)
                && specBefore.filter(this::needsSameNodes).isPresent()
                && history.tasks().stream()
                        .allMatch(task ->
                                task.node().isEmpty() || ServiceHistory.serves(task) || task.phase() == Phase.SHUTDOWN);
    }

    private boolean needsSameNodes(ServiceSpec before) {
        ServiceSpec spec = history.spec();
        return spec.placement().equals(before.placement())
                && spec.resources().equals(before.resources())
                && spec.ports().equals(before.ports())
                && spec.networks().equals(before.networks())
                && spec.container().mounts().equals(before.container().mounts());
    }

    private void checkOthersUpdated(World world) {
        for (Task task : history.tasks()) {
            if (ServiceHistory.serves(task)
                    && !unplacedBefore.contains(task.slot())
                    && history.successor(task).isEmpty()) {
                Violation.unless(
                        world.state
                                .spec(task.spec())
                                .container()
                                .equals(history.spec().container()),
                        "the rollout ends without updating slot %s %s",
                        task.slot().suffix(),
                        history);
            }
        }
    }

    private void checkIdleTime(World world) {
        idleSince.ifPresent(since -> Violation.unless(
                world.now.isBefore(since.plus(MAX_IDLE)),
                "since %s ms, the rollout has waited only for a slot without a node %s",
                since.toEpochMilli(),
                history));
    }

    @Override
    public void atTheEnd(World world) {
        checkIdleTime(world);
    }
}
