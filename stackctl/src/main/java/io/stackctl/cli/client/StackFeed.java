package io.stackctl.cli.client;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.call.Reconnection;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.report.StackStatus;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.StackStatusMessage;
import io.stackctl.wire.proto.WatchStackRequest;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Streams the status of one stack or service, reconnecting for up to {@code Limits#RECONNECT_TIMEOUT} if the stream
 * breaks. One thread reads it, and flow control keeps the manager from sending faster than that thread reads.
 */
public final class StackFeed implements AutoCloseable {
    private final ControlGrpc.ControlBlockingV2Stub stub;
    private final WatchStackRequest request;
    private BlockingClientCall<?, StackStatusMessage> call;
    private final Reconnection reconnection = new Reconnection();

    StackFeed(ControlGrpc.ControlBlockingV2Stub stub, WatchStackRequest request) {
        this.stub = stub;
        this.request = request;
        this.call = stub.watchStack(request);
    }

    /**
     * Returns the next status, or empty on timeout.
     *
     * @throws ClusterException if the manager rejects the call or is no longer reachable
     */
    public Optional<StackStatus> next(Duration timeout) throws ClusterException, InterruptedException {
        var deadline = Deadline.after(timeout);
        while (true) {
            try {
                StackStatusMessage message = call.read(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
                if (message != null) {
                    reconnection.succeeded();
                    return Optional.of(ResponseMessages.status(message));
                }
                reconnect(new ClusterException(ClusterException.Reason.TRY_AGAIN, "the daemon closed the connection"));
            } catch (TimeoutException nothingNew) {
                return Optional.empty();
            } catch (StatusException failure) {
                reconnect(Calls.toClusterException(failure));
            } catch (DecodeException newer) {
                throw Calls.decodeFailure(newer);
            }
        }
    }

    private void reconnect(ClusterException failure) throws ClusterException, InterruptedException {
        reconnection.backOffOrThrow(failure);
        call = stub.watchStack(request);
    }

    @Override
    public void close() {
        call.cancel("cancelled by the client", null);
    }
}
