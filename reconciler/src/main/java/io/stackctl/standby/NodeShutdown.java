package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides how long a host that is shutting down waits for the cluster, and the cluster for that host. */
public final class NodeShutdown {
    /** How long tasks keep serving on the host while their successors are prepared elsewhere. */
    public static final Duration MOVE_TIMEOUT = Duration.ofSeconds(30);

    /** How long they keep serving while their volumes are copied. A spot VM has 30 s, which must also cover their stop and the last changes. */
    public static final Duration SWITCHOVER_TIMEOUT = Duration.ofSeconds(10);

    /** How long a slow reboot takes, with firmware checks and updates. */
    public static final Duration REBOOT_TIMEOUT = Duration.ofMinutes(15);

    private NodeShutdown() {}

    public static boolean isInProgress(Node node) {
        return node.hasAnnouncedShutdown() && node.status().state() == Node.State.READY;
    }

    /** Whether the host's tasks have ended, and no handover of a volume needs it as its source, its target or a manager. */
    public static boolean mayPowerOff(ClusterState state, Node node, Instant now) {
        if (hasTasks(state, node)) {
            return false;
        }
        // Other hosts that are shutting down need a quorum and an undisturbed leader to finish.
        Predicate<NodeId> needsThisNode = id -> node.role() == Node.Role.MANAGER || id.equals(node.id());
        return StandbyGroups.located(state).stream()
                .filter(group -> isHandingOver(state, group, now))
                .flatMap(group -> Stream.concat(
                        group.source().stream(),
                        StandbyTargets.standbyNode(group.volumes().getFirst()).stream()))
                .noneMatch(needsThisNode);
    }

    private static boolean hasTasks(ClusterState state, Node node) {
        Optional<NodeId> id = Optional.of(node.id());
        return state.tasks()
                .values()
                .anyMatch(task -> task.alive() && task.node().equals(id));
    }

    private static boolean isHandingOver(ClusterState state, StandbyGroup group, Instant now) {
        if (!isSourceShuttingDown(state, group)) {
            return false;
        }
        return group.volumes().stream().anyMatch(volume -> volume.transfer().isPresent())
                || StandbyWork.switchoverTarget(state, new StandbyTargets(state), group, now)
                        .isPresent()
                || FinalCopies.isAwaited(state, group, now);
    }

    static boolean isSourceShuttingDown(ClusterState state, StandbyGroup group) {
        return group.source()
                .flatMap(state.nodes()::get)
                .filter(NodeShutdown::isInProgress)
                .isPresent();
    }

    /** Whether announced shutdowns cost the managers their quorum. Any node may then shut down without being able to announce it. */
    public static boolean endsQuorum(ClusterState state) {
        List<Node> managers = state.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER)
                .toList();
        long staying = managers.stream()
                .filter(node -> !node.hasAnnouncedShutdown() && node.status().state() != Node.State.DOWN)
                .count();
        return managers.stream().anyMatch(Node::hasAnnouncedShutdown) && staying <= managers.size() / 2;
    }
}
