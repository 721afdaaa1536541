package io.stackctl.cli.commands.node;

import io.stackctl.cli.client.Responses;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.DrainedServers;
import io.stackctl.rollout.Evictions;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayList;
import java.util.List;

/** Names the services whose tasks a drain stops without replacing them. */
final class DrainWarnings {
    private DrainWarnings() {}

    /** {@code onNode} has the node's tasks from before the drain. */
    static List<String> of(Responses.Tasks onNode) {
        var warnings = new ArrayList<String>();
        for (var service : onNode.services()) {
            ServiceSpec spec = service.spec();
            boolean runs = service.tasks().stream()
                    .filter(task -> !isMovedAsServer(onNode, spec, task))
                    .anyMatch(task -> task.alive() && task.shouldRun() && task.desired() != Desired.READY);
            if (runs
                    && spec.restart().condition() == Restart.Condition.NONE
                    && !spec.mode().onEachNode()) {
                if (spec.mode().job() || ProjectLifecycle.isOneShot(spec)) {
                    warnings.add("the drain interrupts " + spec.name() + ", which is not retried");
                } else if (!followsStandby(spec)) {
                    warnings.add("the drain stops the tasks of " + spec.name()
                            + " on this node, and its restart policy allows no replacement. " + remedy(spec));
                }
            }
        }
        return warnings;
    }

    private static boolean isMovedAsServer(Responses.Tasks onNode, ServiceSpec service, Task task) {
        return DrainedServers.appliesTo(service)
                && DrainedServers.isServer(onNode.specs().getOrDefault(task.spec(), service), task);
    }

    private static boolean followsStandby(ServiceSpec spec) {
        return StandbyPolicy.isDeclaredIn(spec.labels()) || spec.labels().containsKey(StandbyPolicy.WRITER_LABEL);
    }

    private static String remedy(ServiceSpec spec) {
        String command = "`stackctl " + Evictions.startArguments(spec) + "`";
        return ProjectLifecycle.applies(spec)
                ? "Once they have stopped, run " + command + ". With `restart: unless-stopped`, they move by themselves"
                : "Run " + command + " to start them again";
    }
}
