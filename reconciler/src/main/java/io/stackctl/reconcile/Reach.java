package io.stackctl.reconcile;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;

/**
 * A program may call others, and be called, from its first moment on. So before it starts, the nodes that share a network with
 * it know where it is, as far as they can be waited for.
 */
final class Reach {
    private Reach() {}

    /** What a task that is placed now remembers of that. */
    static Revision placedIn(Draft draft, Task task) {
        return draft.state().settings().joinsNodes() && !task.addresses().isEmpty() ? draft.revision() : Revision.ZERO;
    }

    /** Whether those nodes follow the revision in which the task was placed, or were given their time to. */
    static boolean known(Draft draft, Service service, Task task) {
        if (task.placed().equals(Revision.ZERO) || task.node().isEmpty()) {
            return true;
        }
        var until = task.status().at().plus(Limits.ACKNOWLEDGE_WITHIN);
        if (!draft.now().isBefore(until) || followed(draft, task)) {
            return true;
        }
        draft.wakeAt(service, until);
        draft.keepAwake(service);
        return false;
    }

    /** A network that only one node has concerns nobody else. */
    private static boolean followed(Draft draft, Task task) {
        for (var given : task.addresses()) {
            var gateways =
                    draft.state().networks().get(given.network()).orElseThrow().gateways();
            if (gateways.size() > 1) {
                for (NodeId node : gateways.keySet()) {
                    if (!draft.follows(node, task.placed()) && !draft.behind(node)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }
}
