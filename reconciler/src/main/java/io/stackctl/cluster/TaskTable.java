package io.stackctl.cluster;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * All tasks, grouped by service. A service's task table stays the same object until a transaction changes it, so a
 * reader can skip an unchanged service with one identity comparison.
 */
public record TaskTable(Table<ServiceId, Table<TaskId, Task>> byService) {
    public static final TaskTable EMPTY = new TaskTable(Table.empty());

    public Optional<Task> get(TaskKey key) {
        return of(key.service()).get(key.task());
    }

    /** The tasks of one service, in ID order. */
    public Table<TaskId, Task> of(ServiceId service) {
        return byService.get(service).orElse(Table.empty());
    }

    /** All tasks, ordered by service. */
    public Stream<Task> values() {
        return byService.values().flatMap(Table::values);
    }

    /** Counts the tasks by iterating over all services. */
    public int size() {
        return byService.values().mapToInt(Table::size).sum();
    }

    public TaskTable with(Task task) {
        return new TaskTable(byService.with(task.service(), of(task.service()).with(task.id(), task)));
    }

    public TaskTable without(TaskKey key) {
        var remaining = of(key.service()).without(key.task());
        return new TaskTable(
                remaining.isEmpty() ? byService.without(key.service()) : byService.with(key.service(), remaining));
    }
}
