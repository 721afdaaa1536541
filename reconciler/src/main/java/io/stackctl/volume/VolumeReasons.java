package io.stackctl.volume;

import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.storage.VolumeRemedies;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Builds the messages that explain why a task waits for a volume. Each names the volume, its node, and the commands
 * that fix the problem.
 */
public final class VolumeReasons {
    private static final int MAX_LISTED_NODES = 5;
    private static final String NO_TARGET =
            "let the service run on that node, because no other node can take the data now";

    private VolumeReasons() {}

    /** The node's host name, or its ID if it has none or was removed. */
    public static String name(ClusterState state, NodeId node) {
        return state.nodes()
                .get(node)
                .map(found -> found.description().hostname())
                .filter(hostname -> !hostname.isEmpty())
                .orElse(node.value());
    }

    /** {@code rejection}: why the scheduler does not use the node. */
    static Advice nodeUnavailable(ClusterState state, String volume, NodeId id, String rejection) {
        var name = name(state, id);
        var prefix = "volume " + volume + " is on node " + name;
        if (isNew(state, volume)) {
            Advice copy = writableCopyReason(rejection);
            return new Advice("node " + name + " " + copy.problem(), copy.remedy());
        }
        var found = state.nodes().get(id);
        if (found.isPresent() && found.get().status().isAliveWithoutSession()) {
            return Advice.of(prefix + ", which receives no updates: "
                    + found.get().status().message());
        }
        var remedies = VolumeRemedies.of(state, volume, id);
        StandbyState standby =
                state.volumes().get(volume).flatMap(LocalVolume::standby).orElse(StandbyState.EMPTY);
        if (standby.copy().isPresent()) {
            String promote = standby.copy().get().outdated()
                    ? "give up the current data: " + restoreHint(state, volume, name)
                            + "try its outdated standby with `stackctl volume promote " + volume + " --force`"
                    : "give up the writes since its standby's last copy with `stackctl volume promote " + volume + "`";
            var standbyNode = new NodeId(standby.copy().get().node());
            if (!SuggestedCommand.isReady(state, id)
                    && !SuggestedCommand.isReady(state, standbyNode)
                    && state.nodes().contains(standbyNode)) {
                String bringBack = "bring back node " + name(state, standbyNode) + ", which has its standby";
                return found.isEmpty()
                        ? Advice.of(prefix + ", which was removed from the cluster", bringBack)
                        : Advice.of(prefix + ", which is down", "bring the node back, or " + bringBack);
            }
            if (found.isEmpty()) {
                return Advice.of(prefix + ", which was removed from the cluster", promote);
            }
            if (found.get().status().state() != Node.State.READY) {
                return Advice.of(prefix + ", which is down", "bring the node back, or " + promote);
            }
            if (found.get().description().engine().isEmpty()) {
                return Advice.of(prefix + ", whose engine does not respond", "start the engine");
            }
            if (found.get().availability() == Node.Availability.DRAIN
                    && standby.failure().isEmpty()) {
                return Advice.of(
                        "volume " + volume + " is waiting to move from the drained node " + name + " to its standby");
            }
        }
        if (found.isEmpty()) {
            return Advice.of(
                    prefix + ", which was removed from the cluster",
                    restoreHint(state, volume, name) + remedies.reclaimOrForget());
        }
        var node = found.get();
        if (node.status().state() != Node.State.READY) {
            return Advice.of(
                    prefix + ", which is down",
                    "bring the node back, or " + restoreHint(state, volume, name)
                            + (VolumeRemedies.mayHaveRejoined(state, id)
                                    ? remedies.reclaimOrForget()
                                    : remedies.forget()));
        }
        if (node.hasAnnouncedShutdown()) {
            return Advice.of(prefix + ", which is shutting down");
        }
        Optional<String> move = new VolumeAdvice(state, volume, id).move();
        String activateOrMove =
                activateHint(state, id) + move.map(text -> ", or " + text).orElse("");
        return switch (node.availability()) {
            case ACTIVE -> Advice.of(prefix + " (" + rejection + ")", move.orElse(NO_TARGET));
            case PAUSE -> Advice.of(prefix + ", which is paused", activateOrMove);
            case DRAIN -> Advice.of(prefix + ", which is drained", activateOrMove);
        };
    }

    /** Whether no node has the volume yet. */
    public static boolean isNew(ClusterState state, String volume) {
        return state.volumes()
                .get(volume)
                .filter(found -> !found.nodes().isEmpty())
                .isEmpty();
    }

