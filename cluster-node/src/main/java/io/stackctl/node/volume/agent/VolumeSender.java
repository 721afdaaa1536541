package io.stackctl.node.volume.agent;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.stackctl.node.volume.mirror.SyncTunnel;
import io.stackctl.wire.proto.VolumeChunk;
import io.stackctl.wire.proto.VolumeDataAccepted;
import io.stackctl.wire.proto.VolumeDataGrpc;
import io.stackctl.wire.proto.VolumePeer;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a volume's data directly to another node's {@link VolumeReceiver}. */
final class VolumeSender implements SyncTunnel, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeSender.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /** How long the receiver may stall. It can be long, because keepalive pings detect a failed host much sooner. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(30);

    private final String hostname;
    private final ManagedChannel channel;
    private final BlockingClientCall<VolumeChunk, VolumeDataAccepted> call;

    private VolumeSender(String hostname, ManagedChannel channel) {
        this.hostname = hostname;
        this.channel = channel;
        this.call = VolumeDataGrpc.newBlockingV2Stub(channel).write();
    }

    /**
     * Opens the stream and takes ownership of the channel. Returns empty if the receiver does not accept the stream, in
     * which case nothing was sent.
     */
    static Optional<VolumeSender> open(VolumePeer receiver, ManagedChannel channel) throws InterruptedException {
        var sender = new VolumeSender(receiver.getHostname(), channel);
        boolean accepted = false;
        try {
            var first = VolumeChunk.newBuilder().setToken(receiver.getToken()).build();
            accepted = sender.call.write(first, CONNECT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    && sender.call.read(CONNECT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS) != null;
        } catch (StatusException | TimeoutException failure) {
            // The status of a failed connection or handshake says only "io exception".
            LOG.warn(
                    "cannot send volume data directly to node {} at {}, so the leader relays it: {}",
                    receiver.getHostname(),
                    receiver.getAddress(),
                    Objects.requireNonNullElse(failure.getCause(), failure).toString());
        } finally {
            if (!accepted) {
                sender.close();
            }
        }
        return accepted ? Optional.of(sender) : Optional.empty();
    }

    @Override
    public void send(ByteString data) throws IOException, InterruptedException {
        try {
            var chunk = VolumeChunk.newBuilder().setData(data).build();
            if (!call.write(chunk, STALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw failure(Status.CANCELLED);
            }
        } catch (StatusException failure) {
            throw failure(failure.getStatus());
        } catch (TimeoutException _) {
            throw failure(Status.DEADLINE_EXCEEDED);
        }
    }

    /** Has no timeout, because the receiver is silent while it takes a large new file. */
    @Override
    public ByteString receive() throws IOException, InterruptedException {
        try {
            VolumeDataAccepted reply = call.read();
            if (reply == null) {
                throw failure(Status.CANCELLED);
            }
            return reply.getData();
        } catch (StatusException failure) {
            throw failure(failure.getStatus());
        }
    }

    /** Waits until the receiver has written everything. */
    void finish() throws IOException, InterruptedException {
        try {
            call.halfClose();
            var _ = Optional.ofNullable(call.read(STALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusException failure) {
            throw failure(failure.getStatus());
        } catch (TimeoutException _) {
            throw failure(Status.DEADLINE_EXCEEDED);
        }
    }

    private IOException failure(Status status) {
        return new IOException(
                status.getCode() == Status.Code.FAILED_PRECONDITION
                        ? "cannot write to node " + hostname + ": " + status.getDescription()
                        : "lost the connection to node " + hostname);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
