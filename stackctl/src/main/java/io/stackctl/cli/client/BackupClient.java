package io.stackctl.cli.client;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.cli.client.VolumeClient.Progress;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.BackupCodec;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.AddBackupRepositoryRequest;
import io.stackctl.wire.proto.BackupCoverageMessage;
import io.stackctl.wire.proto.BackupSelector;
import io.stackctl.wire.proto.BackupsGrpc;
import io.stackctl.wire.proto.CancelRestoreRequest;
import io.stackctl.wire.proto.CreateBackupRequest;
import io.stackctl.wire.proto.DescribeBackupsRequest;
import io.stackctl.wire.proto.PruneBackupsRequest;
import io.stackctl.wire.proto.RemoveBackupRepositoryRequest;
import io.stackctl.wire.proto.ResticAccess;
import io.stackctl.wire.proto.RestoreBackupRequest;
import io.stackctl.wire.proto.UpdateBackupRepositoryRequest;
import io.stackctl.wire.proto.VolumeProgress;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The client for backups in restic repositories. The calls that open a repository may take hours, so they have no
 * deadline and are not retried.
 */
public final class BackupClient {
    private final Channel channel;

    /**
     * The location and credentials of a repository. {@code caCertificate} is PEM, or empty to use the host's root
     * certificates.
     */
    public record Access(
            String location, String passphrase, Map<String, String> credentials, Optional<String> caCertificate) {
        ResticAccess toMessage() {
            return ResticAccess.newBuilder()
                    .setLocation(location)
                    .setPassword(passphrase)
                    .addAllEnvironment(Pairs.toMessages(credentials))
                    .setCaCertificate(caCertificate.orElse(""))
                    .build();
        }

        /** Omits all fields, because even the location may contain a password. */
        @Override
        public String toString() {
            return "Access";
        }
    }

    /**
     * Selects the snapshots that match all of the criteria that are present.
     *
     * @param target a stack, volume or service
     * @param id a backup's ID, or a prefix of a snapshot's ID
     * @param at excludes later snapshots
     * @param cluster a prefix of the ID of the cluster that took the snapshot
     * @param node the node that took the snapshot
     */
    public record Selector(
            Optional<String> target,
            Optional<String> repository,
            Optional<String> id,
            Optional<Instant> at,
            Optional<String> cluster,
            Optional<String> node) {
        /** Returns a selector that treats {@code target} as a backup ID. */
        public Selector targetAsId() {
            return new Selector(Optional.empty(), repository, target, at, cluster, node);
        }

        BackupSelector toMessage() {
            var message = BackupSelector.newBuilder();
            target.ifPresent(message::setTarget);
            repository.ifPresent(message::setRepository);
            id.ifPresent(message::setId);
            cluster.ifPresent(message::setCluster);
            node.ifPresent(message::setNode);
            at.ifPresent(time -> message.setAt(BackupCodec.toMessage(time)));
            return message.build();
        }
    }

    /**
     * A request to restore volumes.
     *
     * @param node where to put the data; if absent, the manager chooses
     * @param asStack another stack whose volumes receive the data
     */
    public record Restore(
            Selector backup, Optional<String> node, Optional<String> asStack, boolean detach, boolean skipSpaceCheck) {}

    /** The ID that the snapshots of one backup share. */
    public record BackupId(String value) {}

    BackupClient(Channel channel) {
        this.channel = channel;
    }

    public void addRepository(
            String name,
            Access access,
            BackupRepository.Mode mode,
            Optional<String> defaultPolicy,
            boolean replace,
            Progress progress)
            throws ClusterException, InterruptedException {
        var request = AddBackupRepositoryRequest.newBuilder()
                .setName(name)
                .setAccess(access.toMessage())
                .setMode(BackupCodec.toMessage(mode))
                .setReplace(replace);
        defaultPolicy.ifPresent(request::setDefaultPolicy);
        progress.committed(awaitCommitted(streamingStub().addBackupRepository(request.build()), progress)
                .orElseThrow(BackupClient::unconfirmedError));
    }

    /** An absent setting keeps its value. An empty string removes the default policy. */
    public void updateRepository(String name, Optional<BackupRepository.Mode> mode, Optional<String> defaultPolicy)
            throws ClusterException, InterruptedException {
        var request = UpdateBackupRepositoryRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setName(name);
        mode.ifPresent(other -> request.setMode(BackupCodec.toMessage(other)));
        defaultPolicy.ifPresent(request::setDefaultPolicy);
        Calls.withRetries(() -> stub().updateBackupRepository(request.build()));
    }

    public void removeRepository(String name) throws ClusterException, InterruptedException {
        var request = RemoveBackupRepositoryRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setName(name)
                .build();
        Calls.withRetries(() -> stub().removeBackupRepository(request));
    }

    public BackupOverview describe() throws ClusterException, InterruptedException {
        return Calls.withRetries(() -> {
            var reply = stub().describeBackups(DescribeBackupsRequest.getDefaultInstance());
            var repositories = new ArrayList<BackupRepository>();
            for (var message : reply.getRepositoriesList()) {
                repositories.add(BackupCodec.read(message));
            }
            var statuses = new ArrayList<BackupStatus>();
            for (var message : reply.getStatusesList()) {
                statuses.add(BackupCodec.read(message));
            }
            for (var message : reply.getChecksList()) {
                statuses.add(BackupCodec.read(message));
            }
            return new BackupOverview(
                    repositories,
                    statuses,
                    reply.getRestoresList().stream()
                            .map(restore -> new BackupOverview.Restore(
                                    restore.getVolume(), restore.getNode(), restore.getError(), restore.getNoBackup()))
                            .toList(),
                    reply.hasCoverage() ? Optional.of(coverage(reply.getCoverage())) : Optional.empty());
        });
    }

