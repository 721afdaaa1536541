package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.NodesNamed;
import io.stackctl.cluster.PlainNetworks;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.ContentBudget;
import io.stackctl.node.control.loop.LogFormatSelector;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.limits.DisasterRecoveryLimits;
import io.stackctl.node.trust.TrustLimits;
import java.time.Duration;
import java.util.ArrayList;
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
    public record UpdateResult(String id, boolean changed) {}

    private static <T> Request.Planned<T> refused(RequestError.Kind kind, String message) {
        return new Request.Planned.Refused<>(RequestError.of(kind, message));
    }

    /** Returns the refusal for a name that matches no node or several nodes. */
    private static <T> Request.Planned<T> lookupRefusal(NodesNamed found) {
        return found.ambiguity()
                .<Request.Planned<T>>map(message -> refused(RequestError.Kind.INVALID, message))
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
            implements Request<UpdateResult> {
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
        public Planned<UpdateResult> plan(ClusterState state, Context context) {
            var found = Lookup.nodes(state, node);
            if (found.only().isEmpty()) {
                return lookupRefusal(found);
            }
            var before = found.only().get();
            if (role.equals(Optional.of(Node.Role.WORKER)) && isLastManager(state, before)) {
                return refused(RequestError.Kind.CONFLICT, "attempting to demote the last manager of the swarm");
            }
            if (role.equals(Optional.of(Node.Role.MANAGER)) && before.role() != Node.Role.MANAGER) {
                var problem = LogFormatSelector.tooOldReason(state, before)
                        .or(() -> ContentBudget.heapTooSmallReason(state, before.description()));
                if (problem.isPresent()) {
                    return refused(RequestError.Kind.CONFLICT, problem.get());
                }
            }
            boolean demotes = role.equals(Optional.of(Node.Role.WORKER)) && before.role() == Node.Role.MANAGER;
            if (demotes && !force && !hasQuorumWithout(state, before, reachable)) {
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
            return new Planned.Accepted<>(
                    changes, _ -> new UpdateResult(before.id().value(), changed));
        }

        @Override
        public UpdateResult replyToRetry(RequestResult result) {
            return new UpdateResult(node, true);
        }
    }

    /**
     * Whether the remaining managers would have a quorum. Without a quorum, nothing could be committed, not even a
     * change that undoes the demotion.
     */
    public static boolean hasQuorumWithout(ClusterState state, Node demoted, SortedSet<NodeId> reachable) {
        var remaining = state.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER && !node.id().equals(demoted.id()))
                .toList();
        long reachableCount =
                remaining.stream().filter(node -> reachable.contains(node.id())).count();
        return reachableCount > remaining.size() / 2;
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
                return lookupRefusal(found);
            }
            var target = found.only().get();
            // A caller that gave the ID gets the ID, as from Docker; the hostname may be ambiguous then.
            String name = node.equals(target.description().hostname())
                    ? node
                    : target.id().value();
            if (target.role() == Node.Role.MANAGER) {
                return refused(
                        RequestError.Kind.CONFLICT,
                        "node " + name + " is a cluster manager and is a member of the raft cluster. It must be"
                                + " demoted to worker before removal: stackctl node demote " + name);
            }
            if (target.status().state() == Node.State.READY && !force) {
                return refused(
                        RequestError.Kind.CONFLICT,
                        "node " + name
                                + " is not down and can't be removed; move its tasks with `stackctl node update --availability drain --wait "
                                + name
                                + "`, run `stackctl swarm leave` on it, and try again. To stop its tasks and remove it now, run `stackctl node rm --force "
                                + name + "`");
            }
            var settings = state.settings()
                    .withRemovedNode(target.id(), context.now().plus(blockDuration(state, target)), context.now());
            var changes = new ArrayList<Change>(
                    List.of(new Change.RemoveNode(target.id()), new Change.PutSettings(settings)));
            changes.addAll(PlainNetworks.recordExposure(state));
            return new Planned.Accepted<>(changes, _ -> target.id().value());
        }

        /**
         * Returns how long a removed node stays blocked. Without the block, managers would accept it as a new node
         * while its certificate is valid. That certificate may predate a reduction of the certificate lifetime, so the
         * block lasts at least the default lifetime. A former manager is blocked for longer, because it may have the CA
         * key on disk and can issue itself a certificate at any time.
         */
        private static Duration blockDuration(ClusterState state, Node target) {
            if (target.incarnation() > 1) {
                return DisasterRecoveryLimits.MANAGER_BLOCK_DURATION;
            }
            var lifetime = state.trust().map(Trust::certificateLife).orElse(Trust.CERTIFICATE_LIFE);
            var maxLifetime = lifetime.compareTo(Trust.CERTIFICATE_LIFE) > 0 ? lifetime : Trust.CERTIFICATE_LIFE;
            return maxLifetime.plus(TrustLimits.MAX_CLOCK_SKEW);
        }

        @Override
        public String replyToRetry(RequestResult result) {
            return node;
        }
    }
}
