package io.stackctl.cli.client;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cli.client.state.VolumeStandby;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.wire.ArchiveChecksum;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.ExportVolumeRequest;
import io.stackctl.wire.proto.ImportVolumePart;
import io.stackctl.wire.proto.ImportVolumeStart;
import io.stackctl.wire.proto.ListVolumesRequest;
import io.stackctl.wire.proto.ListedFailover;
import io.stackctl.wire.proto.ListedStandby;
import io.stackctl.wire.proto.ListedVolume;
import io.stackctl.wire.proto.MoveVolumeRequest;
import io.stackctl.wire.proto.PromoteVolumeRequest;
import io.stackctl.wire.proto.RestorePlanMessage;
import io.stackctl.wire.proto.VolumeArchivePart;
import io.stackctl.wire.proto.VolumeCopyRequest;
import io.stackctl.wire.proto.VolumeProgress;
import io.stackctl.wire.proto.VolumesGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The client for the named volumes on all nodes. An optional node argument may be an empty string if only one node has
 * the volume.
 */
public final class VolumeClient {
    /** Deleting a large volume takes minutes. */
    private static final Duration REMOVAL_TIMEOUT = Duration.ofMinutes(11);

    private static final int MAX_MOVE_ATTEMPTS = 10;
    private static final Duration MOVE_RETRY_DELAY = Duration.ofSeconds(2);

    private final Channel channel;
    private final InstantSource clock;

    /** {@code warnings} has one entry for each node that did not report its volumes. */
    public record Listing(List<VolumeState> volumes, List<String> warnings) {}

    /** Receives the progress of a transfer. */
    public interface Progress {
        void step(String text);

        void warning(String text);

        /** {@code expected} is an estimate, and 0 if unknown. */
        void copied(long bytes, long expected);

        /** Reports that the cluster has recorded the volume's new location. */
        void committed(String text);
    }

    /** Options that an import and a move share. */
    public record WriteOptions(boolean replace, boolean detach) {}

    VolumeClient(Channel channel, InstantSource clock) {
        this.channel = channel;
        this.clock = clock;
    }

