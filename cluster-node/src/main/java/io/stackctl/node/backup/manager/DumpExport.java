package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.volume.manager.AbortCheck;
import io.stackctl.wire.ArchiveChecksum;
import io.stackctl.wire.proto.BackupSelector;
import io.stackctl.wire.proto.VolumeArchivePart;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Streams a dump from a repository to a client. */
final class DumpExport extends OutputStream {
    private final Outbox<VolumeArchivePart> client;
    private final ArchiveChecksum checksum = new ArchiveChecksum();

    private DumpExport(Outbox<VolumeArchivePart> client) {
        this.client = client;
    }

    static void run(BackupSelector selector, BackupAccess access, AbortCheck guard, Outbox<VolumeArchivePart> client)
            throws StatusException, InterruptedException {
        SnapshotSelection selection =
                SnapshotSelection.read(selector, access, guard).requireUnambiguous();
        var dumps = selection.ofTarget().stream()
                .filter(snapshot -> snapshot.kind() == Kind.DUMP)
                .toList();
        var services = dumps.stream()
                .map(dump -> dump.subjects().getFirst().name())
                .distinct()
                .toList();
        if (services.size() != 1) {
            throw Replies.notFound(
                    services.isEmpty()
                            ? "no matching backup has a dump of " + selector.getTarget() + "; see `stackctl backup ls`"
                            : "name one of these services: " + String.join(", ", services));
        }
        var dump = dumps.getLast();
        access.requireSnapshotAccess(dump);
        OpenRepository.of(access.state(), dump.repository()).use(guard, restic -> {
            var export = new DumpExport(client);
            Optional<String> warning = selection.dateWarning(List.of(dump));
            if (warning.isPresent()) {
                export.send(VolumeArchivePart.newBuilder().setStep("warning: " + warning.get()));
            }
            export.send(VolumeArchivePart.newBuilder()
                    .setStep("Exporting backup " + dump.backupId() + " of "
                            + dump.time().truncatedTo(ChronoUnit.SECONDS)));
            export.send(VolumeArchivePart.newBuilder().setExpected(dump.size()));
            try (var parts = new BufferedOutputStream(export, ArchiveChecksum.PART_BYTES)) {
                restic.dump(dump.id(), "/" + BackupSnapshot.path(dump.subjects().getFirst()), parts);
            }
            if (export.checksum.bytes() != dump.size()) {
                throw new IOException(
                        "the dump in backup " + dump.backupId() + " is incomplete; select another one with --at");
            }
            export.send(VolumeArchivePart.newBuilder().setDigest(export.checksum.digest("")));
        });
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        send(VolumeArchivePart.newBuilder()
                .setData(checksum.add(Arrays.copyOfRange(bytes, offset, offset + count), count)));
    }

    private void send(VolumeArchivePart.Builder part) throws IOException {
        try {
            if (!client.send(part.build(), BackupLimits.CLIENT_STALL_TIMEOUT)) {
                throw new IOException("the client disconnected or stalled");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IOException("the export was interrupted", stopping);
        }
    }
}
