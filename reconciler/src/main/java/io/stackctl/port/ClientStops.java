package io.stackctl.port;

import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.reason.TaskError;

/** Decides whether {@code docker stop} has released a service's published ports. */
public final class ClientStops {
    private ClientStops() {}

    /**
     * As in Compose, stopped containers leave their ports to other programs, such as certbot. A task that crashed or is being
     * replaced does not count as stopped, so that nothing takes the port before its successor runs.
     */
    public static boolean areAllStopped(Table<TaskId, Task> tasks) {
        return tasks.values()
                        .filter(task -> task.alive() || task.occupiesSlot())
                        .allMatch(ClientStops::isStopped)
                && tasks.values().anyMatch(ClientStops::isStopped);
    }

    /** Whether the task keeps its slot after {@code docker stop}. */
    public static boolean isStopped(Task task) {
        return task.alive() && task.occupiesSlot() && task.status().hasError(TaskError.Stopped.class);
    }
}