    private VolumesGrpc.VolumesBlockingStub stub(Duration timeout) {
        return VolumesGrpc.newBlockingStub(channel).withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** An empty {@code names} lists all volumes. */
    public Listing list(List<String> names, boolean includeSizes) throws ClusterException, InterruptedException {
        var request = ListVolumesRequest.newBuilder()
                .addAllNames(names)
                .setSizes(includeSizes)
                .build();
        var reply = Calls.withRetries(() -> stub(Limits.CALL_TIMEOUT).listVolumes(request));
        return new Listing(
                reply.getVolumesList().stream().map(VolumeClient::read).toList(), reply.getWarningsList());
    }

    private static VolumeState read(ListedVolume volume) {
        return new VolumeState(
                volume.getName(),
                volume.getStack(),
                volume.getServicesList(),
                volume.getCopiesList().stream()
                        .map(copy -> new VolumeState.Copy(
                                copy.getNodeId(),
                                copy.getHostname(),
                                copy.getStatus(),
                                copy.getResponded(),
                                copy.hasFound() ? Optional.of(read(copy.getFound())) : Optional.empty(),
                                copy.getRedundant()))
                        .toList(),
                volume.hasStandby() ? Optional.of(read(volume.getStandby())) : Optional.empty());
    }

    private static VolumeStandby read(ListedStandby standby) {
        var copy = new VolumeStandby.Copy(
                standby.getNodeId(),
                standby.getHostname(),
                Instant.ofEpochMilli(standby.getDataAtMillis()),
                Duration.ofMillis(standby.getAgeMillis()));
        return new VolumeStandby(
                standby.getState(),
                standby.getAutomatic(),
                standby.hasDataAtMillis() ? Optional.of(copy) : Optional.empty(),
                standby.getError(),
                standby.getGroupList(),
                standby.hasLastFailover() ? Optional.of(read(standby.getLastFailover())) : Optional.empty());
    }

    private static VolumeStandby.Failover read(ListedFailover failover) {
        return new VolumeStandby.Failover(
                failover.getFrom(),
                failover.getTo(),
                Instant.ofEpochMilli(failover.getDataAtMillis()),
                Instant.ofEpochMilli(failover.getAtMillis()));
    }

    private static VolumeState.Details read(EngineVolumeMessage found) {
        return new VolumeState.Details(
                found.getDriver(),
                found.getMountpoint(),
                found.getCreatedAt(),
                Pairs.fromMessages(found.getLabelsList()),
                Pairs.fromMessages(found.getOptionsList()),
                found.hasSize() ? Optional.of(found.getSize()) : Optional.empty(),
                found.hasLastWriteSeconds()
                        ? Optional.of(Instant.ofEpochSecond(found.getLastWriteSeconds()))
                        : Optional.empty());
    }

    public void remove(String name, String nodeId) throws ClusterException, InterruptedException {
        var request = copyRequest(name, nodeId);
        var _ = Calls.withRetries(() -> stub(REMOVAL_TIMEOUT).removeVolume(request));
    }

    public void forget(String name, String nodeId) throws ClusterException, InterruptedException {
        var request = copyRequest(name, nodeId);
        var _ = Calls.withRetries(() -> stub(Limits.CALL_TIMEOUT).forgetVolume(request));
    }

    private static VolumeCopyRequest copyRequest(String name, String nodeId) {
        return VolumeCopyRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setName(name)
                .setNodeId(nodeId)
                .build();
    }

    /** Writes a tar archive of the volume, which is complete and verified when this method returns. */
    public void export(String name, String node, boolean live, OutputStream archive, Progress progress)
            throws ClusterException, IOException, InterruptedException {
        var call = VolumesGrpc.newBlockingV2Stub(channel)
                .exportVolume(ExportVolumeRequest.newBuilder()
                        .setName(name)
                        .setNode(node)
                        .setLive(live)
                        .build());
        download(call, archive, progress);
    }

    static void download(BlockingClientCall<?, VolumeArchivePart> call, OutputStream archive, Progress progress)
            throws ClusterException, IOException, InterruptedException {
        try {
            var checksum = new ArchiveChecksum();
            long expected = 0;
            var part = call.read();
            for (; part != null && !part.hasDigest(); part = call.read()) {
                if (part.hasStep()) {
                    progress.step(part.getStep());
                }
                expected = part.hasExpected() ? part.getExpected() : expected;
                archive.write(checksum.add(part.getData()));
                progress.copied(checksum.bytes(), expected);
            }
            if (part == null || !part.getDigest().equals(checksum.digest(""))) {
                throw new ClusterException(Reason.OTHER, "the archive was damaged in transit; export it again");
            }
        } catch (StatusException failure) {
            throw Calls.toClusterException(failure);
        } finally {
            call.cancel("the export has ended", null);
        }
    }

    /** Replaces the volume's data with the contents of a tar archive. */
    public void importArchive(String name, String node, WriteOptions options, InputStream archive, Progress progress)
            throws ClusterException, IOException, InterruptedException {
        var call = VolumesGrpc.newBlockingV2Stub(channel).importVolume();
        var start = ImportVolumeStart.newBuilder()
                .setName(name)
                .setNode(node)
                .setReplace(options.replace())
                .setDetach(options.detach());
        var readFailure = new CompletableFuture<IOException>();
        // Upload on a separate thread, so that this thread sees a rejection even while reading the input blocks.
        Thread.ofPlatform().daemon().name("volume-upload").start(() -> {
            try {
                upload(call, ImportVolumePart.newBuilder().setStart(start).build(), archive);
            } catch (IOException failure) {
                readFailure.complete(failure);
                call.cancel("cannot read the archive", null);
            } catch (StatusException | InterruptedException | IllegalStateException _) {
                // The call has ended, and the reading thread reports why.
            }
        });
        try {
            streamProgress(call, progress);
        } catch (ClusterException failure) {
            if (readFailure.isDone()) {
                throw readFailure.join();
            }
            throw failure;
        }
    }

    private static void upload(
            BlockingClientCall<ImportVolumePart, ?> call, ImportVolumePart start, InputStream archive)
            throws IOException, StatusException, InterruptedException {
        var checksum = new ArchiveChecksum();
        var buffer = new byte[ArchiveChecksum.PART_BYTES];
        var part = start;
        while (call.write(part) && !part.hasDigest()) {
            int length = archive.readNBytes(buffer, 0, buffer.length);
            part = length == 0
                    ? ImportVolumePart.newBuilder()
                            .setDigest(checksum.digest(""))
                            .build()
                    : ImportVolumePart.newBuilder()
                            .setData(checksum.add(buffer, length))
                            .build();
        }
    }

    /** Moves a volume to another node. {@code useExisting} switches to the data that the target node already has. */
    public void move(
            String name,
            String from,
            String to,
            boolean useExisting,
            WriteOptions options,
            List<String> accepted,
            Progress progress)
            throws ClusterException, InterruptedException {
        var request = MoveVolumeRequest.newBuilder()
                .setName(name)
                .setFrom(from)
                .setTo(to)
                .setUseExisting(useExisting)
                .addAllAccept(accepted)
                .setReplace(options.replace())
                .setDetach(options.detach());
        Instant started = clock.instant();
        long startedNanos = System.nanoTime();
        var watched = new MoveWatch(progress, clock);
        for (int attempt = 1; ; attempt++) {
            try {
                streamProgress(VolumesGrpc.newBlockingV2Stub(channel).moveVolume(request.build()), watched);
                return;
            } catch (ClusterException failure) {
                if (failure.reason() != Reason.TRY_AGAIN || useExisting || attempt == MAX_MOVE_ATTEMPTS) {
                    throw failure;
                }
            }
            if (!request.getResumed()) {
                progress.warning("resuming the move, because the connection or the leader was lost");
                request.setResumed(true);
            }
            Thread.sleep(MOVE_RETRY_DELAY);
            request.setElapsedMillis(millisSince(started, startedNanos));
            if (watched.mayBeCommitted()) {
                // An older manager ignores the first field, and without the second it overwrites nothing.
                request.setWaitOnly(true).setReplace(false);
            }
        }
    }

    /** The monotonic clock stops while a laptop is suspended, and the wall clock can be set back. */
    private long millisSince(Instant started, long startedNanos) {
        return Math.max(
                Duration.between(started, clock.instant()).toMillis(),
                Duration.ofNanos(System.nanoTime() - startedNanos).toMillis());
    }

    /** Replaces the volume and the others of its group with their standby copy. */
    public void promote(String name, boolean force, boolean detach, Progress progress)
            throws ClusterException, InterruptedException {
        var request = PromoteVolumeRequest.newBuilder()
                .setName(name)
                .setForce(force)
                .setDetach(detach)
                .build();
        streamProgress(VolumesGrpc.newBlockingV2Stub(channel).promoteVolume(request), progress);
    }

    static void streamProgress(BlockingClientCall<?, VolumeProgress> call, Progress progress)
            throws ClusterException, InterruptedException {
        streamProgress(call, progress, progress::committed);
    }

    static void streamProgress(
            BlockingClientCall<?, VolumeProgress> call, Progress progress, Consumer<String> committed)
            throws ClusterException, InterruptedException {
        streamProgress(call, progress, committed, _ -> {});
    }

    static void streamProgress(
            BlockingClientCall<?, VolumeProgress> call,
            Progress progress,
            Consumer<String> committed,
            Consumer<RestorePlanMessage> plans)
            throws ClusterException, InterruptedException {
        try {
            for (var message = call.read(); message != null; message = call.read()) {
                switch (message.getKindCase()) {
                    case STEP -> progress.step(message.getStep());
                    case WARNING -> progress.warning(message.getWarning());
                    case COPIED ->
                        progress.copied(
                                message.getCopied().getBytes(),
                                message.getCopied().getExpected());
                    case COMMITTED -> committed.accept(message.getCommitted());
                    case RESTORE_PLAN -> plans.accept(message.getRestorePlan());
                    case KIND_NOT_SET -> {
                        // Sent by a newer manager.
                    }
                }
            }
        } catch (StatusException failure) {
            throw Calls.toClusterException(failure);
        } finally {
            call.cancel("the transfer has ended", null);
        }
    }
}
