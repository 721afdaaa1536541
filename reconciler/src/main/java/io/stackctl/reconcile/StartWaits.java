package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.ProgressDeadline;
import io.stackctl.rollout.SlotWait;
import io.stackctl.rollout.SlotWait.Turn;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides which {@link SlotWait}s do not count against a task's progress deadline. Each has a limit of its own, except that
 * a lost node must return or be removed. {@link Starter} and {@link Placer} restart the deadline when the wait is over.
 */
final class StartWaits {
    private final TickDraft draft;
    private final Service service;
    private final ServiceSpec spec;

    StartWaits(TickDraft draft, Service service) {
        this.draft = draft;
        this.service = service;
        this.spec = draft.spec(service);
    }

    boolean suspendsDeadline(SlotTasks slotTasks, Task task) {
        // A task can wait for a dependency without having recorded that, for example while it has no node.
        return SlotWait.of(slotTasks, task).stream().anyMatch(wait -> suspends(wait, slotTasks, task))
                || suspends(new SlotWait.Dependency(), slotTasks, task)
                // The loss of a node is recorded only later in the tick.
                || LostSlots.awaitsNode(draft, service, task);
    }

    private boolean suspends(SlotWait wait, SlotTasks slotTasks, Task task) {
        return switch (wait) {
            case Turn turn ->
                switch (turn) {
                    case PLACEMENT, FAILURES, PARALLELISM -> otherSlotsMakeProgress(task);
                    case PAUSE -> false;
                };
            case SlotWait.OldTask _ -> waitsForOldTask(slotTasks, task);
            case SlotWait.LeaseExpiry _, SlotWait.Transfer _, SlotWait.LostNode _ -> true;
            case SlotWait.StorageWriter _ -> waitsForStoppingWriter(task);
            case SlotWait.Restore restore -> !restore.isStalled(draft.state());
            case SlotWait.NamespaceOwner _ -> NamespaceJoins.ownerMayBecomeJoinable(draft, task);
            case SlotWait.Dependency _ -> new StartOrder(draft).waitsForStartingDependency(service, task);
            case SlotWait.Obstacle _ -> false;
        };
    }

    private boolean waitsForOldTask(SlotTasks slotTasks, Task task) {
        return ProgressDeadline.behindOldTasks(spec, slotTasks, task, draft::spec)
                .filter(this::isAhead)
                .isPresent();
    }

    /** The {@link ReplacementGate} can keep a prepared task's predecessor for as long as other slots make progress. */
    private boolean otherSlotsMakeProgress(Task task) {
        List<Task> tasks = draft.state().tasks().of(service.id()).values().toList();
        Duration longestStop = tasks.stream()
                .filter(ProgressDeadline::isStopping)
                .map(this::timeToStop)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        // Restarts are not progress, because they may go on forever.
        return tasks.stream()
                .filter(other -> other.attempts().total() == 0 && other.desired() != Desired.READY)
                .map(other -> other.alive()
                        ? other.status().runningSince().orElse(other.notBefore())
                        : other.status().at())
                .map(progress -> progress.isAfter(task.status().at())
                        ? progress
                        : task.status().at())
                .max(Comparator.naturalOrder())
                .filter(progress ->
                        isAhead(progress.plus(longestStop).plus(spec.timings().progressDeadline())))
                .isPresent();
    }

    /** Also true if the writer has just ended, because the task then starts later in this tick. */
    private boolean waitsForStoppingWriter(Task task) {
        Optional<Task> writer = new Writers(draft).blockingTask(task);
        return writer.isEmpty()
                || (ProgressDeadline.isStopping(writer.get())
                        && isAhead(ProgressDeadline.of(spec, task).plus(timeToStop(writer.get()))));
    }

    private Duration timeToStop(Task task) {
        Service owner = draft.state().services().get(task.service()).orElseThrow();
        return ProgressDeadline.timeToStop(draft.spec(owner), draft.spec(task));
    }

    private boolean isAhead(Instant time) {
        return !SlotRolloutStates.hasPassed(draft, service, time);
    }
}
