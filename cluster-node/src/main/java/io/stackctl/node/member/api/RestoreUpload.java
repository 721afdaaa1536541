package io.stackctl.node.member.api;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.stackctl.node.limits.DisasterRecoveryLimits;
import io.stackctl.node.store.StoreException;
import io.stackctl.wire.proto.RestoreClusterReply;
import io.stackctl.wire.proto.RestoreClusterRequest;
import io.stackctl.wire.proto.RestoreOptionsMessage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives a backup in chunks and stores it, still encrypted, in a temporary file that is deleted when the call ends.
 */
public final class RestoreUpload implements StreamObserver<RestoreClusterRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreUpload.class);

    /** Restores the backup once it is uploaded. */
    public interface Restore {
        /** Rejects the restore before the upload if this host belongs to a cluster. */
        void check() throws StatusException, InterruptedException;

        RestoreClusterReply run(Path backup, RestoreOptionsMessage options)
                throws StoreException, StatusException, InterruptedException;
    }

    private final Path file;
    private final AtomicBoolean fileInUse;
    private final Restore restore;
    private final StreamObserver<RestoreClusterReply> observer;
    private Optional<RestoreOptionsMessage> options = Optional.empty();
    private Optional<FileChannel> channel = Optional.empty();
    private long received;
    private boolean finished;
    private boolean ownsFile;

    /**
     * @param file the temporary file; a leftover from an earlier call is replaced
     * @param fileInUse shared by all uploads to that file
     */
    public RestoreUpload(
            Path file, AtomicBoolean fileInUse, Restore restore, StreamObserver<RestoreClusterReply> observer) {
        this.file = file;
        this.fileInUse = fileInUse;
        this.restore = restore;
        this.observer = observer;
    }

    @Override
    public void onNext(RestoreClusterRequest part) {
        if (finished) {
            return;
        }
        try {
            switch (part.getPartCase()) {
                case OPTIONS -> begin(part.getOptions());
                case CONTENT -> append(part.getContent().asReadOnlyByteBuffer());
                case PART_NOT_SET -> throw invalid("the CLI sent a message that this daemon does not support");
            }
        } catch (StatusException refused) {
            fail(refused);
        } catch (IOException failure) {
            fail(Status.RESOURCE_EXHAUSTED
                    .withDescription("cannot store the backup in " + file + ": " + failure.getMessage())
                    .asException());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            fail(Status.UNAVAILABLE.withDescription("the daemon is stopping").asException());
        }
    }

    private void begin(RestoreOptionsMessage message) throws StatusException, IOException, InterruptedException {
        if (options.isPresent()) {
            throw invalid("restore options must be sent only once");
        }
        restore.check();
        ownsFile = fileInUse.compareAndSet(false, true);
        if (!ownsFile) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("another restore is in progress on this node; wait for it to finish, or cancel it")
                    .asException();
        }
        options = Optional.of(message);
        Files.createDirectories(file.toAbsolutePath().resolveSibling("."));
        Files.deleteIfExists(file);
        channel = Optional.of(FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
    }

    private void append(java.nio.ByteBuffer chunk) throws StatusException, IOException {
        var output = channel.orElseThrow(() -> invalid("restore options must be sent first"));
        received += chunk.remaining();
        if (received > DisasterRecoveryLimits.MAX_BACKUP_BYTES) {
            throw invalid("the backup is larger than " + DisasterRecoveryLimits.MAX_BACKUP_BYTES + " bytes");
        }
        while (chunk.hasRemaining()) {
            output.write(chunk);
        }
    }

    private static StatusException invalid(String message) {
        return Status.INVALID_ARGUMENT.withDescription(message).asException();
    }

    @Override
    public void onCompleted() {
        if (finished) {
            return;
        }
        try {
            var message = options.orElseThrow(() -> invalid("restore options must be sent first"));
            var reply = restore.run(file, message);
            finished = true;
            observer.onNext(reply);
            observer.onCompleted();
        } catch (StatusException refused) {
            fail(refused);
        } catch (StoreException failure) {
            fail(Status.FAILED_PRECONDITION
                    .withDescription(failure.getMessage())
                    .asException());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            fail(Status.UNAVAILABLE.withDescription("the daemon is stopping").asException());
        } finally {
            discard();
        }
    }

    @Override
    public void onError(Throwable cause) {
        finished = true;
        discard();
    }

    private void fail(StatusException failure) {
        finished = true;
        discard();
        observer.onError(failure);
    }

    private void discard() {
        if (!ownsFile) {
            return;
        }
        try {
            if (channel.isPresent()) {
                channel.get().close();
                Files.deleteIfExists(file);
            }
        } catch (IOException failure) {
            LOG.warn("cannot remove {}: {}", file, failure.getMessage());
        }
        ownsFile = false;
        fileInUse.set(false);
    }
}
