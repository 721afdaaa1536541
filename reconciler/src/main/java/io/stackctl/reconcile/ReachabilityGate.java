package io.stackctl.reconcile;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Delays a task's start until the nodes on its networks know where it is, or until a timeout. A container may open or
 * accept connections as soon as it starts.
 */
final class ReachabilityGate {
    private final TickDraft draft;

    /** Tasks that were scheduled together have the same result, which takes a visit to each node of the network. */
    private final Map<Scheduled, Boolean> applied = new LinkedHashMap<>();

    private record Scheduled(NetworkId network, Revision revision) {}

    /** An instance is valid for one stage that adds no gateways. */
    ReachabilityGate(TickDraft draft) {
        this.draft = draft;
    }

    /** The revision to record on a task that is scheduled now. */
    static Revision placementRevision(TickDraft draft, Task task) {
        return task.addresses().isEmpty() ? Revision.ZERO : draft.revision();
    }

    /**
     * Whether the nodes on the task's networks have applied the revision that scheduled the task, or the timeout has
     * passed.
     */
    boolean mayStart(Service service, Task task) {
        if (task.placed().equals(Revision.ZERO) || task.node().isEmpty()) {
            return true;
        }
        var until = task.status().at().plus(Limits.ACKNOWLEDGE_WITHIN);
        if (!draft.now().isBefore(until) || isApplied(task)) {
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
    private boolean isApplied(Task task) {
        for (var address : task.addresses()) {
            if (!applied.computeIfAbsent(new Scheduled(address.network(), task.placed()), this::isApplied)) {
                return false;
            }
        }
        return true;
    }

    private boolean isApplied(Scheduled scheduled) {
        var nodes = draft.state()
                .networks()
                .get(scheduled.network())
                .orElseThrow()
                .gateways()
                .keySet();
        return nodes.size() <= 1
                || nodes.stream()
                        .allMatch(node -> draft.hasApplied(node, scheduled.revision()) || draft.outOfSync(node));
    }
}
