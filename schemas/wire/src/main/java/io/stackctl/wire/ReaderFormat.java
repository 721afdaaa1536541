package io.stackctl.wire;

import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.stackctl.cluster.Feature;
import java.util.Optional;

/**
 * The request header in which a client announces the newest Raft log format that it knows. Managers omit newer fields
 * from their responses.
 */
public final class ReaderFormat {
    /** The newest format that this build knows, in the CLI and in the daemon. */
    public static final int NEWEST = 15;

    private static final Metadata.Key<String> KEY =
            Metadata.Key.of("stackctl-reads-format", Metadata.ASCII_STRING_MARSHALLER);

    private ReaderFormat() {}

    /** Returns an interceptor that announces this build's newest format. */
    public static ClientInterceptor announcer() {
        var headers = new Metadata();
        headers.put(KEY, Integer.toString(NEWEST));
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** Copies the header to a forwarded call, whose response goes to the original caller. */
    public static void forward(Metadata requestHeaders, Metadata forwarded) {
        Optional.ofNullable(requestHeaders.get(KEY)).ifPresent(value -> forwarded.put(KEY, value));
    }

    /** Returns the caller's newest format. Calls between daemons have no header, and get the minimum. */
    public static int of(Metadata headers) {
        var value = headers.get(KEY);
        return value != null && value.matches("[1-9]\\d{0,8}") ? Integer.parseInt(value) : Feature.MINIMUM_FORMAT;
    }
}
