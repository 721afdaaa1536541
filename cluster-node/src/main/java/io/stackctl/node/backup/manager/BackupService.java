package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.backup.AbsentVolumes;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.leader.LeaderJobs;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.control.rpc.StreamingCalls;
import io.stackctl.node.trust.Principal;
import io.stackctl.node.volume.manager.AbortCheck;
import io.stackctl.node.volume.manager.ChangeVolumes;
import io.stackctl.node.volume.manager.ClientProgress;
import io.stackctl.node.volume.manager.VolumeNodes;
import io.stackctl.volume.VolumeUsers;
import io.stackctl.wire.BackupCodec;
import io.stackctl.wire.proto.AddBackupRepositoryRequest;
import io.stackctl.wire.proto.BackupSelector;
import io.stackctl.wire.proto.BackupsGrpc;
import io.stackctl.wire.proto.CancelRestoreRequest;
import io.stackctl.wire.proto.CreateBackupRequest;
import io.stackctl.wire.proto.DescribeBackupsReply;
import io.stackctl.wire.proto.DescribeBackupsRequest;
import io.stackctl.wire.proto.ListBackupsPart;
import io.stackctl.wire.proto.ListedSnapshot;
import io.stackctl.wire.proto.PruneBackupsRequest;
import io.stackctl.wire.proto.RemoveBackupRepositoryRequest;
import io.stackctl.wire.proto.RestoreBackupRequest;
import io.stackctl.wire.proto.UnfinishedRestore;
import io.stackctl.wire.proto.UpdateBackupRepositoryRequest;
import io.stackctl.wire.proto.VolumeArchivePart;
import io.stackctl.wire.proto.VolumeChangedReply;
import io.stackctl.wire.proto.VolumeProgress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Serves the {@code backup} commands, and owns the scheduler. */
public final class BackupService extends BackupsGrpc.BackupsImplBase implements AutoCloseable {
    private final Publisher publisher;
    private final ControlLoop loop;
    private final BackupRunner runner;
    private final LeaderJobs background;
    private final Reservations reservations = new Reservations();
    private final CompletedRestores completed = new CompletedRestores();
    private final StreamingCalls streams = new StreamingCalls(
            BackupLimits.MAX_CALLS, "the cluster is already running " + BackupLimits.MAX_CALLS + " backup commands");

    public BackupService(
            NodeId self, Publisher publisher, ControlLoop loop, VolumeNodes nodes, Optional<Path> imageDirectory) {
        this.publisher = publisher;
        this.loop = loop;
        this.runner = new BackupRunner(nodes, new ClusterArchive(self, imageDirectory));
        this.background = new LeaderJobs(loop, "run backups");
    }

    public void start() {
        new BackupScheduler(background, publisher, reservations, runner, completed, new RestoreRetries()).start();
    }

    @Override
    public void addBackupRepository(AddBackupRepositoryRequest request, StreamObserver<VolumeProgress> observer) {
        withProgress(observer, calls -> RepositoryCalls.add(request, runner.nodes(), calls.operation()));
    }

    @Override
    public void createBackup(CreateBackupRequest request, StreamObserver<VolumeProgress> observer) {
        withProgress(observer, calls -> calls.create(request));
    }

    @Override
    public void verifyBackup(BackupSelector request, StreamObserver<VolumeProgress> observer) {
        withProgress(observer, calls -> calls.verify(request));
    }

    @Override
    public void restoreBackup(RestoreBackupRequest request, StreamObserver<VolumeProgress> observer) {
        withProgress(observer, calls -> restores(calls.operation()).restore(request));
    }

    @Override
    public void pruneBackups(PruneBackupsRequest request, StreamObserver<VolumeProgress> observer) {
        withProgress(observer, calls -> calls.prune(request));
    }

    @Override
    public void updateBackupRepository(
            UpdateBackupRepositoryRequest request, StreamObserver<VolumeChangedReply> observer) {
        change(observer, () -> RepositoryCalls.update(request));
    }

    @Override
    public void removeBackupRepository(
            RemoveBackupRepositoryRequest request, StreamObserver<VolumeChangedReply> observer) {
        change(observer, () -> RepositoryCalls.remove(request));
    }

