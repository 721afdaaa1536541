package io.stackctl.reconcile;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;

/**
 * Delays a task's start until the nodes on its networks know where it is, or until a timeout. A container may open or
 * accept connections as soon as it starts.
 */
final class ReachabilityGate {
    private ReachabilityGate() {}

    /** The revision to record on a task that is scheduled now. */
    static Revision placementRevision(TickDraft draft, Task task) {
        return draft.state().settings().supportsMultiNodeNetworks()
                        && !task.addresses().isEmpty()
                ? draft.revision()
                : Revision.ZERO;
    }

    /**
     * Whether the nodes on the task's networks have applied the revision that scheduled the task, or the timeout has
     * passed.
     */
    static boolean mayStart(TickDraft draft, Service service, Task task) {
        if (task.placed().equals(Revision.ZERO) || task.node().isEmpty()) {
            return true;
        }
        var until = task.status().at().plus(Limits.ACKNOWLEDGE_WITHIN);
        if (!draft.now().isBefore(until) || isApplied(draft, task)) {
            return true;
        }
        draft.wakeAt(service, until);
        draft.keepAwake(service);
        return false;
    }

    /**
     * Whether the nodes on the task's networks have applied the revision that scheduled it. Out-of-sync nodes, and
     * networks that exist on only one node, are ignored.
     */
    private static boolean isApplied(TickDraft draft, Task task) {
        for (var address : task.addresses()) {
            var gateways = draft.state()
                    .networks()
                    .get(address.network())
                    .orElseThrow()
                    .gateways();
            if (gateways.size() > 1) {
                for (NodeId node : gateways.keySet()) {
                    if (!draft.hasApplied(node, task.placed()) && !draft.outOfSync(node)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }
}
