package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.storage.WrittenStorage;
import java.time.Instant;
import java.util.List;

/** Decides which tasks a rollout replaces. The planner counts them, and the updater replaces them. */
public final class SlotUpdates {
    private SlotUpdates() {}

    /** Whether the task must be replaced to match the spec. The rule follows Docker's test for stale tasks. */
    public static boolean isOutdated(ClusterState state, ServiceSpec desired, Task task) {
        ServiceSpec actual = state.spec(task.spec());
        if (!desired.keepsTasksOf(actual) || Mounts.hasUnobservedData(desired, actual, task)) {
            return true;
        }
        if (task.node().isEmpty()) {
            // The scheduler places a task by its own spec, so it must not keep the old placement, or wait for data that
            // was given up.
            return !desired.placement().equals(actual.placement())
                    || AnonymousVolumes.isDisposable(desired) != AnonymousVolumes.isDisposable(actual);
        }
        List<Constraint> constraints = desired.placement().constraints();
        return !constraints.equals(actual.placement().constraints())
                && state.nodes()
                        .get(task.node().get())
                        .filter(node -> !Constraints.match(constraints, node))
                        .isPresent();
    }

    /**
     * Whether a rollback must stop the outgoing task first, although the restored spec starts first. That order may only be
     * inherited from an older file, and must not add a writer beside a version that was deployed to have its storage alone.
     */
    public static boolean keepsSingleWriter(Service service, ServiceSpec restored, ServiceSpec outgoing, Slot slot) {
        boolean rollingBack = service.progress().isRollingBack();
        return rollingBack
                && restored.update().order() == Rollout.Order.START_FIRST
                && (outgoing.update().order() == Rollout.Order.STOP_FIRST
                        || outgoing.rollback().order() == Rollout.Order.STOP_FIRST)
                && Mounts.of(outgoing).stream()
                        .filter(mount -> !mount.concurrent())
                        .flatMap(mount -> WrittenStorage.of(outgoing, mount, slot).stream())
                        .anyMatch(storage -> storage.isWrittenBy(restored, slot));
    }

    /** Whether the slot has a task of the spec, or has exhausted its restarts with one. */
    public static boolean hasSpec(ClusterState state, ServiceSpec spec, SlotTasks slotTasks) {
        return slotTasks.occupants().stream().anyMatch(task -> !isOutdated(state, spec, task))
                || slotTasks
                        .finalAttempt()
                        .filter(task -> !isOutdated(state, spec, task))
                        .isPresent();
    }

    /** Whether a new task for the slot could be scheduled at all. */
    public static boolean isReplaceable(ClusterState state, SlotTasks slotTasks) {
        return switch (slotTasks.slot()) {
            case Slot.Replica _ -> true;
            case Slot.OnNode(var id) ->
                state.nodes().get(id).map(Node::takesNewTasks).orElse(false);
        };
    }

    /**
     * Whether the slot gave up before the rollout, which gives it one more attempt: it exhausted its restarts with this
     * spec, or ended under a stricter restart policy. A project has its own rule for ended tasks.
     */
    public static boolean needsRetry(
            ClusterState state, ServiceSpec spec, Progress.Rolling rolling, SlotTasks slotTasks) {
        Task last = slotTasks.finalAttempt().orElse(null);
        if (last == null || ProjectLifecycle.applies(spec) || IgnoredFailures.isMarked(last)) {
            return false;
        }
        boolean exhausted = last.phase().failure() && SlotHealth.isKeptRunning(spec);
        return (exhausted || RestartRules.revives(spec, slotTasks))
                && last.creationOrder().compareTo(rolling.startPosition()) < 0
                && slotTasks.endedBy(rolling.startedAt())
                && !isOutdated(state, spec, last)
                && isReplaceable(state, slotTasks);
    }

    /** How many existing slots change their task if the planned service's rollout succeeds. */
    public static int count(ClusterState state, Service planned, ServiceSpec spec) {
        if (spec.schedule().isPresent() || planned.progress() instanceof Progress.Paused) {
            return 0;
        }
        Slots slots = Slots.of(planned, spec, SlotTasks.all(state.tasks().of(planned.id())), state.nodes());
        int begun = 0;
        int outdated = 0;
        // New slots are filled first, and count toward a canary.
        int withSpec = slots.missing().size();
        for (SlotTasks slotTasks : slots.kept()) {
            if (hasSpec(state, spec, slotTasks)) {
                withSpec++;
                boolean handingOver = slotTasks.isOccupied()
                        && isOutdated(state, spec, slotTasks.occupants().getFirst());
                boolean retried = planned.progress() instanceof Progress.Rolling rolling
                        && needsRetry(state, spec, rolling, slotTasks);
                begun += handingOver || retried ? 1 : 0;
            } else if (isReplaceable(state, slotTasks)) {
                outdated++;
            }
        }

        return begun + Math.clamp((long) planned.canary().orElse(Integer.MAX_VALUE) - withSpec, 0, outdated);
    }

    /** Whether a slot that should be running is down after failures, and waits longer than its restart policy's delay, or forever. */
    public static boolean awaitsRetry(ClusterState state, ServiceSpec spec, SlotTasks slotTasks, Instant now) {
        Task last = slotTasks.finalAttempt().orElse(slotTasks.newest());
        boolean gaveUp =
                slotTasks.finalAttempt().isPresent() && last.phase().failure() && !IgnoredFailures.isMarked(last);
        boolean backsOff =
                RestartRules.awaitsDelay(last, now) && last.attempts().consecutive() > Limits.RESTARTS_AT_POLICY_DELAY;
        return (gaveUp || backsOff)
                && SlotHealth.isKeptRunning(spec)
                && !isOutdated(state, spec, last)
                && isReplaceable(state, slotTasks);
    }
}
