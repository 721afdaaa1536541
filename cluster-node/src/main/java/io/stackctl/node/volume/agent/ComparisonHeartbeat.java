package io.stackctl.node.volume.agent;

import io.stackctl.node.agent.link.ManagerLink.CommandStream;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.volume.files.ComparisonProgress;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.Supplier;

/** Keeps the leader waiting while a comparison advances. A disk that hangs still causes a timeout. */
final class ComparisonHeartbeat implements ComparisonProgress {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final CommandStream stream;
    private final Supplier<ExecOutput.Builder> message;
    private Deadline nextHeartbeat = Deadline.after(INTERVAL);

    ComparisonHeartbeat(CommandStream stream, Supplier<ExecOutput.Builder> message) {
        this.stream = stream;
        this.message = message;
    }

    @Override
    public void advanced() throws IOException {
        if (!nextHeartbeat.hasExpired()) {
            return;
        }
        try {
            if (!stream.send(message.get().build())) {
                throw new IOException("the manager closed the stream");
            }
        } catch (LinkBroken broken) {
            throw new IOException(broken.getMessage(), broken);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        nextHeartbeat = Deadline.after(INTERVAL);
    }
}
