package io.stackctl.cli;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.stackctl.wire.ArchiveChecksum;
import io.stackctl.wire.proto.AddBackupRepositoryRequest;
import io.stackctl.wire.proto.BackupSelector;
import io.stackctl.wire.proto.BackupsGrpc;
import io.stackctl.wire.proto.CancelRestoreRequest;
import io.stackctl.wire.proto.CreateBackupRequest;
import io.stackctl.wire.proto.DescribeBackupsReply;
import io.stackctl.wire.proto.DescribeBackupsRequest;
import io.stackctl.wire.proto.ListBackupsPart;
import io.stackctl.wire.proto.ListVolumesReply;
import io.stackctl.wire.proto.ListVolumesRequest;
import io.stackctl.wire.proto.ListedSnapshot;
import io.stackctl.wire.proto.PruneBackupsRequest;
import io.stackctl.wire.proto.RemoveBackupRepositoryRequest;
import io.stackctl.wire.proto.RestoreBackupRequest;
import io.stackctl.wire.proto.UnfinishedRestore;
import io.stackctl.wire.proto.UpdateBackupRepositoryRequest;
import io.stackctl.wire.proto.VolumeArchivePart;
import io.stackctl.wire.proto.VolumeChangedReply;
import io.stackctl.wire.proto.VolumeProgress;
import io.stackctl.wire.proto.VolumesGrpc;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Handles the backup requests of the fake cluster. */
final class FakeBackups extends BackupsGrpc.BackupsImplBase {
    static final String ID = "0a1b2c3d4e5f";

    final List<Object> requests = new CopyOnWriteArrayList<>();
    final DescribeBackupsReply.Builder overview = DescribeBackupsReply.newBuilder();
    final List<ListedSnapshot> snapshots = new CopyOnWriteArrayList<>();

    /** Each is reported by one DescribeBackups call, in order. */
    final List<UnfinishedRestore> passingRestores = new CopyOnWriteArrayList<>();

    volatile Optional<Status> failure = Optional.empty();

    /** Whether streams end with their commit or checksum. */
    volatile boolean confirms = true;

    final VolumesGrpc.VolumesImplBase volumes = new VolumesGrpc.VolumesImplBase() {
        @Override
        public void listVolumes(ListVolumesRequest request, StreamObserver<ListVolumesReply> to) {
            var reply = ListVolumesReply.newBuilder();
            reply.addVolumesBuilder()
                    .setName("demo_data")
                    .addCopiesBuilder()
                    .setHostname("node-a")
                    .setStatus("current");
            FakeCluster.respond(to, reply.build());
        }
    };

    <T> List<T> received(Class<T> type) {
        return requests.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private <T> void send(Object request, StreamObserver<T> to, List<T> messages) {
        requests.add(request);
        if (failure.isPresent()) {
            to.onError(failure.get().asException());
        } else {
            messages.forEach(to::onNext);
            to.onCompleted();
        }
    }

    private void work(Object request, StreamObserver<VolumeProgress> to) {
        var step = VolumeProgress.newBuilder().setStep("working").build();
        send(
                request,
                to,
                confirms
                        ? List.of(
                                step,
                                VolumeProgress.newBuilder().setCommitted(ID).build())
                        : List.of(step));
    }

    @Override
    public void addBackupRepository(AddBackupRepositoryRequest request, StreamObserver<VolumeProgress> to) {
        work(request, to);
    }

    @Override
    public void createBackup(CreateBackupRequest request, StreamObserver<VolumeProgress> to) {
        work(request, to);
    }

    @Override
    public void verifyBackup(BackupSelector request, StreamObserver<VolumeProgress> to) {
        work(request, to);
    }

    @Override
    public void restoreBackup(RestoreBackupRequest request, StreamObserver<VolumeProgress> to) {
        work(request, to);
    }

    @Override
    public void pruneBackups(PruneBackupsRequest request, StreamObserver<VolumeProgress> to) {
        work(request, to);
    }

    @Override
    public void updateBackupRepository(UpdateBackupRepositoryRequest request, StreamObserver<VolumeChangedReply> to) {
        send(request, to, List.of(VolumeChangedReply.getDefaultInstance()));
    }

    @Override
    public void removeBackupRepository(RemoveBackupRepositoryRequest request, StreamObserver<VolumeChangedReply> to) {
        send(request, to, List.of(VolumeChangedReply.getDefaultInstance()));
    }

    @Override
    public void cancelRestore(CancelRestoreRequest request, StreamObserver<VolumeChangedReply> to) {
        send(request, to, List.of(VolumeChangedReply.getDefaultInstance()));
    }

    @Override
    public void describeBackups(DescribeBackupsRequest request, StreamObserver<DescribeBackupsReply> to) {
        var reply = overview.clone();
        if (!passingRestores.isEmpty()) {
            reply.addRestores(passingRestores.removeFirst());
        }
        send(request, to, List.of(reply.build()));
    }

    @Override
    public void listBackups(BackupSelector request, StreamObserver<ListBackupsPart> to) {
        send(
                request,
                to,
                snapshots.stream()
                        .filter(_ -> "demo".startsWith(request.getTarget()) && ID.startsWith(request.getId()))
                        .map(snapshot -> ListBackupsPart.newBuilder()
                                .setSnapshot(snapshot)
                                .build())
                        .toList());
    }

    @Override
    public void exportDump(BackupSelector request, StreamObserver<VolumeArchivePart> to) {
        var checksum = new ArchiveChecksum();
        var data = VolumeArchivePart.newBuilder()
                .setData(checksum.add("rows".getBytes(StandardCharsets.UTF_8), 4))
                .build();
        send(
                request,
                to,
                confirms
                        ? List.of(
                                data,
                                VolumeArchivePart.newBuilder()
                                        .setDigest(checksum.digest(""))
                                        .build())
                        : List.of(data));
    }
}
