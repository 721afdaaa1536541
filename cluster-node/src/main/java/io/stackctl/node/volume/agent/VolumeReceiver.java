package io.stackctl.node.volume.agent;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.node.trust.Caller;
import io.stackctl.wire.proto.VolumeChunk;
import io.stackctl.wire.proto.VolumeDataAccepted;
import io.stackctl.wire.proto.VolumeDataGrpc;
import io.stackctl.wire.proto.VolumePeer;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/**
 * Receives a volume's data directly from another node. A stream is accepted only from the node, and with the one-time
 * token, that the leader has named in a write command that is still running.
 */
public final class VolumeReceiver extends VolumeDataGrpc.VolumeDataImplBase {
    /** The maximum number of received chunks that have not been written to disk yet. */
    private static final int MAX_BUFFERED_CHUNKS = 4;

    private final Map<Key, Transfer> expected = new ConcurrentHashMap<>();

    private record Key(String node, String token) {}

    interface Sink {
        void write(ByteString data) throws IOException, InterruptedException;
    }

    /**
     * Passes the data of at most one stream from {@code sender} to {@code sink}, until the returned transfer is closed.
     */
    Transfer expect(VolumePeer sender, Sink sink) {
        var transfer = new Transfer(new Key(sender.getNodeId(), sender.getToken()), sink);
        expected.put(transfer.key, transfer);
        return transfer;
    }

    @Override
    public StreamObserver<VolumeChunk> write(StreamObserver<VolumeDataAccepted> responses) {
        var node =
                Caller.current() instanceof Caller.Member member ? member.node().value() : "";
        return new Incoming(node, (ServerCallStreamObserver<VolumeDataAccepted>) responses);
    }

    final class Transfer implements AutoCloseable {
        private final Key key;
        private final Sink sink;
        /** Uses a platform thread, because a virtual thread would occupy its carrier while it waits for a pipe. */
        private final ExecutorService writer = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("volume-receiver").factory());

        private volatile Optional<Incoming> connection = Optional.empty();

        private Transfer(Key key, Sink sink) {
            this.key = key;
            this.sink = sink;
        }

        boolean isConnected() {
            return connection.isPresent();
        }

        /** Sends data to the connected sender, and blocks while it cannot keep up. */
        void reply(ByteString data) throws InterruptedException {
            connection.orElseThrow().reply(data);
        }

        @Override
        public void close() {
            expected.remove(key, this);
            writer.shutdownNow();
        }
    }

    private final class Incoming implements StreamObserver<VolumeChunk> {
        private final String node;
        private final ServerCallStreamObserver<VolumeDataAccepted> call;
        private Optional<Transfer> transfer = Optional.empty();
        private volatile boolean ended;

        Incoming(String node, ServerCallStreamObserver<VolumeDataAccepted> call) {
            this.node = node;
            this.call = call;
            call.disableAutoRequest();
            call.setOnCancelHandler(() -> {
                ended = true;
                wake();
            });
            call.setOnReadyHandler(this::wake);
            call.request(1);
        }

        private synchronized void wake() {
            notifyAll();
        }

        synchronized void reply(ByteString data) throws InterruptedException {
            while (!ended && !call.isReady()) {
                wait();
            }
            // If the stream has ended, the sender or the leader reports why, and the leader ends this command.
            if (!ended) {
                call.onNext(VolumeDataAccepted.newBuilder().setData(data).build());
            }
        }

        @Override
        public void onNext(VolumeChunk chunk) {
            if (transfer.isPresent()) {
                // Only data proves that the sender has not given up on this stream and turned to the leader.
                transfer.get().connection = Optional.of(this);
                var sink = transfer.get().sink;
                runOnWriterThread(() -> write(sink, chunk.getData()));
                return;
            }
            transfer = Optional.ofNullable(expected.remove(new Key(node, chunk.getToken())));
            if (transfer.isEmpty()) {
                end(Status.NOT_FOUND.withDescription("no transfer is waiting for this data"));
                return;
            }
            call.onNext(VolumeDataAccepted.getDefaultInstance());
            call.request(MAX_BUFFERED_CHUNKS);
        }

        private void write(Sink sink, ByteString data) {
            try {
                if (!ended) {
                    sink.write(data);
                    call.request(1);
                }
            } catch (IOException failure) {
                end(Status.FAILED_PRECONDITION.withDescription(failure.getMessage()));
            } catch (InterruptedException _) {
                end(Status.CANCELLED);
            }
        }

        private void runOnWriterThread(Runnable step) {
            try {
                transfer.ifPresentOrElse(found -> found.writer.execute(step), () -> end(Status.CANCELLED));
            } catch (RejectedExecutionException _) {
                end(Status.CANCELLED);
            }
        }

        private synchronized void end(Status status) {
            if (!ended) {
                ended = true;
                if (status.isOk()) {
                    call.onCompleted();
                } else {
                    call.onError(status.asException());
                }
            }
        }

        @Override
        public void onError(Throwable cause) {
            ended = true;
        }

        @Override
        public void onCompleted() {
            runOnWriterThread(() -> end(Status.OK));
        }
    }
}
