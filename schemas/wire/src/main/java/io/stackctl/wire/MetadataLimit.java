package io.stackctl.wire;

import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.util.Optional;

/**
 * Negotiates how many bytes of response metadata (the status, its message and the trailers) a caller accepts. If the
 * limit is exceeded, the caller sees only an HTTP/2 error, so each caller announces its limit and the server stays
 * within it.
 */
public final class MetadataLimit {
    /** The limit of a caller that announces none: gRPC's default, which older CLIs, managers and agents use. */
    public static final int MIN_BYTES = 8 << 10;

    /** The limit of current callers. */
    public static final int MAX_BYTES = 256 << 10;

    private static final Metadata.Key<String> KEY =
            Metadata.Key.of("stackctl-metadata-bytes", Metadata.ASCII_STRING_MARSHALLER);

    private MetadataLimit() {}

    /** Returns an interceptor that announces {@link #MAX_BYTES}. */
    public static ClientInterceptor announcer() {
        var headers = new Metadata();
        headers.put(KEY, Integer.toString(MAX_BYTES));
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** Copies the header to a forwarded call, whose response goes to the original caller. */
    public static void forward(Metadata requestHeaders, Metadata forwarded) {
        Optional.ofNullable(requestHeaders.get(KEY)).ifPresent(value -> forwarded.put(KEY, value));
    }

    /** Returns the caller's limit from the request headers. */
    public static int of(Metadata headers) {
        var value = headers.get(KEY);
        try {
            return value == null ? MIN_BYTES : Math.clamp(Integer.parseInt(value), MIN_BYTES, MAX_BYTES);
        } catch (NumberFormatException invalid) {
            return MIN_BYTES;
        }
    }
}
