package io.stackctl.cluster;

/** Identifies a task by service and task ID, so that the tasks of a service sort together. */
public record TaskKey(ServiceId service, TaskId task) implements Comparable<TaskKey> {
    @Override
    public int compareTo(TaskKey other) {
        int services = service.compareTo(other.service);
        return services != 0 ? services : task.compareTo(other.task);
    }
}
