package io.stackctl.node.member;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.backup.AbsentVolumes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.backup.manager.RepositoryRecovery;
import io.stackctl.node.control.api.BackupMessages;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.request.RestoredState;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.member.host.HostAddresses;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.member.peer.NodeEndpoint;
import io.stackctl.node.store.BackupFile;
import io.stackctl.node.store.BackupLabel;
import io.stackctl.node.store.LogFormat;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.RestoredLog;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.wire.BackupCodec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.proto.RestoreOptionsMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** Restores a backup to disk, with this host as the cluster's only manager. */
public final class ClusterRestore {
    private final NodeConfig config;
    private final Function<Owner, ContainerRuntime> engines;

    public ClusterRestore(NodeConfig config, Function<Owner, ContainerRuntime> engines) {
        this.config = config;
        this.engines = engines;
    }

    /**
     * A restored cluster.
     *
     * @param sources describes the backup of each volume copy that the cluster will restore
     * @param missingVolumes the volumes and host directories that services need, and that only an operator can bring back
     */
    public record RestoreResult(
            NodeIdentity identity,
            BackupLabel label,
            RestoredState cluster,
            List<String> warnings,
            List<String> sources,
            List<String> missingVolumes) {}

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
            var content = content(backup, BackupMessages.passphrase(options.getPassphrase()));
            var restored = prepare(content, options, listenAddress, address, Optional.empty());
            return write(() -> guardVolumes(content.state(), restored));
        }
        try (var recovery = new RepositoryRecovery(
                options.getRepository(), config.dataDirectory().resolve(Membership.IMAGES))) {
            var restored = prepare(recovery.download(), options, listenAddress, address, Optional.of(recovery));
            return write(() -> {
                recovery.installImages(restored.cluster.state());
                return restored;
            });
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
                // The replaced manager is listed among the removed nodes, with the address that it had.
                var former = content.state().nodes().get(cluster.self().id()).orElseThrow();
                cluster = cluster.onNewHost(
                        former, new NodeId(new RandomIds().next()), recovery.get()::keepsNode, Instant.now());
            }
            cluster = cluster.with(List.of(new Change.PutSettings(settings(cluster.state(), requestedTime(options)))));
            var self = cluster.self();
            var identity = new NodeIdentity(label.cluster(), self.id(), self.incarnation(), listenAddress, address);
            var warnings = new ArrayList<>(cluster.standbyWarnings());
            recovery.ifPresent(found -> warnings.addAll(found.warnings()));
            var missing = new ArrayList<>(AbsentVolumes.withoutBackup(cluster.state()));
            recovery.ifPresent(found -> missing.addAll(found.lostDirectories()));
            return new RestoreResult(
                    identity,
                    label,
                    cluster,
                    warnings,
                    recovery.map(RepositoryRecovery::sources).orElse(List.of()),
                    missing);
        } catch (RestoredState.NotInBackup | DecodeException unknown) {
            throw ClusterInit.invalid(String.valueOf(unknown.getMessage()));
        }
    }

    private static Optional<Instant> requestedTime(RestoreOptionsMessage options) throws DecodeException {
        return options.getRepository().hasAt()
                ? Optional.of(BackupCodec.time(options.getRepository().getAt()))
                : Optional.empty();
    }

    /** Begins a new line of backups, and turns volume failover off. This daemon is the only manager, so the format may rise. */
    static ClusterSettings settings(ClusterState state, Optional<Instant> requestedTime) {
        var now = Instant.now();
        ClusterSettings saved = state.settings();
        // The last backups are inherited even if this host's clock is behind the one that dated them.
        Instant until = state.backupStatuses()
                .values()
                .flatMap(status -> status.lastSuccess().stream())
                .reduce(now, BinaryOperator.maxBy(Comparator.naturalOrder()));
        if (requestedTime.isPresent()) {
            until = Collections.min(List.of(until, requestedTime.get()));
        }
        return saved.withFormat(LogFormat.written(saved))
                .withBackupLines(saved.backupLines().forked(now, until))
                .waitingForVolumes(true);
    }

    private RestoreResult guardVolumes(ClusterState saved, RestoreResult restored) throws IOException {
        try (var runtime = engines.apply(new Owner(restored.identity.cluster(), restored.identity.node()))) {
            return HostVolumes.guard(
                    saved, restored, new UsedVolumes(DataFiles.volumes(config.dataDirectory()), runtime.volumes()));
        } catch (RuntimeFailure failure) {
            throw new IOException("cannot check this host's volumes: " + failure.getMessage(), failure);
        }
    }

    /** Writes the files that accompany the Raft data, and returns the cluster to store. */
    private interface Preparation {
        RestoreResult run() throws IOException;
    }

    private RestoreResult write(Preparation preparation) throws StoreException {
        var directory = config.dataDirectory();
        // Without an identity, any existing files are left over from an incomplete attempt.
        DataFiles.wipe(directory);
        try {
            var restored = preparation.run();
            var identity = restored.identity;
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
            throw new StoreException("nothing was restored: " + failure.getMessage(), failure);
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
