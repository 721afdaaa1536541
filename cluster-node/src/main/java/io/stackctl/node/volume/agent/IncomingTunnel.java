package io.stackctl.node.volume.agent;

import com.google.protobuf.ByteString;
import io.stackctl.node.volume.mirror.SyncTunnel;
import io.stackctl.wire.proto.VolumePeer;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/** The target's end of a tunnel. The source speaks first, directly or through the leader, and replies take the same path. */
final class IncomingTunnel implements SyncTunnel, AutoCloseable {
    private static final int MAX_BUFFERED_MESSAGES = 4;

    private final BlockingQueue<ByteString> received = new ArrayBlockingQueue<>(MAX_BUFFERED_MESSAGES);
    private final AtomicLong receivedBytes = new AtomicLong();
    private final ExecutorService relayReader = Executors.newVirtualThreadPerTaskExecutor();
    private final RelayTunnel relay;
    private final VolumeReceiver.Transfer direct;

    IncomingTunnel(VolumeReceiver receiver, VolumePeer sender, RelayTunnel relay) {
        this.relay = relay;
        this.direct = receiver.expect(sender, received::put);
        relayReader.execute(this::readRelay);
    }

    private void readRelay() {
        try {
            while (true) {
                received.put(relay.receive());
            }
        } catch (IOException | InterruptedException _) {
            // The command has ended, or ends when its next progress report fails.
        }
    }

    long receivedBytes() {
        return receivedBytes.get();
    }

    @Override
    public void send(ByteString message) throws IOException, InterruptedException {
        if (direct.isConnected()) {
            direct.reply(message);
        } else {
            relay.send(message);
        }
    }

    @Override
    public ByteString receive() throws InterruptedException {
        ByteString message = received.take();
        receivedBytes.addAndGet(message.size());
        return message;
    }

    @Override
    public void close() {
        direct.close();
        relayReader.shutdownNow();
        relayReader.close();
    }
}
