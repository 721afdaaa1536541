package io.stackctl.node.control.request;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.text.Sha256;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Derives the ID of a new object from the request ID, which only the caller knows. A retry after a lost response
 * therefore gets the same ID.
 */
public final class DerivedId {
    private static final int LENGTH = 25;
    private static final int BYTES = 16;
    private static final int RADIX = 36;

    private DerivedId() {}

    public static String of(ClusterState state, String requestId) throws StatusException {
        if (requestId.isEmpty()) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("a certificate request must include a request ID")
                    .asException();
        }
        var cluster = state.settings().id().orElseThrow().value();
        var digest = Sha256.of((cluster + "\n" + requestId).getBytes(StandardCharsets.UTF_8));
        var digits = new BigInteger(1, Arrays.copyOf(digest, BYTES)).toString(RADIX);
        return "0".repeat(LENGTH - digits.length()) + digits;
    }
}
