package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.reason.SyncState;
import io.stackctl.node.io.Strings;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.wire.ConditionReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts a node's reports about itself into changes. A report from an unknown node does not create that node. */
final class NodeReports {
    private NodeReports() {}

    static List<Change> sessionStarted(
            ClusterState state, NodeId id, Node.Description description, String address, Instant now) {
        return state.nodes().get(id).stream()
                .map(node -> node.with(mergeHello(node.description(), description), now)
                        .with(Node.NodeStatus.ready(address, node.status().sync()), now))
                // Write only nodes that really changed: every node reconnects after a leader change, and each changed
                // node makes the reconciler examine its services.
                .filter(node -> state.nodes()
                        .get(id)
                        .filter(existing ->
                                existing.with(existing.status(), now).equals(node))
                        .isEmpty())
                .<Change>map(Change.PutNode::new)
                .toList();
    }

    /**
     * A Hello message omits the fields that were added after the agent's minimum format, and a daemon that has just started
     * may not know its data path yet. A daemon that was not downgraded sends its full description right afterward. Keep the
     * known values until then, or every new session would briefly disconnect the node from the overlay networks.
     */
    private static Node.Description mergeHello(Node.Description existing, Node.Description hello) {
        if (hello.maxLogFormat() < existing.maxLogFormat()) {
            return hello.withUnrecordedVolumes(List.of());
        }
        var reported = hello.withTooLargeToDouble(existing.tooLargeToDouble())
                .withUnrecordedVolumes(existing.unrecordedVolumes());
        if (reported.dataPath().isEmpty()) {
            return reported.with(existing.dataPath())
                    .withServiceAddresses(existing.serviceAddresses())
                    .with(existing.networks())
                    .withAttached(existing.attached())
                    .withSyncError(existing.syncError())
                    .withVersion(existing.version());
        }
        boolean bypassChosen =
                existing.dataPath().filter(DataPath::bypassChosen).isPresent();
        return reported.with(reported.dataPath().map(path -> path.withBypassChosen(bypassChosen)));
    }

    /**
     * Stores the announced shutdown in the cluster state, so that the next leader also waits for the node. The stopping
     * daemon may be the current leader.
     */
    static List<Change> daemonStopped(ClusterState state, NodeId id, Instant returnDeadline, Instant now) {
        return state.nodes().get(id).stream()
                .filter(node -> !node.hasAnnouncedShutdown())
                .<Change>map(node -> new Change.PutNode(node.with(
                        new Node.NodeStatus(
                                node.status().state(),
                                "its daemon was stopped",
                                node.status().address(),
                                Optional.of(returnDeadline)),
                        now)))
                .toList();
    }

    /** Records whether a connected node's host is shutting down. */
    static List<Change> hostShutdown(ClusterState state, NodeId id, boolean announced, Instant now) {
        SyncState sync = announced ? SyncState.SHUTTING_DOWN : SyncState.IN_SYNC;
        return state.nodes().get(id).stream()
                .filter(node -> node.hasAnnouncedShutdown() != announced)
                .<Change>map(node -> new Change.PutNode(
                        node.with(Node.NodeStatus.ready(node.status().address(), sync), now)))
                .toList();
    }

    /** A node whose engine is down cannot list its volumes, so it keeps the known ones. */
    static List<Change> descriptionReported(ClusterState state, NodeId id, Node.Description reported, Instant now) {
        Optional<Node> node = state.nodes().get(id);
        if (node.isEmpty()) {
            return List.of();
        }
        Node.Description stored = node.get().description();
        List<String> volumes = (reported.engine().isPresent() ? reported : stored).unrecordedVolumes();
        Node.Description next = reported.withUnrecordedVolumes(unrecorded(state, volumes));
        return next.equals(stored)
                ? List.of()
                : List.of(new Change.PutNode(node.get().with(next, now)));
    }

    /** Omits the recorded volumes, so that those of the cluster's own tasks cause no write. */
    private static List<String> unrecorded(ClusterState state, List<String> volumes) {
        var kept = new ArrayList<String>();
        int room = NodeLimits.MAX_UNRECORDED_VOLUME_CHARACTERS;
        for (String name : volumes) {
            if (!name.isEmpty() && name.length() <= room && !state.volumes().contains(name)) {
                kept.add(name);
                room -= name.length();
            }
        }
        return kept;
    }

    /** A condition's start time comes from the leader's clock, because the node's clock may be the problem. */
    static List<Change> conditionsReported(ClusterState state, NodeId id, ConditionReport report, Instant now) {
        var node = state.nodes().get(id);
        if (node.isEmpty()) {
            return List.of();
        }
        var stored = node.get().conditions();
        var next = new ArrayList<NodeCondition>();
        for (var kind : NodeCondition.Kind.values()) {
            var existing = stored.stream()
                    .filter(condition -> condition.kind() == kind)
                    .findFirst();
            var reported = report.problems().get(kind);
            if (reported != null) {
                String message = Strings.truncate(reported.text(), NodeCondition.MAX_MESSAGE_LENGTH);
                // Formats before 14 did not store where the remedy starts, so only another text is a change.

                next.add(existing.filter(known -> known.message().equals(message))
                        .orElseGet(() -> new NodeCondition(
                                kind,
                                reported.truncatedTo(message),
                                existing.map(NodeCondition::since).orElse(now))));
            } else if (report.undecided().contains(kind)) {
                existing.ifPresent(next::add);
            }
        }
        return next.equals(stored)
                ? List.of()
                : List.of(new Change.PutNode(node.get().withConditions(next, now)));
    }
}
