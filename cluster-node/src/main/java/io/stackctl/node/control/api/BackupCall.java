package io.stackctl.node.control.api;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.limits.DisasterRecoveryLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.store.BackupFile;
import io.stackctl.node.store.BackupLabel;
import io.stackctl.node.store.Passphrase;
import io.stackctl.wire.proto.BackupPart;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;

/**
 * Streams a backup to a client, as fast as the client reads it. The backup captures a single revision however long it
 * takes, because the state is immutable. Writes continue in the meantime.
 */
final class BackupCall implements Runnable {
    private final Outbox<BackupPart> outbox;
    private final ClusterState state;
    private final BackupLabel label;
    private final Passphrase passphrase;

    private BackupCall(Outbox<BackupPart> outbox, ClusterState state, BackupLabel label, Passphrase passphrase) {
        this.outbox = outbox;
        this.state = state;
        this.label = label;
        this.passphrase = passphrase;
    }

    /**
     * Starts the backup on its own thread. Must be called from the RPC method. Fails if there is no cluster or the
     * passphrase is invalid.
     *
     * @param recipient the manager that the client connected to
     */
    static void start(ClusterState state, NodeId recipient, String passphrase, StreamObserver<BackupPart> observer) {
        try {
            Certificates.trust(state);
            var outbox = new Outbox<>((ServerCallStreamObserver<BackupPart>) observer);
            var label = BackupLabel.of(state, recipient, Instant.now());
            var call = new BackupCall(outbox, state, label, BackupMessages.passphrase(passphrase));
            Thread.ofVirtual().name("backup").start(call);
        } catch (StatusException e) {
            observer.onError(e);
        }
    }

    @Override
    public void run() {
        try {
            send(BackupPart.newBuilder().setLabel(BackupMessages.label(label)).build());
            var output = new BufferedOutputStream(new PartStream(), DisasterRecoveryLimits.BACKUP_CHUNK_BYTES);
            BackupFile.write(output, state, label, passphrase);
            output.flush();
            outbox.complete();
        } catch (IOException failure) {
            outbox.fail(Status.CANCELLED
                    .withDescription(failure.getMessage())
                    .withCause(failure)
                    .asException());
        }
    }

    private void send(BackupPart part) throws IOException {
        try {
            if (!outbox.send(part, Limits.SEND_TIMEOUT)) {
                throw new IOException("the client stopped reading the backup");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the manager is stopping", e);
        }
    }

    /** Sends each write to the client as a backup part. */
    private final class PartStream extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            send(BackupPart.newBuilder()
                    .setContent(ByteString.copyFrom(bytes, offset, count))
                    .build());
        }
    }
}
