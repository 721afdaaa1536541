package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.standby.NodeShutdown;
import io.stackctl.standby.StandbyGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Recognizes the expected effects of an announced reboot, for which the node's own notification is enough. The state
 * does not record a node's return, so it is inferred from a change of a ready node after its tasks or copies stopped.
 */
record Reboots(ClusterState state, Instant now) {
    /** Limits the inference, because other changes of a node look like a return too. */
    private static final Duration LONGEST_EFFECT = NodeShutdown.REBOOT_TIMEOUT.plus(ProblemLimits.START_AFTER_REBOOT);

    /** Makes an overdue reboot another occurrence, so that webhooks learn that it is no longer routine. */
    Problem escalateIfOverdue(Problem problem) {
        boolean overdue = problem.kind() == ProblemKind.NODE_DOWN
                && state.nodes()
                        .get(new NodeId(problem.id()))
                        .filter(node -> node.hasAnnouncedShutdown() && !isRebooting(node.id()))
                        .isPresent();
        if (!overdue) {
            return problem;
        }
        return new Problem(
                problem.kind(),
                problem.id(),
                1,
                problem.severity(),
                problem.subject(),
                problem.stack(),
                "its host was shut down, and has not returned within " + NodeShutdown.REBOOT_TIMEOUT.toMinutes()
                        + " minutes",
                problem.remedy(),
                problem.since());
    }

    boolean explainsOutage(Service service, Slot slot) {
        return SlotTasks.all(state.tasks().of(service.id())).stream()
                .anyMatch(slotTasks -> slotTasks.slot().equals(slot) && explainsOutage(slotTasks));
    }

    /** Whether a reboot stopped the slot's task, and nothing has gone wrong with its successor. */
    boolean explainsOutage(SlotTasks slotTasks) {
        Task next = slotTasks.newest();
        if (!next.alive() || next.status().typedError().isPresent()) {
            return false;
        }
        for (Task task : slotTasks.tasks().reversed()) {
            if (task.phase().failure()) {
                return false;
            }
            if (task.node().filter(this::isRebooting).isPresent()) {
                return true;
            }
            if (task.status().runningSince().isPresent() && !task.id().equals(next.id())) {
                return isRestartingAfter(task, next);
            }
        }
        return false;
    }

    private boolean isRestartingAfter(Task stopped, Task next) {
        Instant stoppedAt = stopped.status().at();
        boolean unplaced = next.node().isEmpty();
        Duration allowed = unplaced ? ProblemLimits.OUTAGE_GRACE : ProblemLimits.START_AFTER_REBOOT;
        return stopped.phase().terminal()
                && now.isBefore(stoppedAt.plus(LONGEST_EFFECT))
                && stopped.node()
                        .filter(node -> hasJustReturned(node, stoppedAt, allowed))
                        .isPresent();
    }

    /** Whether a global service that no node accepts ran on a node that is rebooting. */
    boolean explainsLackOfNodes(Service service) {
        return state.tasks()
                .of(service.id())
                .values()
                .anyMatch(task -> task.node().filter(this::isRebooting).isPresent());
    }

    /** Whether a node with a copy of the group is rebooting, or the first copy after its return is still due. */
    boolean explainsStandbyDefect(StandbyGroup group) {
        Optional<StandbyState.Copy> copy = group.standby().copy();
        var nodes = new TreeSet<NodeId>();
        group.source().ifPresent(nodes::add);
        copy.ifPresent(found -> nodes.add(new NodeId(found.node())));
        if (nodes.stream().anyMatch(node -> !isRebooting(node) && ready(node).isEmpty())) {
            return false;
        }
        // After a switchover, the rebooting node has only the old copy, but may be the only place for the next one.
        group.standby().redundantOn().forEach(node -> nodes.add(new NodeId(node)));
        group.volumes().forEach(volume -> nodes.addAll(volume.copies().keySet()));
        return nodes.stream().anyMatch(this::isRebooting)
                || copy.filter(found -> awaitsNextCopy(group, found, List.copyOf(nodes)))
                        .isPresent();
    }

    private boolean awaitsNextCopy(StandbyGroup group, StandbyState.Copy copy, List<NodeId> nodes) {
        return !group.isStale(copy.dataAt(), now.minus(LONGEST_EFFECT))
                && nodes.stream()
                        .anyMatch(node -> hasJustReturned(node, copy.dataAt(), ProblemLimits.START_AFTER_REBOOT));
    }

    /** A failover without loss follows either a shutdown or the failure of an engine, which is still reported. */
    boolean explainsFailover(StandbyState.Failover failover) {
        var from = new NodeId(failover.from());
        boolean works = ready(from).flatMap(node -> node.description().engine()).isPresent();
        return failover.lossless() && (isRebooting(from) || works);
    }

    private boolean isRebooting(NodeId id) {
        return state.nodes()
                .get(id)
                .filter(Node::hasAnnouncedShutdown)
                .filter(node -> now.isBefore(node.updatedAt().plus(NodeShutdown.REBOOT_TIMEOUT)))
                .isPresent();
    }

    private boolean hasJustReturned(NodeId id, Instant leftAt, Duration allowed) {
        return ready(id)
                .filter(node -> node.availability() == Node.Availability.ACTIVE)
                .map(Node::updatedAt)
                .filter(changedAt -> changedAt.isAfter(leftAt) && now.isBefore(changedAt.plus(allowed)))
                .isPresent();
    }

    private Optional<Node> ready(NodeId id) {
        return state.nodes().get(id).filter(node -> node.status().state() == Node.State.READY);
    }
}
