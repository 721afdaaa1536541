package io.stackctl.node.engineapi.http;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The response to an API request. */
public sealed interface ApiResponse {
    /** A complete response. */
    record Buffered(int status, Map<String, String> headers, String body) implements ApiResponse {}

    /** A response that is streamed while {@code source} runs and the client is connected. */
    record Streamed(int status, Map<String, String> headers, Source source) implements ApiResponse {}

    /**
     * Proxies the request to the engine. Its body and its target (path and query) are replaced if present.
     *
     * @param completion delays the engine's response if that is 204 (No Content)
     */
    record Proxied(Optional<String> body, Optional<String> target, Optional<Completion> completion)
            implements ApiResponse {
        public static final Proxied UNCHANGED = new Proxied(Optional.empty());

        public Proxied(Optional<String> body) {
            this(body, Optional.empty());
        }

        public Proxied(Optional<String> body, Optional<String> target) {
            this(body, target, Optional.empty());
        }
    }

    /** Waits, for a limited time, until the daemon has reacted to what the engine did. */
    interface Completion {
        void await() throws InterruptedException;
    }

    /** Produces a streamed body. Its thread is interrupted when the client disconnects. */
    interface Source {
        void writeTo(Sink client) throws IOException, InterruptedException;
    }

    /** Receives the chunks of a body. */
    interface Sink {
        /** Writes a chunk, blocking until the client can accept it. */
        void write(byte[] chunk) throws IOException, InterruptedException;
    }
}
