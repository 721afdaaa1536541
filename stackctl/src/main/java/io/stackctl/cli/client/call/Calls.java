package io.stackctl.cli.client.call;

import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.DecodeException;

/** Makes gRPC calls, retries them where that is safe, and converts their failures to {@link ClusterException}. */
public final class Calls {
    private static final String DECODE_FAILURE =
            "cannot decode the daemon's response; the daemon may be newer than this CLI: ";

    private Calls() {}

    /** A call that is safe to retry because it only reads or carries a request ID. */
    public interface Call<T> {
        T call() throws DecodeException;
    }

    /** Retries for up to {@link Limits#RETRY_TIMEOUT} while there is no leader or the outcome is unknown. */
    public static <T> T withRetries(Call<T> call) throws ClusterException, InterruptedException {
        var retries = new RetryWindow(Limits.RETRY_TIMEOUT);
        for (boolean first = true; ; first = false) {
            try {
                return once(call);
            } catch (ClusterException failure) {
                // Noticing a lost manager can take the whole time limit, and another one must still be tried.
                if (failure.reason() != Reason.TRY_AGAIN || !(retries.sleepBeforeRetry() || first)) {
                    throw failure;
                }
            }
        }
    }

    public static <T> T once(Call<T> call) throws ClusterException {
        try {
            return call.call();
        } catch (StatusRuntimeException failure) {
            throw toClusterException(failure);
        } catch (DecodeException cause) {
            throw decodeFailure(cause);
        }
    }

    public static ClusterException toClusterException(StatusRuntimeException failure) {
        return GrpcErrors.of(failure.getStatus(), failure.getTrailers());
    }

    public static ClusterException toClusterException(StatusException failure) {
        return GrpcErrors.of(failure.getStatus(), failure.getTrailers());
    }

    public static ClusterException decodeFailure(DecodeException cause) {
        return new ClusterException(Reason.OTHER, DECODE_FAILURE + cause.getMessage());
    }
}
