package io.stackctl.view;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Computes the DNS names that one service contributes to one network. */
final class ServiceDnsNames {

    private ServiceDnsNames() {}

    /**
     * Maps the service's name and aliases, with and without the {@code tasks.} prefix, to the addresses of its serving
     * tasks. If none is serving, uses the starting tasks, because programs look up each other and themselves before
     * they listen. If there are none of those either, the names remain with no address, so that clients get an empty
     * response instead of an unknown name.
     */
    static SortedMap<String, List<Ipv4Address>> of(
            ServiceSpec spec, NetworkAttachment attachment, NetworkId network, Table<TaskId, Task> tasks) {
        var serving = serving(tasks);
        var addresses = sortedAddresses(serving.isEmpty() ? starting(tasks) : serving, network);
        var names = new TreeMap<String, List<Ipv4Address>>();
        for (var name : attachment.names(spec.name())) {
            names.put(name, addresses);
            names.put("tasks." + name, addresses);
        }
        return names;
    }

    /** The tasks that the load balancers send traffic to, in ID order. */
    static List<Task> serving(Table<TaskId, Task> tasks) {
        return select(tasks, task -> task.serving() instanceof Serving.InRotation && task.alive());
    }

    /**
     * The tasks that accept only traffic forwarded by other nodes: tasks that are draining their connections, and tasks
     * that will serve once their node is ready to accept such traffic.
     */
    static List<Task> forwardedOnly(Table<TaskId, Task> tasks) {
        return select(
                tasks,
                task -> task.alive()
                        && (task.isTerminating()
                                || (task.serving() instanceof Serving.Pending pending && pending.entering())));
    }

    /** The tasks whose process is running and that will serve once they are healthy. */
    private static List<Task> starting(Table<TaskId, Task> tasks) {
        return select(tasks, ServiceDnsNames::isStarting);
    }

    static boolean isStarting(Task task) {
        return task.serving() instanceof Serving.Pending
                && task.shouldRun()
                && (task.phase() == Phase.STARTING || task.phase() == Phase.RUNNING)
                && !task.status().processExited();
    }

    private static List<Task> select(Table<TaskId, Task> tasks, Predicate<Task> filter) {
        var selected = new ArrayList<Task>();
        for (var task : tasks) {
            if (filter.test(task)) {
                selected.add(task);
            }
        }

        return selected;
    }

    static List<Ipv4Address> sortedAddresses(List<Task> tasks, NetworkId network) {
        var addresses = new ArrayList<Ipv4Address>(tasks.size());
        for (var task : tasks) {
            addressOn(task, network).ifPresent(addresses::add);
        }
        Collections.sort(addresses);
        return List.copyOf(addresses);
    }

    private static Optional<Ipv4Address> addressOn(Task task, NetworkId network) {
        for (var taskAddress : task.addresses()) {
            if (taskAddress.network().equals(network)) {
                return Optional.of(taskAddress.address());
            }
        }
        return Optional.empty();
    }
}
