package io.stackctl.cli.commands.stack;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.Task;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Summarizes the tasks that are being stopped but are still alive.
 *
 * @param anyReachable whether any of them is on a node that can receive the stop request
 * @param downNodes the names of the down nodes that hold the other tasks
 */
record RemainingTasks(boolean anyReachable, SortedSet<String> downNodes) {
    /** {@code isStopping} selects the services whose tasks are being stopped. */
    static RemainingTasks of(StackStatus status, Predicate<ServiceState> isStopping) {
        boolean anyReachable = false;
        var down = new TreeSet<String>();
        for (var service : status.services()) {
            for (Task task : service.tasks()) {
                if (!task.alive() || !isStopping.test(service)) {
                    continue;
                }
                Optional<Node> node = status.nodes().stream()
                        .filter(candidate -> task.node().equals(Optional.of(candidate.id())))
                        .findFirst();
                if (node.isEmpty() || node.get().status().state() != Node.State.DOWN) {
                    anyReachable = true;
                } else {
                    down.add(node.get().description().hostname());
                }
            }
        }
        return new RemainingTasks(anyReachable, down);
    }
}