    @Override
    public void cancelRestore(CancelRestoreRequest request, StreamObserver<VolumeChangedReply> observer) {
        Replies.respond(observer, () -> {
            restores(Operation.begin(publisher, loop, Optional.empty())).cancel(request);
            return VolumeChangedReply.getDefaultInstance();
        });
    }

    @Override
    public void describeBackups(DescribeBackupsRequest request, StreamObserver<DescribeBackupsReply> observer) {
        Replies.respond(observer, () -> {
            var access = access();
            var state = access.state();
            var reply = DescribeBackupsReply.newBuilder();
            state.backupRepositories()
                    .forEach(repository -> reply.addRepositories(BackupCodec.toMessage(repository).toBuilder()
                            .clearSealedAccess()
                            .setLocation(access.caller().grant().isAdmin() ? repository.location() : "")));
            StatusReport.addTo(reply, state, access.caller());
            var restores = PlannedRestore.all(state);
            if (restores.isEmpty()) {
                return reply.build();
            }
            var users = VolumeUsers.of(state);
            restores.stream()
                    .filter(planned -> access.canSee(users, planned.volume()))
                    .filter(planned -> !AbsentVolumes.isReconnecting(state, planned.restore()))
                    .forEach(planned -> reply.addRestores(UnfinishedRestore.newBuilder()
                            .setVolume(planned.volume())
                            .setNode(planned.restore().hostname())
                            .setError(planned.restore().error())
                            .setNoBackup(planned.restore().snapshot().isEmpty())));
            return reply.build();
        });
    }

    @Override
    public void listBackups(BackupSelector request, StreamObserver<ListBackupsPart> observer) {
        var client = new Outbox<>((ServerCallStreamObserver<ListBackupsPart>) observer);
        streams.start(client, () -> {
            var selection = SnapshotSelection.read(request, access(), connectionGuard(client));
            var parts = Stream.concat(
                    selection.failures().stream()
                            .map(failure -> ListBackupsPart.newBuilder().setWarning(failure)),
                    selection.ofTarget().stream()
                            .map(snapshot -> ListBackupsPart.newBuilder()
                                    .setSnapshot(ListedSnapshot.newBuilder()
                                            .setRepository(snapshot.repository())
                                            .setId(snapshot.id())
                                            .addAllTags(snapshot.tags()))));
            for (var part : parts.toList()) {
                if (!client.send(part.build(), BackupLimits.CLIENT_STALL_TIMEOUT)) {
                    throw ClientProgress.disconnected();
                }
            }
        });
    }

    @Override
    public void exportDump(BackupSelector request, StreamObserver<VolumeArchivePart> observer) {
        var client = new Outbox<>((ServerCallStreamObserver<VolumeArchivePart>) observer);
        streams.start(client, () -> DumpExport.run(request, access(), connectionGuard(client), client));
    }

    private static AbortCheck connectionGuard(Outbox<?> client) {
        return () -> {
            if (client.isClosed()) {
                throw ClientProgress.disconnected();
            }
        };
    }

    private BackupAccess access() {
        return new BackupAccess(Principal.current(), publisher.state());
    }

    private BackupCalls calls(Optional<ClientProgress> client) {
        return new BackupCalls(Operation.begin(publisher, loop, client), Principal.current(), reservations, runner);
    }

    private RestoreCalls restores(Operation operation) {
        return new RestoreCalls(operation, Principal.current(), reservations, runner.nodes(), completed);
    }

    private interface Call {
        void run(BackupCalls calls) throws StatusException, InterruptedException;
    }

    private void withProgress(StreamObserver<VolumeProgress> observer, Call call) {
        var client = new Outbox<>((ServerCallStreamObserver<VolumeProgress>) observer);
        streams.start(client, () -> call.run(calls(Optional.of(new ClientProgress(client)))));
    }

    private void change(StreamObserver<VolumeChangedReply> observer, Replies.Work<ChangeVolumes> request) {
        Replies.respond(observer, () -> {
            var _ = request.run().apply(loop);
            return VolumeChangedReply.getDefaultInstance();
        });
    }

    @Override
    public void close() {
        background.close();
    }
}
