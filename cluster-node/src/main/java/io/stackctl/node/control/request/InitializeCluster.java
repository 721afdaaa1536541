package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.store.LogFormat;
import io.stackctl.node.store.UnlockKey;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Platform;
import io.stackctl.spec.Subnet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The first transaction of a cluster, which creates its settings and its first node.
 *
 * @param address the address that this node advertises to other nodes
 * @param unlockKey empty if autolock is off
 * @param dataPathPort the UDP port for overlay network traffic
 * @param dataPathRange the range from which each node gets its address on the network that carries routing mesh traffic
 *     between nodes
 * @param wireguardPort the UDP port for encrypted network traffic; 0 for the default
 */
public record InitializeCluster(
        RequestId id,
        ClusterId cluster,
        NodeId node,
        int incarnation,
        String hostname,
        String address,
        Node.Availability availability,
        List<Subnet> addressPools,
        int poolPrefix,
        int taskHistory,
        Duration nodeDownAfter,
        Trust trust,
        Optional<UnlockKey> unlockKey,
        int dataPathPort,
        Subnet dataPathRange,
        int wireguardPort)
        implements Request<Boolean> {
    /** The error for a node that is already in a cluster, worded as in Docker. */
    public static final String ALREADY_MEMBER =
            "This node is already part of a swarm. Use \"stackctl swarm leave\" to leave"
                    + " this swarm and join another one.";

    public InitializeCluster {
        addressPools = List.copyOf(addressPools);
    }

    @Override
    public String reason() {
        return "initialize cluster " + cluster;
    }

    @Override
    public Planned<Boolean> plan(ClusterState state, Context context) {
        if (state.settings().id().isPresent()) {
            return new Planned.Refused<>(RequestError.of(RequestError.Kind.ALREADY_EXISTS, ALREADY_MEMBER));
        }
        var contentKey = ContentVault.newKey();
        var settings = new ClusterSettings(
                        Optional.of(cluster),
                        LogFormat.HIGHEST,
                        taskHistory,
                        addressPools,
                        poolPrefix,
                        Optional.empty(),
                        nodeDownAfter,
                        Optional.of(contentKey))
                .withDataPathPort(dataPathPort)
                .withDataPathRange(dataPathRange)
                .withWireguardPort(wireguardPort)
                .withLogRotation(true)
                .withImageCleanup(true);
        var description = new Node.Description(
                hostname, new Platform("", ""), 0, 0, Immutable.emptyMap(), LogFormat.HIGHEST, Optional.empty());
        var firstNode = new Node(
                node,
                incarnation,
                Node.Role.MANAGER,
                availability,
                Immutable.emptyMap(),
                description,
                new Node.NodeStatus(Node.State.UNKNOWN, "", address),
                context.now(),
                context.now());
        var trustWithUnlockKey = trust.withUnlockKey(unlockKey.map(key -> UnlockKeys.seal(contentKey, key)));
        return new Planned.Accepted<>(
                List.of(
                        new Change.PutSettings(settings.waitingForVolumes(true)),
                        new Change.PutTrust(trustWithUnlockKey),
                        new Change.PutNode(firstNode)),
                _ -> true);
    }

    @Override
    public Boolean replyToRetry(RequestResult result) {
        return true;
    }
}
