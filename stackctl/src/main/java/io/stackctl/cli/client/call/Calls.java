package io.stackctl.cli.client.call;

import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.DecodeException;

/** Makes gRPC calls, retries them where that is safe, and converts their failures to {@link ClusterException}. */
public final class Calls {
    private static final String NOT_UNDERSTOOD =
            "cannot decode the daemon's response; the daemon may be newer than this CLI: ";

    private Calls() {}

    /** A call that is safe to retry because it only reads or carries a request ID. */
    public interface Call<T> {
        T call() throws DecodeException;
    }

    /** Retries for up to {@link Limits#RETRY} while there is no leader or the outcome is unknown. */
    public static <T> T retried(Call<T> call) throws ClusterException, InterruptedException {
        var retries = new RetryWindow(Limits.RETRY);
        while (true) {
            try {
                return once(call);
            } catch (ClusterException failure) {
                if (failure.reason() != Reason.TRY_AGAIN || !retries.pause()) {
                    throw failure;
                }
            }
        }
    }

    public static <T> T once(Call<T> call) throws ClusterException {
        try {
            return call.call();
        } catch (StatusRuntimeException failure) {
            throw of(failure);
        } catch (DecodeException newer) {
            throw notUnderstood(newer);
        }
    }

    static ClusterException of(StatusRuntimeException failure) {
        return GrpcErrors.of(failure.getStatus(), failure.getTrailers());
    }

    public static ClusterException of(StatusException failure) {
        return GrpcErrors.of(failure.getStatus(), failure.getTrailers());
    }

    public static ClusterException notUnderstood(DecodeException newer) {
        return new ClusterException(Reason.OTHER, NOT_UNDERSTOOD + newer.getMessage());
    }
}
