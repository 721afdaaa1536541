package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.Retry;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Applies a changed restart policy to a task that is waiting for its restart delay. */
final class DelayedRestarts {
    private DelayedRestarts() {}

    static void applyPolicy(TickDraft draft, Service service, SlotTasks slotTasks, Task task) {
        ServiceSpec spec = draft.spec(service);
        Optional<Task> exit = SlotHealth.previousExit(slotTasks, task)
                .filter(ended -> ended.attempts().total() + 1 == task.attempts().total());
        if (exit.isPresent() && slotTasks.occupants().size() == 1 && givesUpAfter(spec, exit.get())) {
            draft.put(TaskShutdown.begin(draft, task, Desired.SHUTDOWN));
            return;
        }
        // The exit usually precedes the task's creation, but the clock may have been set back in between.
        List<Instant> origins =
                List.of(task.createdAt(), exit.map(ended -> ended.status().at()).orElse(task.createdAt()));
        Duration delay = exit.map(ended -> Retry.baseDelay(spec, slotTasks, ended))
                .orElse(spec.restart().delay());
        // Any time in this range is valid, because a rollout may skip the backoff.
        Instant earliest = Collections.min(origins).plus(delay);
        Instant latest =
                Collections.max(origins).plus(Retry.delay(delay, task.attempts().consecutive()));
        if (task.notBefore().isAfter(latest)) {
            draft.put(task.dueFrom(latest.isAfter(draft.now()) ? latest : draft.now()));
        } else if (exit.isPresent() && task.notBefore().isBefore(earliest)) {
            draft.put(task.dueFrom(earliest));
        }
    }

    /** The run after a successful exit is kept, because a slot whose last task was stopped counts as failed. */
    private static boolean givesUpAfter(ServiceSpec spec, Task exit) {
        return exit.phase().failure()
                && !RestartRules.allowsRestart(spec.restart(), spec.mode().job(), exit);
    }
}
