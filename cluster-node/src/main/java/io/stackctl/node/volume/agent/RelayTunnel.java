package io.stackctl.node.volume.agent;

import com.google.protobuf.ByteString;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.volume.mirror.SyncTunnel;
import io.stackctl.wire.proto.ExecOutput;
import java.io.IOException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** A tunnel through the leader, on a command's stream. Other threads may report progress on the same stream. */
final class RelayTunnel implements SyncTunnel {
    private final ManagerLink.CommandStream stream;
    private final Lock sending = new ReentrantLock(true);

    RelayTunnel(ManagerLink.CommandStream stream) {
        this.stream = stream;
    }

    void report(ExecOutput.Builder output) throws IOException, InterruptedException {
        sending.lockInterruptibly();
        try {
            if (!stream.send(output.build())) {
                throw closed();
            }
        } catch (ManagerLink.LinkBroken broken) {
            throw new IOException(broken.getMessage(), broken);
        } finally {
            sending.unlock();
        }
    }

    @Override
    public void send(ByteString message) throws IOException, InterruptedException {
        report(ExecOutput.newBuilder().setOutput(message));
    }

    @Override
    public ByteString receive() throws IOException, InterruptedException {
        try {
            return stream.receive().orElseThrow(RelayTunnel::closed).getInput();
        } catch (ManagerLink.LinkBroken broken) {
            throw new IOException(broken.getMessage(), broken);
        }
    }

    private static IOException closed() {
        return new IOException("the manager closed the stream");
    }
}
