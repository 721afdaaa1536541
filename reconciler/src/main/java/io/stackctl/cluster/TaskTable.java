package io.stackctl.cluster;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * All tasks, grouped by service. A service's task table stays the same object until a transaction changes it, so a
 * reader can skip an unchanged service with one identity comparison. The counts are derived from {@code byService}, so
 * that a deploy need not scan all tasks. They cover only tasks that have not ended, and entries with a count of zero
 * are omitted.
 *
 * @param wantedByNode for each node, the number of its tasks that the managers still want to run
 * @param addressesByNetwork the number of addresses that the tasks of each service hold on each network
 */
public record TaskTable(
        Table<ServiceId, Table<TaskId, Task>> byService,
        Table<NodeId, Integer> wantedByNode,
        Table<NetworkId, Table<ServiceId, Integer>> addressesByNetwork) {
    public static final TaskTable EMPTY = new TaskTable(Table.empty(), Table.empty(), Table.empty());

    public TaskTable(Table<ServiceId, Table<TaskId, Task>> byService) {
        this(byService, computeCounts(byService));
    }

    private TaskTable(Table<ServiceId, Table<TaskId, Task>> byService, TaskTable counts) {
        this(byService, counts.wantedByNode, counts.addressesByNetwork);
    }

    private static TaskTable computeCounts(Table<ServiceId, Table<TaskId, Task>> byService) {
        var counts = EMPTY;
        for (var tasks : byService) {
            for (var task : tasks) {
                counts = counts.withAdjustedCounts(task, 1);
            }
        }
        return counts;
    }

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

    public TaskTable with(Task task) {
        var tasks = of(task.service());
        var old = tasks.get(task.id());
        var counts = old.isEmpty()
                ? withAdjustedCounts(task, 1)
                : affectSameCounts(old.get(), task)
                        ? this
                        : withAdjustedCounts(old.get(), -1).withAdjustedCounts(task, 1);
        return new TaskTable(byService.with(task.service(), tasks.with(task.id(), task)), counts);
    }

    public TaskTable without(TaskKey key) {
        var remaining = of(key.service()).without(key.task());
        return new TaskTable(
                remaining.isEmpty() ? byService.without(key.service()) : byService.with(key.service(), remaining),
                get(key).map(old -> withAdjustedCounts(old, -1)).orElse(this));
    }

    private static boolean affectSameCounts(Task one, Task other) {
        return one.alive() == other.alive()
                && one.shouldRun() == other.shouldRun()
                && one.node().equals(other.node())
                && one.addresses().equals(other.addresses());
    }

    /** Adds {@code change} to the counts that include the task. Leaves {@code byService} unchanged. */
    private TaskTable withAdjustedCounts(Task task, int change) {
        if (!task.alive()) {
            return this;
        }
        var networks = addressesByNetwork;
        for (var address : task.addresses()) {
            var services = plus(networks.get(address.network()).orElse(Table.empty()), task.service(), change);
            networks = services.isEmpty()
                    ? networks.without(address.network())
                    : networks.with(address.network(), services);
        }
        var nodes = task.node().filter(_ -> task.shouldRun()).map(node -> plus(wantedByNode, node, change));
        return new TaskTable(byService, nodes.orElse(wantedByNode), networks);
    }

    private static <K extends Comparable<K>> Table<K, Integer> plus(Table<K, Integer> counts, K key, int change) {
        int sum = counts.get(key).orElse(0) + change;
        return sum == 0 ? counts.without(key) : counts.with(key, sum);
    }
}
