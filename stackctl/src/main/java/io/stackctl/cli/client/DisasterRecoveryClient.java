package io.stackctl.cli.client;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.BackupCodec;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.proto.BackupLabelMessage;
import io.stackctl.wire.proto.BackupRequest;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.RecoverClusterRequest;
import io.stackctl.wire.proto.RepositoryRestoreMessage;
import io.stackctl.wire.proto.RestoreClusterReply;
import io.stackctl.wire.proto.RestoreClusterRequest;
import io.stackctl.wire.proto.RestoreOptionsMessage;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Backs up, restores and recovers a cluster. Calls behave as in {@link ClusterClient}. */
public final class DisasterRecoveryClient {
    private final Channel channel;

    DisasterRecoveryClient(Channel channel) {
        this.channel = channel;
    }

    /** Describes the contents of a backup. {@code manager} is the hostname of the node that created it. */
    public record BackupMetadata(
            String cluster,
            long revision,
            Instant takenAt,
            String manager,
            int nodes,
            int stacks,
            int services,
            int secrets,
            int configs) {}

    /** A request to restore a cluster on this host. Empty strings select the daemon's defaults. */
    public record Restore(String passphrase, String advertiseAddress, String listenAddress, String node) {
        /** Omits the secret passphrase. */
        @Override
        public String toString() {
            return "Restore[" + advertiseAddress + "]";
        }
    }

    /**
     * The result of a restore.
     *
     * @param removedManagers the managers that were removed from the cluster
     * @param unlockKey empty unless autolock is enabled
     */
    public record RestoreResult(
            String node,
            BackupMetadata metadata,
            List<String> removedManagers,
            SwarmClient.Token workerToken,
            String unlockKey,
            List<String> warnings,
            List<String> sources,
            List<String> missingVolumes) {
        /** Omits the secret key. */
        @Override
        public String toString() {
            return "RestoreResult[" + node + ", " + metadata + "]";
        }
    }

    /**
     * Selects the backup to restore from a repository, and the restore options. {@code requiredNodes} is how many nodes must be
     * ready before a volume is restored.
     */
    public record RepositorySource(
            BackupClient.Access access,
            String cluster,
            Optional<Instant> at,
            int requiredNodes,
            boolean keepWorkers,
            boolean readOnly) {}

    /** The result of a recovery. {@code removedManagers} lists the managers that were removed from the cluster. */
    public record RecoveryResult(
            String node, String cluster, List<String> removedManagers, SwarmClient.Token workerToken) {}

    /** Starts a backup, which is streamed as the feed is read. */
    public BackupFeed backup(String passphrase) {
        return new BackupFeed(ControlGrpc.newBlockingV2Stub(channel)
                .backup(BackupRequest.newBuilder().setPassphrase(passphrase).build()));
    }

    /**
     * Restores a backup on the local daemon.
     *
     * @throws IOException if the backup cannot be read
     */
    public RestoreResult restore(Restore request, InputStream backup)
            throws ClusterException, IOException, InterruptedException {
        var stub = DaemonGrpc.newBlockingV2Stub(channel)
                .withDeadlineAfter(Limits.RESTORE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        return send(stub, options(request).build(), backup);
    }

    /** Restores from a repository. The call has no deadline, because the daemon downloads the stored images. */
    public RestoreResult restore(Restore request, RepositorySource source)
            throws ClusterException, IOException, InterruptedException {
        var repository = RepositoryRestoreMessage.newBuilder()
                .setAccess(source.access().toMessage())
                .setCluster(source.cluster())
                .setNodes(source.requiredNodes())
                .setKeepWorkers(source.keepWorkers())
                .setReadOnly(source.readOnly());
        source.at().ifPresent(time -> repository.setAt(BackupCodec.toMessage(time)));
        return send(
                DaemonGrpc.newBlockingV2Stub(channel),
                options(request).setRepository(repository).build(),
                InputStream.nullInputStream());
    }

    private static RestoreOptionsMessage.Builder options(Restore request) {
        return RestoreOptionsMessage.newBuilder()
                .setPassphrase(request.passphrase())
                .setAdvertiseAddress(request.advertiseAddress())
                .setListenAddress(request.listenAddress())
                .setNode(request.node());
    }

    private static RestoreResult send(
            DaemonGrpc.DaemonBlockingV2Stub stub, RestoreOptionsMessage options, InputStream backup)
            throws ClusterException, IOException, InterruptedException {
        var call = stub.restoreCluster();
        try {
            boolean open = call.write(
                    RestoreClusterRequest.newBuilder().setOptions(options).build());
            for (var chunk = readChunk(backup); open && !chunk.isEmpty(); chunk = readChunk(backup)) {
                open = call.write(
                        RestoreClusterRequest.newBuilder().setContent(chunk).build());
            }
            if (open) {
                call.halfClose();
            }
            return toRestoreResult(readReply(call));
        } catch (StatusException failure) {
            throw Calls.toClusterException(failure);
        } catch (IOException | InterruptedException aborted) {
            call.cancel("the backup upload was aborted", aborted);
            throw aborted;
        }
    }

    private static ByteString readChunk(InputStream backup) throws IOException {
        return ByteString.copyFrom(backup.readNBytes(Limits.BACKUP_CHUNK_BYTES));
    }

    private static RestoreClusterReply readReply(BlockingClientCall<RestoreClusterRequest, RestoreClusterReply> call)
            throws StatusException, ClusterException, InterruptedException {
        var reply = call.read();
        if (reply == null) {
            throw new ClusterException(
                    ClusterException.Reason.OTHER,
                    "the daemon ended the restore without a response; check its log for the cause");
        }
        return reply;
    }

    private static RestoreResult toRestoreResult(RestoreClusterReply reply) {
        return new RestoreResult(
                reply.getNodeId(),
                metadata(reply.getLabel()),
                List.copyOf(reply.getDroppedList()),
                new SwarmClient.Token(reply.getWorkerToken(), reply.getAddress()),
                reply.getUnlockKey(),
                List.copyOf(reply.getWarningsList()),
                List.copyOf(reply.getSourcesList()),
                List.copyOf(reply.getMissingVolumesList()));
    }

    static BackupMetadata metadata(BackupLabelMessage metadata) {
        return new BackupMetadata(
                metadata.getClusterId(),
                metadata.getRevision(),
                Nanos.instant(metadata.getTakenAt()),
                metadata.getManagerName(),
                metadata.getNodes(),
                metadata.getStacks(),
                metadata.getServices(),
                metadata.getSecrets(),
                metadata.getConfigs());
    }

    /** Makes the connected manager the only manager of its cluster. */
    public RecoveryResult recover() throws ClusterException {
        var request = RecoverClusterRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .build();
        return Calls.once(() -> {
            var reply = DaemonGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(Limits.RECOVER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .recoverCluster(request);
            return new RecoveryResult(
                    reply.getNodeId(),
                    reply.getClusterId(),
                    List.copyOf(reply.getDroppedList()),
                    new SwarmClient.Token(reply.getWorkerToken(), reply.getAddress()));
        });
    }
}
