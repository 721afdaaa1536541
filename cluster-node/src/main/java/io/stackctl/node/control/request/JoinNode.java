package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.node.control.loop.ContentBudget;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.loop.Risk;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.plan.Consent;
import io.stackctl.plan.PlainTextHazards;
import io.stackctl.plan.Planned;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Platform;
import java.util.List;
import java.util.Optional;

/**
 * Adds a node that presented a valid join token.
 *
 * @param address the advertised address, as HOST:PORT
 * @param heapBytes see {@link Node.Description}
 * @param dataPathAddress the address for overlay traffic; empty for the advertised one
 */
public record JoinNode(
        RequestId id,
        NodeId node,
        Node.Role role,
        Node.Availability availability,
        String hostname,
        String address,
        long heapBytes,
        String dataPathAddress,
        Consent consent)
        implements Request<Boolean> {
    @Override
    public String reason() {
        return "join node " + node;
    }

    @Override
    public Planned<Boolean> plan(ClusterState state, Context context) {
        if (state.nodes().contains(node)) {
            return new Planned.Refused<>(
                    RequestError.of(RequestError.Kind.ALREADY_EXISTS, "node " + node + " has already joined"));
        }
        if (state.nodes().size() >= NodeLimits.MAX_NODES) {
            return new Planned.Refused<>(RequestError.of(
                    RequestError.Kind.CONFLICT,
                    "the cluster has reached its limit of " + NodeLimits.MAX_NODES
                            + " nodes: remove unused nodes with \"stackctl node rm\", or join another cluster"));
        }
        var description = new Node.Description(
                hostname,
                new Platform("", ""),
                0,
                0,
                Immutable.emptyMap(),
                1,
                Optional.empty(),
                heapBytes,
                Optional.empty(),
                false,
                HostNetworks.NONE,
                List.of(),
                "",
                "",
                List.of(),
                List.of());
        var tooSmall = role == Node.Role.MANAGER
                ? ContentBudget.heapTooSmallReason(state, description)
                : Optional.<String>empty();
        if (tooSmall.isPresent()) {
            return new Planned.Refused<>(RequestError.of(RequestError.Kind.CONFLICT, tooSmall.get()));
        }
        var newNode = new Node(
                node,
                1,
                role,
                availability,
                Immutable.emptyMap(),
                description,
                new Node.NodeStatus(Node.State.UNKNOWN, "", address),
                context.now(),
                context.now());
        // Only the agent stores a data path, once it has found that the host supports one.
        Node expected = newNode.with(description.with(Optional.of(new DataPath(dataPathAddress, 0))), context.now());
        return new Planned.Accepted<>(List.of(new Change.PutNode(newNode)), _ -> true)
                .with(new Risk(PlainTextHazards.ofJoin(state, expected), consent, Risk.AcceptedBy.OPTION));
    }

    @Override
    public Boolean replyToRetry(RequestResult result) {
        return true;
    }
}
