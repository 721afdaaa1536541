package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.StackLock;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.Task;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stops the services of a compose project in reverse dependency order before its stack is removed. A removal deletes
 * all DNS names at once, so a service could otherwise not reach its database while it shuts down.
 */
record OrderedStop(CommandContext context, ClusterClient client, WaitOptions options) {
    /**
     * A stop that fails or times out does not prevent the removal, which must also work when the cluster is in safe
     * mode or the stack is quarantined.
     */
    void run(List<String> stacks, StackLock lock) throws ClusterException, InterruptedException {
        var ordered = new ArrayList<String>();
        for (var stack : stacks) {
            if (client.services(Optional.of(stack), List.of()).services().stream()
                    .anyMatch(OrderedStop::isRunningWithDependencies)) {
                ordered.add(stack);
            }
        }
        if (ordered.isEmpty()) {
            return;
        }
        // A removal that is refused must leave the stacks running.
        client.checkRemoval(stacks, lock);
        var wait = new StopWait(context, client, options);
        for (var stack : ordered) {
            try {
                var stopped = client.operations().operate(Operation.STOP, List.of(stack));
                for (var target : OperationProgress.targets(stopped, "stop")) {
                    wait.run(target.awaited(), stopped.revision());
                }
            } catch (ClusterException failure) {
                context.printNotice("removing all services of " + stack + " at once: " + failure.getMessage());
            }
        }
    }

    private static boolean isRunningWithDependencies(ServiceState service) {
        return ProjectLifecycle.applies(service.spec())
                && service.spec().dependencies().isPresent()
                && service.tasks().stream().anyMatch(Task::alive);
    }
}
