package io.stackctl.node.member;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.backup.manager.RepositoryRecovery;
import io.stackctl.node.control.api.BackupMessages;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.request.RestoredState;
import io.stackctl.node.member.host.HostAddresses;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.member.peer.NodeEndpoint;
import io.stackctl.node.store.BackupFile;
import io.stackctl.node.store.BackupLabel;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.RestoredLog;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.wire.proto.RestoreOptionsMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Restores a backup to disk, with this host as the cluster's only manager. */
public final class ClusterRestore {
    private final NodeConfig config;

    public ClusterRestore(NodeConfig config) {
        this.config = config;
    }

    public record RestoreResult(
            NodeIdentity identity, BackupLabel label, RestoredState cluster, List<String> warnings) {}

    /** The host must not belong to a cluster. A failed restore leaves nothing behind. */
    public RestoreResult run(Path backup, RestoreOptionsMessage options)
            throws StatusException, StoreException, InterruptedException {
        var listenAddress = listenAddress(options);
        var address = address(options, listenAddress);
        try {
            NodeEndpoint.checkAvailable(listenAddress);
        } catch (IOException bindFailure) {
            throw refused(String.valueOf(bindFailure.getMessage()));
        }
        if (!options.hasRepository()) {
            return write(
                    prepare(
                            content(backup, BackupMessages.passphrase(options.getPassphrase())),
                            options,
                            listenAddress,
                            address,
                            Optional.empty()),
                    Optional.empty());
        }
        try (var recovery = new RepositoryRecovery(
                options.getRepository(), config.dataDirectory().resolve(Membership.IMAGES))) {
            return write(
                    prepare(recovery.download(), options, listenAddress, address, Optional.of(recovery)),
                    Optional.of(recovery));
        } catch (IOException failure) {
            throw new StoreException("cannot download the backup: " + failure.getMessage(), failure);
        }
    }

    private static RestoreResult prepare(
            BackupFile.Content content,
            RestoreOptionsMessage options,
            PeerAddress listenAddress,
            PeerAddress address,
            Optional<RepositoryRecovery> recovery)
            throws StatusException {
        var label = content.label();
        try {
            var requestedNode = Optional.of(options.getNode()).filter(name -> !name.isEmpty());
            var cluster = RestoredState.of(
                    content.state(), requestedNode, label.manager(), address.toString(), Instant.now());
            if (recovery.isPresent()) {
                cluster =
                        cluster.onNewHost(new NodeId(new RandomIds().next()), recovery.get()::keepsNode, Instant.now());
            }
            var self = cluster.self();
            var identity = new NodeIdentity(label.cluster(), self.id(), self.incarnation(), listenAddress, address);
            return new RestoreResult(
                    identity,
                    label,
                    cluster,
                    recovery.map(RepositoryRecovery::warnings).orElse(List.of()));
        } catch (RestoredState.NotInBackup unknown) {
            throw ClusterInit.invalid(String.valueOf(unknown.getMessage()));
        }
    }

    private RestoreResult write(RestoreResult restored, Optional<RepositoryRecovery> recovery) throws StoreException {
        var directory = config.dataDirectory();
        // Without an identity, any existing files are left over from an incomplete attempt.
        DataFiles.wipe(directory);
        var identity = restored.identity;
        try {
            if (recovery.isPresent()) {
                recovery.get().installImages(restored.cluster.state());
            }
            RestoredLog.write(
                    directory.resolve(Membership.RAFT),
                    new Peer(identity.node(), identity.incarnation()),
                    restored.cluster.state());
            // Write the identity last, so that a directory with an identity is always complete.
            identity.write(directory);
            return restored;
        } catch (StoreException failed) {
            DataFiles.wipe(directory);
            throw failed;
        } catch (IOException failure) {
            DataFiles.wipe(directory);
            throw new StoreException("cannot store the images: " + failure.getMessage(), failure);
        }
    }

    private static BackupFile.Content content(Path backup, io.stackctl.node.store.Passphrase passphrase)
            throws StoreException {
        try {
            return BackupFile.read(backup, passphrase);
        } catch (IOException failure) {
            throw new StoreException("cannot read the backup: " + failure.getMessage(), failure);
        }
    }

    private static PeerAddress listenAddress(RestoreOptionsMessage options) throws StatusException {
        try {
            return HostAddresses.resolveListenAddress(options.getListenAddress());
        } catch (HostAddresses.InvalidAddressException failure) {
            throw ClusterInit.invalid(String.valueOf(failure.getMessage()));
        }
    }

    private static PeerAddress address(RestoreOptionsMessage options, PeerAddress listenAddress)
            throws StatusException {
        try {
            return HostAddresses.resolveAdvertiseAddress(options.getAdvertiseAddress(), listenAddress);
        } catch (HostAddresses.InvalidAddressException failure) {
            throw ClusterInit.invalid(String.valueOf(failure.getMessage()));
        }
    }

    private static StatusException refused(String message) {
        return Status.FAILED_PRECONDITION.withDescription(message).asException();
    }
}
