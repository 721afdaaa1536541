package io.stackctl.report;

import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import java.util.List;

/** Recognizes a rollout that failed only in replicas that were already broken, so that its version may be sound. */
public final class LastServingTask {
    private LastServingTask() {}

    /** {@code failed} stopped a rollout, in a slot that was already broken. */
    public static boolean wasKept(StackStatus status, ServiceState service, Task failed) {
        if (!failed.spec().service().equals(service.service().id())) {
            return false;
        }
        List<Task> others = SlotView.slots(status, service).kept().stream()
                .map(SlotTasks::newest)
                .filter(task -> !task.slot().equals(failed.slot()) && !SlotHealth.inheritsFailures(task.attempts()))
                .toList();
        return others.size() == 1 && servedBefore(others.getFirst(), failed);
    }

    private static boolean servedBefore(Task task, Task failed) {
        return task.serving() instanceof Serving.InRotation
                && !task.version().equals(failed.version())
                && task.creationOrder().compareTo(failed.creationOrder()) < 0;
    }
}
