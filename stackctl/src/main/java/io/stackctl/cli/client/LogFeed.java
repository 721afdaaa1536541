package io.stackctl.cli.client;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.call.Reconnection;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.wire.LogMarks;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.LogsRequest;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Streams container log lines. If the stream breaks because its manager went down or lost leadership, the feed
 * reconnects for up to {@code Limits#RECONNECT_TIMEOUT} and resumes after the last line.
 */
public final class LogFeed implements AutoCloseable {
    private final ControlGrpc.ControlBlockingV2Stub stub;
    private final LogsRequest request;
    private final Consumer<String> warnings;
    private final LogMarks readPositions = new LogMarks(List.of());
    private final Instant requestedAt = Instant.now();
    private BlockingClientCall<?, LogLine> call;
    private final Reconnection reconnection = new Reconnection();

    /** {@code warnings} receives warnings about logs that are unavailable. */
    LogFeed(ControlGrpc.ControlBlockingV2Stub stub, LogsRequest request, Consumer<String> warnings) {
        this.stub = stub;
        this.request = request;
        this.warnings = warnings;
        this.call = stub.logs(request);
    }

    /** Blocks until the next line arrives. Returns empty after the last line. */
    public Optional<Responses.LoggedLine> next() throws ClusterException, InterruptedException {
        while (true) {
            try {
                var line = Optional.ofNullable(call.read());
                if (line.isEmpty() || isNew(line.get())) {
                    return line.map(ResponseMessages::line);
                }
            } catch (StatusException failure) {
                reconnect(Calls.toClusterException(failure));
            }
        }
    }

    /** Returns the next line, or empty after the last line or on timeout. */
    public Optional<Responses.LoggedLine> next(Duration timeout) throws ClusterException, InterruptedException {
        var deadline = Deadline.after(timeout);
        while (true) {
            try {
                var line = Optional.ofNullable(call.read(deadline.remainingNanos(), TimeUnit.NANOSECONDS));
                if (line.isEmpty() || isNew(line.get())) {
                    return line.map(ResponseMessages::line);
                }
            } catch (TimeoutException nothingNew) {
                return Optional.empty();
            } catch (StatusException failure) {
                reconnect(Calls.toClusterException(failure));
            }
        }
    }

    /** Returns false for a warning or for a line that was already delivered. */
    private boolean isNew(LogLine line) {
        reconnection.succeeded();
        if (!line.getWarning().isEmpty()) {
            warnings.accept(line.getWarning());
            return false;
        }
        return readPositions.accept(line);
    }

    private void reconnect(ClusterException failure) throws ClusterException, InterruptedException {
        reconnection.backOffOrThrow(failure);
        call = stub.logs(request.toBuilder()
                .setOptions(LogMarks.resumeOptions(request.getOptions(), requestedAt))
                .addAllRead(readPositions.all())
                .build());
    }

    @Override
    public void close() {
        call.cancel("cancelled by the client", null);
    }
}
