package io.stackctl.node.trust;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import java.net.SocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/*
 * gRPC's server cannot close a single connection. A handler in the listening socket's pipeline therefore records each
 * accepted connection before gRPC gets it, and each gRPC call records the connection's owner under its remote address.
 */
/** Tracks the connections to a node's port, so that they can be closed when a node or client loses access. */
final class PeerConnections {
    private final ConcurrentMap<SocketAddress, Channel> open = new ConcurrentHashMap<>();
    private final ConcurrentMap<SocketAddress, Owner> owners = new ConcurrentHashMap<>();

    /** Connections on which a caller was authorized as a manager and may still be served as a manager. */
    private final Set<SocketAddress> managerConnections = ConcurrentHashMap.newKeySet();

    /** The grant under which each client connection's first call was authorized. */
    private final ConcurrentMap<SocketAddress, Grant> grants = new ConcurrentHashMap<>();

    private record Owner(CertificateHolder holder, Instant expires) {
        boolean isAuthorized(ClusterState state, Instant now, boolean usedAsManager, Optional<Grant> granted) {
            return now.isBefore(expires)
                    && switch (holder) {
                        case Subject subject ->
                            (subject.role() == Node.Role.MANAGER && subject.mayBeManager(state))
                                    || (!usedAsManager && state.nodes().contains(subject.node()));
                        case Operator operator ->
                            state.trust()
                                    .flatMap(trust -> trust.client(operator.id()))
                                    .filter(client -> now.isBefore(client.expires()))
                                    .filter(client ->
                                            granted.map(client.grant()::equals).orElse(true))
                                    .isPresent();
                        case DockerApiServerSubject _ -> false;
                    };
        }
    }

    /** Returns the handler for the listening socket's pipeline. */
    ChannelInboundHandlerAdapter connectionTracker() {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                if (message instanceof Channel connection) {
                    add(connection);
                }
                context.fireChannelRead(message);
            }
        };
    }

    private void add(Channel connection) {
        var address = connection.remoteAddress();
        if (address == null) {
            return;
        }
        open.put(address, connection);
        var _ = connection.closeFuture().addListener(_ -> {
            open.remove(address, connection);
            owners.remove(address);
            managerConnections.remove(address);
            grants.remove(address);
        });
    }

    void recordOwner(SocketAddress address, CertificateHolder owner, Instant expires) {
        if (open.containsKey(address)) {
            owners.put(address, new Owner(owner, expires));
        }
    }

    /** Records a client's grant. If it changes, the connection is closed, so that no stream outlives its authorization. */
    void recordGrant(SocketAddress address, Grant grant) {
        if (open.containsKey(address)) {
            grants.putIfAbsent(address, grant);
        }
    }

    /** Records that the connection is used by a manager. Returns false if that was already known. */
    boolean recordManager(SocketAddress address) {
        return open.containsKey(address) && managerConnections.add(address);
    }

    /**
     * Closes the connections of callers that were removed or demoted, or whose certificates expired. A former manager
     * keeps a connection that it has never used as a manager, because it needs to request a worker certificate.
     */
    void closeUnauthorized(ClusterState state, Instant now) {
        if (state.settings().id().isEmpty()) {
            // This manager has no cluster state yet. Close nothing, because the state will arrive over one of these
            // connections.
            return;
        }
        for (Map.Entry<SocketAddress, Owner> entry : new ArrayList<>(owners.entrySet())) {
            var connection = open.get(entry.getKey());
            if (connection != null
                    && !entry.getValue()
                            .isAuthorized(
                                    state,
                                    now,
                                    managerConnections.contains(entry.getKey()),
                                    Optional.ofNullable(grants.get(entry.getKey())))) {
                closeNow(connection);
            }
        }
    }

    /** Closes the socket directly, bypassing the HTTP/2 handler, which would otherwise wait for calls in flight. */
    private static void closeNow(Channel connection) {
        var lowest = connection.pipeline().firstContext();
        var _ = lowest == null ? connection.close() : lowest.close();
    }
}
