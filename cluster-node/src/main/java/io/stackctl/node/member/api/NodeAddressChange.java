package io.stackctl.node.member.api;

import io.grpc.StatusException;
import io.stackctl.node.dataplane.ClientPathFile;
import io.stackctl.node.dataplane.rules.ClientPath;
import io.stackctl.node.member.ClusterInit;
import io.stackctl.node.member.DataFiles;
import io.stackctl.node.member.Membership;
import io.stackctl.node.member.host.HostAddresses;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.member.peer.KnownManagers;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.wire.proto.MoveNodeRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/**
 * A change of a node's addresses that keeps its identity. The other nodes learn of it when the node connects, which
 * needs neither cluster state nor a quorum, so it works before or after the host's address changes.
 *
 * @param identity the node's new identity
 * @param manager the manager to contact; empty to use the known managers
 * @param routingMode how the node routes published ports; empty for no change
 */
public record NodeAddressChange(
        NodeIdentity identity, Optional<PeerAddress> manager, Optional<ClientPath> routingMode) {
    /** Validates the request before anything changes. */
    public static NodeAddressChange of(MoveNodeRequest request, NodeIdentity before) throws StatusException {
        try {
            var listen = listen(request, before);
            var next = before.withAddresses(listen, address(request, before, listen));
            return new NodeAddressChange(
                    request.getDataPathAddress().isEmpty()
                            ? next
                            : next.withDataPath(HostAddresses.dataPath(request.getDataPathAddress(), next.address())),
                    manager(request),
                    routingMode(request));
        } catch (HostAddresses.InvalidAddressException failure) {
            throw ClusterInit.invalid(String.valueOf(failure.getMessage()));
        }
    }

    private static PeerAddress listen(MoveNodeRequest request, NodeIdentity before)
            throws HostAddresses.InvalidAddressException {
        if (!request.getListenAddress().isEmpty()) {
            return HostAddresses.resolveListenAddress(request.getListenAddress());
        }
        boolean listensOnAdvertised =
                before.listen().host().equals(before.address().host());
        if (request.getAdvertiseAddress().isEmpty() || !listensOnAdvertised) {
            return before.listen();
        }
        // The node listened only on its old advertise address, which the host no longer has.
        var next = HostAddresses.resolveAdvertiseAddress(request.getAdvertiseAddress(), before.listen());
        return before.listen().withHost(next.host());
    }

    private static PeerAddress address(MoveNodeRequest request, NodeIdentity before, PeerAddress listen)
            throws HostAddresses.InvalidAddressException {
        if (!request.getAdvertiseAddress().isEmpty()) {
            return HostAddresses.resolveAdvertiseAddress(request.getAdvertiseAddress(), listen);
        }
        boolean samePort = before.address().port() == before.listen().port();
        return samePort ? new PeerAddress(before.address().host(), listen.port()) : before.address();
    }

    private static Optional<PeerAddress> manager(MoveNodeRequest request) throws StatusException {
        if (request.getManager().isEmpty()) {
            return Optional.empty();
        }
        var manager = PeerAddress.parse(request.getManager())
                .filter(address -> !address.host().isEmpty())
                .orElseThrow(() -> ClusterInit.invalid(
                        "invalid manager address " + request.getManager() + ": expected HOST:PORT"));
        return Optional.of(manager);
    }

    private static Optional<ClientPath> routingMode(MoveNodeRequest request) throws StatusException {
        if (request.getPublishedPorts().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(ClientPath.parse(request.getPublishedPorts())
                .orElseThrow(() -> ClusterInit.invalid("invalid routing mode for published ports: "
                        + request.getPublishedPorts() + ": expected nftables or proxy")));
    }

    /** Saves the change to disk, so that the node uses the new addresses even after a crash. */
    public void write(NodeConfig config) throws StoreException {
        try {
            if (manager.isPresent()) {
                KnownManagers.write(config.dataDirectory().resolve(Membership.MANAGERS), List.of(manager.get()));
            }
            // Clear the suspension and the recorded address: with this command, the operator confirms that this host is
            // the real node, not a clone, and that its address is correct.
            Files.deleteIfExists(DataFiles.seenAddress(config.dataDirectory()));
            Files.deleteIfExists(DataFiles.suspension(config.dataDirectory()));
            if (routingMode.isPresent()) {
                new ClientPathFile(DataFiles.routingMode(config.dataDirectory())).choose(routingMode.get());
            }
        } catch (IOException failure) {
            throw new StoreException("cannot save the node's new settings: " + failure.getMessage(), failure);
        }
        identity.write(config.dataDirectory());
    }
}
