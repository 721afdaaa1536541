package io.stackctl.node.control.request;

import io.stackctl.cluster.Answered;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.NodesNamed;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.ContentBudget;
import io.stackctl.node.control.loop.LogFormatSelector;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.limits.DisasterLimits;
import io.stackctl.node.trust.TrustLimits;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Requests that update and remove nodes. */
public final class NodeRequests {
    private NodeRequests() {}

    /**
     * The result of a node update.
     *
     * @param id the node's full ID
     * @param changed whether the update changed anything
     */
    public record Changed(String id, boolean changed) {}

    private static <T> Request.Planned<T> refused(RequestError.Kind kind, String sentence) {
        return new Request.Planned.Refused<>(RequestError.of(kind, sentence));
    }

    /** Returns the refusal for a name that matches no node or several nodes. */
    private static <T> Request.Planned<T> notOne(NodesNamed found) {
        return found.ambiguity()
                .<Request.Planned<T>>map(sentence -> refused(RequestError.Kind.INVALID, sentence))
                .orElseGet(() -> refused(RequestError.Kind.NOT_FOUND, "node " + found.name() + " not found"));
    }

    /**
     * Updates a node. An empty value leaves its field unchanged.
     *
     * @param force demote a manager even if the remaining managers would have no quorum
     * @param reachable the managers that are currently reachable
     */
    public record Update(
            RequestId id,
            String node,
            Optional<Node.Availability> availability,
            Optional<Node.Role> role,
            Map<String, String> addLabels,
            List<String> removeLabels,
            boolean force,
            SortedSet<NodeId> reachable)
            implements Request<Changed> {
        public Update {
            addLabels = io.stackctl.spec.Immutable.sorted(addLabels);
            removeLabels = List.copyOf(removeLabels);
            reachable = Collections.unmodifiableSortedSet(new TreeSet<>(reachable));
        }

        @Override
        public String reason() {
            return "update node " + node;
        }

        @Override
        public Planned<Changed> plan(ClusterState state, Context context) {
            var found = Lookup.nodes(state, node);
            if (found.only().isEmpty()) {
                return notOne(found);
            }
            var before = found.only().get();
            if (role.equals(Optional.of(Node.Role.WORKER)) && isLastManager(state, before)) {
                return refused(RequestError.Kind.CONFLICT, "attempting to demote the last manager of the swarm");
            }
            if (role.equals(Optional.of(Node.Role.MANAGER)) && before.role() != Node.Role.MANAGER) {
                var unfit = LogFormatSelector.tooOld(state, before)
                        .or(() -> ContentBudget.tooSmall(state, before.description()));
                if (unfit.isPresent()) {
                    return refused(RequestError.Kind.CONFLICT, unfit.get());
                }
            }
            boolean demotes = role.equals(Optional.of(Node.Role.WORKER)) && before.role() == Node.Role.MANAGER;
            if (demotes && !force && !canDecideWithout(state, before, reachable)) {
                return refused(
                        RequestError.Kind.CONFLICT,
                        "can't remove member from the raft: this would result in a loss of quorum");
            }
            var labels = new TreeMap<>(before.labels());
            for (var label : removeLabels) {
                if (labels.remove(label) == null) {
                    return refused(RequestError.Kind.INVALID, "key " + label + " doesn't exist in node's labels");
                }
            }
            labels.putAll(addLabels);
            var now = context.now();
            var after = before.with(availability.orElse(before.availability()), now)
                    .with(role.orElse(before.role()), now)
                    .with(labels, now);
            boolean changed = !after.with(before.status(), before.updatedAt()).equals(before);
            List<Change> changes = changed ? List.of(new Change.PutNode(after)) : List.of();
            return new Planned.Accepted<>(changes, _ -> new Changed(before.id().value(), changed));
        }

        @Override
        public Changed again(Answered result) {
            return new Changed(node, true);
        }
    }

    /**
     * Whether the remaining managers would have a quorum. Without one, nothing could be committed, not even a change
     * that undoes the demotion.
     */
    public static boolean canDecideWithout(ClusterState state, Node demoted, SortedSet<NodeId> reachable) {
        var left = state.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER && !node.id().equals(demoted.id()))
                .toList();
        long there = left.stream().filter(node -> reachable.contains(node.id())).count();
        return there > left.size() / 2;
    }

    private static boolean isLastManager(ClusterState state, Node node) {
        return node.role() == Node.Role.MANAGER
                && state.nodes()
                                .values()
                                .filter(other -> other.role() == Node.Role.MANAGER)
                                .count()
                        == 1;
    }

    /** Removes a node from the cluster, which invalidates its certificate. */
    public record Remove(RequestId id, String node, boolean force) implements Request<String> {
        @Override
        public String reason() {
            return "remove node " + node;
        }

        @Override
        public Planned<String> plan(ClusterState state, Context context) {
            var found = Lookup.nodes(state, node);
            if (found.only().isEmpty()) {
                return notOne(found);
            }
            var gone = found.only().get();
            if (gone.role() == Node.Role.MANAGER) {
                return refused(
                        RequestError.Kind.CONFLICT,
                        "node " + gone.id() + " is a cluster manager and is a member of the raft cluster. It must be"
                                + " demoted to worker before removal");
            }
            if (gone.status().state() == Node.State.READY && !force) {
                return refused(RequestError.Kind.CONFLICT, "node " + gone.id() + " is not down and can't be removed");
            }
            var settings = state.settings()
                    .withRemovedNode(gone.id(), context.now().plus(shutOut(state, gone)), context.now());
            return new Planned.Accepted<>(
                    List.of(new Change.RemoveNode(gone.id()), new Change.PutSettings(settings)),
                    _ -> gone.id().value());
        }

        /**
         * Returns how long a removed node stays blocked. Without the block, managers would accept it as a new node
         * while its certificate is valid, and that certificate may predate a reduction of the certificate lifetime. A
         * former manager may have the CA key on disk and can issue itself a certificate at any time.
         */
        private static Duration shutOut(ClusterState state, Node gone) {
            if (gone.incarnation() > 1) {
                return DisasterLimits.MANAGER_SHUT_OUT;
            }
            var life = state.trust().map(Trust::certificateLife).orElse(Trust.CERTIFICATE_LIFE);
            var longest = life.compareTo(Trust.CERTIFICATE_LIFE) > 0 ? life : Trust.CERTIFICATE_LIFE;
            return longest.plus(TrustLimits.CLOCK_SKEW_REFUSED);
        }

        @Override
        public String again(Answered result) {
            return node;
        }
    }
}
