package io.stackctl.node.engineapi.http;

import java.util.Optional;

/** The endpoints that the daemon handles itself. */
public interface Endpoints {
    /** Handles one request, on a thread that may block. */
    interface Endpoint {
        ApiResponse handle(ApiRequest request) throws InterruptedException;
    }

    /** Finds the endpoint for a request. If empty, the request is streamed to the engine as it arrives. */
    Optional<Endpoint> find(String method, ApiPath path);

    /** Whether the full ID of an ended container now means another one. Does not block. */
    default boolean hasSuccessor(String id) {
        return false;
    }

    /** Returns the engine's name for a container that the client may know by another. May block. */
    default Optional<String> containerName(String name) throws AmbiguousName, InterruptedException {
        return Optional.empty();
    }
}
