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
    public static final int LEAST = 8 << 10;

    /** The limit of current callers. */
    public static final int BYTES = 256 << 10;

    private static final Metadata.Key<String> KEY =
            Metadata.Key.of("stackctl-metadata-bytes", Metadata.ASCII_STRING_MARSHALLER);

    private MetadataLimit() {}

    /** Returns an interceptor that announces {@link #BYTES}. */
    public static ClientInterceptor announcer() {
        var headers = new Metadata();
        headers.put(KEY, Integer.toString(BYTES));
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** Copies the header to a forwarded call, whose response goes to the original caller. */
    public static void passOn(Metadata requestHeaders, Metadata passed) {
        Optional.ofNullable(requestHeaders.get(KEY)).ifPresent(message -> passed.put(KEY, message));
    }

    /** Returns the caller's limit from the request headers. */
    public static int of(Metadata headers) {
        var message = headers.get(KEY);
        try {
            return message == null ? LEAST : Math.clamp(Integer.parseInt(message), LEAST, BYTES);
        } catch (NumberFormatException noNumber) {
            return LEAST;
        }
    }
}
