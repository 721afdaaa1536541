package io.stackctl.cli.client;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.wire.proto.BackupPart;
import java.io.IOException;
import java.io.OutputStream;

/** Streams a backup from a manager. */
public final class BackupFeed implements AutoCloseable {
    private final BlockingClientCall<?, BackupPart> call;

    BackupFeed(BlockingClientCall<?, BackupPart> call) {
        this.call = call;
    }

    /** Returns the metadata that describes the backup's contents. Call it once, before reading the content. */
    public DisasterRecoveryClient.BackupMetadata metadata() throws ClusterException, InterruptedException {
        try {
            var first = call.read();
            if (first == null || !first.hasLabel()) {
                throw new ClusterException(
                        ClusterException.Reason.OTHER,
                        "the manager did not send the description of the backup's contents");
            }
            return DisasterRecoveryClient.metadata(first.getLabel());
        } catch (StatusException failure) {
            throw Calls.toClusterException(failure);
        }
    }

    /**
     * Writes the backup, which is complete when this method returns.
     *
     * @return the number of bytes written
     * @throws IOException if the output cannot be written
     */
    public long writeTo(OutputStream output) throws ClusterException, IOException, InterruptedException {
        long written = 0;
        try {
            for (var part = call.read(); part != null; part = call.read()) {
                part.getContent().writeTo(output);
                written += part.getContent().size();
            }
            return written;
        } catch (StatusException failure) {
            throw Calls.toClusterException(failure);
        }
    }

    @Override
    public void close() {
        call.cancel("cancelled by the client", null);
    }
}
