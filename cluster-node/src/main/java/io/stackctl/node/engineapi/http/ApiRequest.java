package io.stackctl.node.engineapi.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.stackctl.cluster.Bytes;
import java.util.Optional;

/**
 * A fully received request.
 *
 * @param target the path and query, as the client sent them
 * @param remote whether the client is on another host
 */
public record ApiRequest(
        String method, String target, ApiPath path, HttpHeaders headers, Bytes body, boolean remote, String caller) {
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** Omits the body and headers, which may contain secrets. */
    @Override
    public String toString() {
        return method + " " + path.segments();
    }
}