    private static BackupOverview.Coverage coverage(BackupCoverageMessage message) {
        List<BackupOverview.Gap> gaps = message.getGapsList().stream()
                .map(gap -> new BackupOverview.Gap(
                        gap.getName(),
                        gap.getStack(),
                        gap.getServicesList(),
                        gap.getNodesList(),
                        gap.getReason(),
                        gap.getExplanation()))
                .toList();
        return new BackupOverview.Coverage(gaps, Pairs.fromMessages(message.getHostnamesList()));
    }

    /**
     * Lists the matching snapshots, oldest first. {@code warnings} receives a warning for each repository that could
     * not be read.
     */
    public List<BackupSnapshot> list(Selector selector, Consumer<String> warnings)
            throws ClusterException, InterruptedException {
        var call = streamingStub().listBackups(selector.toMessage());
        try {
            var snapshots = new ArrayList<BackupSnapshot>();
            for (var part = call.read(); part != null; part = call.read()) {
                if (part.hasWarning()) {
                    warnings.accept(part.getWarning());
                } else {
                    var listed = part.getSnapshot();
                    BackupSnapshot.read(listed.getRepository(), listed.getId(), listed.getTagsList())
                            .ifPresent(snapshots::add);
                }
            }
            return snapshots;
        } catch (StatusException failure) {
            throw Calls.toClusterException(failure);
        } finally {
            call.cancel("the listing has ended", null);
        }
    }

    /** Backs up the cluster state and the target, or everything if there is no target. */
    public BackupId create(Optional<String> target, Optional<String> repository, Progress progress)
            throws ClusterException, InterruptedException {
        var request = CreateBackupRequest.newBuilder().setClusterState(true);
        target.ifPresent(request::setTarget);
        repository.ifPresent(request::setRepository);
        return createBackup(request.build(), progress).orElseThrow(BackupClient::unconfirmedError);
    }

    /** Saves the data that the stack mounts now, or will mount with this spec. Returns empty if there is none. */
    public Optional<BackupId> createUnlessEmpty(StackSpec stack, Progress progress)
            throws ClusterException, InterruptedException {
        var request = CreateBackupRequest.newBuilder().setTarget(stack.name()).setIfAny(true);
        for (ServiceSpec service : stack.services()) {
            if (!service.container().mounts().isEmpty() || AnonymousVolumes.generation(service) > 0) {
                request.addUpcoming(SpecCodec.toMessage(service));
            }
        }
        return createBackup(request.build(), progress);
    }

    /** In this call, the {@code committed} message consists of the backup's ID. */
    private Optional<BackupId> createBackup(CreateBackupRequest request, Progress progress)
            throws ClusterException, InterruptedException {
        return awaitCommitted(streamingStub().createBackup(request), progress).map(BackupId::new);
    }

    public void verify(Selector selector, Progress progress) throws ClusterException, InterruptedException {
        VolumeClient.streamProgress(streamingStub().verifyBackup(selector.toMessage()), progress);
    }

    public RestoreCall restore(Restore restore) {
        var request = RestoreBackupRequest.newBuilder()
                .setBackup(restore.backup().toMessage())
                .setDetach(restore.detach())
                .setSkipSpaceCheck(restore.skipSpaceCheck());
        restore.node().ifPresent(request::setNode);
        restore.asStack().ifPresent(request::setAsStack);
        return new RestoreCall(streamingStub(), request);
    }

    public void cancelRestore(String target) throws ClusterException, InterruptedException {
        var request = CancelRestoreRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setTarget(target)
                .build();
        Calls.withRetries(() -> stub().cancelRestore(request));
    }

    /** The dump is complete and verified when this method returns. */
    public void export(Selector selector, OutputStream dump, Progress progress)
            throws ClusterException, IOException, InterruptedException {
        VolumeClient.download(streamingStub().exportDump(selector.toMessage()), dump, progress);
    }

    public void prune(Optional<String> repository, Progress progress) throws ClusterException, InterruptedException {
        var request = PruneBackupsRequest.newBuilder();
        repository.ifPresent(request::setRepository);
        VolumeClient.streamProgress(streamingStub().pruneBackups(request.build()), progress);
    }

    /** Reports the call's progress, and returns the text of its {@code committed} message, which is not reported. */
    private static Optional<String> awaitCommitted(BlockingClientCall<?, VolumeProgress> call, Progress progress)
            throws ClusterException, InterruptedException {
        var committed = new ArrayList<String>();
        VolumeClient.streamProgress(call, progress, committed::add);
        return committed.stream().findFirst();
    }

    private static ClusterException unconfirmedError() {
        return new ClusterException(
                Reason.OTHER, "the manager did not confirm the request; check its log for the cause");
    }

    private BackupsGrpc.BackupsBlockingV2Stub streamingStub() {
        return BackupsGrpc.newBlockingV2Stub(channel);
    }

    private BackupsGrpc.BackupsBlockingStub stub() {
        return BackupsGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
