package io.stackctl.node.member;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.node.control.api.BackupMessages;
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
import java.util.Optional;

/** Restores a backup to disk, with this host as the cluster's only manager. */
public final class ClusterRestore {
    private final NodeConfig config;

    public ClusterRestore(NodeConfig config) {
        this.config = config;
    }

    public record Restored(NodeIdentity identity, BackupLabel label, RestoredState cluster) {}

    /** The host must not belong to a cluster. A failed restore leaves nothing behind. */
    public Restored run(Path backup, RestoreOptionsMessage options) throws StatusException, StoreException {
        var passphrase = BackupMessages.passphrase(options.getPassphrase());
        var listen = listen(options);
        var address = address(options, listen);
        try {
            NodeEndpoint.check(listen);
        } catch (IOException taken) {
            throw refused(String.valueOf(taken.getMessage()));
        }
        var content = content(backup, passphrase);
        var label = content.label();
        try {
            var wanted = Optional.of(options.getNode()).filter(name -> !name.isEmpty());
            var cluster = RestoredState.of(content.state(), wanted, label.manager(), address.toString(), Instant.now());
            var self = cluster.self();
            var identity = new NodeIdentity(label.cluster(), self.id(), self.incarnation(), listen, address);
            return written(new Restored(identity, label, cluster));
        } catch (RestoredState.NotInBackup unknown) {
            throw ClusterInit.invalid(String.valueOf(unknown.getMessage()));
        }
    }

    private Restored written(Restored restored) throws StoreException {
        var directory = config.dataDirectory();
        // Without an identity, any existing files are left over from an incomplete attempt.
        DataFiles.wipe(directory);
        var identity = restored.identity;
        try {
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

    private static PeerAddress listen(RestoreOptionsMessage options) throws StatusException {
        try {
            return HostAddresses.listening(options.getListenAddress());
        } catch (HostAddresses.InvalidAddressException unclear) {
            throw ClusterInit.invalid(String.valueOf(unclear.getMessage()));
        }
    }

    private static PeerAddress address(RestoreOptionsMessage options, PeerAddress listen) throws StatusException {
        try {
            return HostAddresses.advertised(options.getAdvertiseAddress(), listen);
        } catch (HostAddresses.InvalidAddressException unclear) {
            throw ClusterInit.invalid(String.valueOf(unclear.getMessage()));
        }
    }

    private static StatusException refused(String sentence) {
        return Status.FAILED_PRECONDITION.withDescription(sentence).asException();
    }
}