    /**
     * The message for a node that cannot run the service, but has the writable copy of uploaded files that a new volume
     * must take over.
     */
    public static Advice writableCopyReason(String rejection) {
        return Advice.of(
                "has the data that tasks wrote to a bind-mounted directory, but cannot run the service: " + rejection,
                "activate the node, keep the bind as it is with `x-bind: upload`, or save the files with"
                        + " `stackctl cp` and remove the service that wrote them");
    }

    private static String activateHint(ClusterState state, NodeId node) {
        return "run `stackctl node update --availability active " + VolumeRemedies.nodeArgument(state, node) + "`";
    }

    /**
     * The remedy that brings the tasks of the node's copy to one of the {@code wanted} nodes; empty if the cluster would
     * refuse every such command.
     */
    public static Optional<String> relocation(ClusterState state, String volume, NodeId from, Predicate<Node> wanted) {
        return new VolumeAdvice(state, volume, from).moveOrJoin(wanted);
    }

    /** The message for a task whose volumes are on different nodes. */
    public static Advice split(ClusterState state, List<LocalVolume> volumes) {
        return Advice.of(
                volumes.stream()
                        .map(volume -> "volume " + volume.name() + " is on " + names(state, volume.nodes()))
                        .collect(Collectors.joining(", and ")),
                "the task needs them on one node"
                        + volumes.reversed().stream()
                                .flatMap(volume -> towardOthers(state, volume, volumes).stream())
                                .findFirst()
                                .map(remedy -> ": " + remedy)
                                .orElse(", but none of them can be moved to the others now"));
    }

    private static Optional<String> towardOthers(ClusterState state, LocalVolume moved, List<LocalVolume> volumes) {
        Predicate<Node> hasAnother =
                node -> volumes.stream().anyMatch(other -> !other.equals(moved) && other.isOn(node.id()));
        return moved.nodes().stream()
                .limit(MAX_LISTED_NODES)
                .flatMap(from -> relocation(state, moved.name(), from, hasAnother).stream())
                .findFirst();
    }

    public static String names(ClusterState state, Collection<NodeId> nodes) {
        int more = nodes.size() - MAX_LISTED_NODES;
        return nodes.stream()
                        .map(node -> name(state, node))
                        .sorted()
                        .limit(MAX_LISTED_NODES)
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }

    static String transferInProgress(ClusterState state, String volume, LocalVolume.Transfer transfer) {
        if (state.volumes()
                .get(volume)
                .flatMap(LocalVolume::standby)
                .flatMap(StandbyState::promotion)
                .isPresent()) {
            return "volume " + volume + " is failing over to its standby on node " + name(state, transfer.to());
        }
        return "volume " + volume + " is being "
                + transfer.from()
                        .map(from -> "moved from node " + name(state, from))
                        .orElse("imported")
                + " to node " + name(state, transfer.to());
    }

    public static Advice restoreInProgress(String volume, LocalVolume.Restore restore) {
        var cancel = "`stackctl backup restore --cancel " + volume + "`";
        if (restore.awaitsNode()) {
            return Advice.of(
                    "volume " + volume + " was on node " + restore.hostname()
                            + ", which has not reconnected since the cluster was restored",
                    "restore its copy with `stackctl backup restore --from "
                            + restore.hostname() + " --node NODE " + volume
                            + "`, or accept the data on the new nodes with "
                            + cancel);
        }
        if (restore.snapshot().isEmpty()) {
            return Advice.of(
                    "volume " + volume + " was on node " + restore.hostname() + " and has no backup",
                    "abandon the data with " + cancel);
        }
        String problem = "volume " + volume + " is being restored from a backup";
        return restore.error().isEmpty()
                ? Advice.of(problem)
                : Advice.of(
                        problem + ", but " + restore.error(),
                        "the restore is retried until you start another one or run " + cancel);
    }

    /** Suggests a restore if the volume has a backup. */
    private static String restoreHint(ClusterState state, String volume, String node) {
        // Without --from, the other replicas would be restored too.
        var from = state.volumes()
                .get(volume)
                .filter(known -> known.nodes().size() > 1)
                .map(_ -> "--from " + node + " ")
                .orElse("");
        return state.backupStatuses()
                        .values()
                        .anyMatch(status -> status.subject().kind() == BackupStatus.Kind.VOLUME
                                && status.subject().name().equals(volume)
                                && status.lastSuccess().isPresent())
                ? "go back to its last backup with `stackctl backup restore " + from + volume + "`, or "
                : "";
    }

    static Advice limitReached(String volume) {
        return Advice.of(
                "volume " + volume + " cannot be created, because the cluster has " + Limits.VOLUMES + " volumes",
                "remove unused ones with `stackctl volume rm`");
    }
}
