package io.stackctl.node.engineapi.http;

import java.time.Duration;

/** Resource limits for API clients. */
final class HttpLimits {
    /** Maximum open connections. Further connections are closed. */
    static final int MAX_CONNECTIONS = 2_048;

    /** Maximum size in bytes of the request line, which includes filters and build arguments. */
    static final int MAX_LINE_BYTES = 64 * 1024;

    /**
     * Maximum total header size in bytes, the same as Go's limit. A build sends the credentials for all registries in a
     * header.
     */
    static final int MAX_HEADER_BYTES = 1 << 20;

    /** Maximum size in bytes of one body chunk. */
    static final int MAX_CHUNK_BYTES = 64 * 1024;

    /**
     * Maximum body size in bytes of a request that the daemon handles itself. The largest is a base64-encoded config.
     */
    static final int MAX_BODY_BYTES = 4 << 20;

    /** Total bytes that raw streams may buffer. Beyond this, each may buffer only a single read. */
    static final long MAX_STREAM_BUFFER_BYTES = 4L << 20;

    /** How long the engine may take to accept a connection. */
    static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    /**
     * How long unwanted input is read and discarded, so that the client receives the response before the connection
     * closes.
     */
    static final Duration LINGER = Duration.ofSeconds(5);

    private HttpLimits() {}
}
