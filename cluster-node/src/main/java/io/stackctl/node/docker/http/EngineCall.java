package io.stackctl.node.docker.http;

import io.stackctl.node.docker.ApiVersion;
import io.stackctl.node.docker.EngineLimits;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** One Docker Engine API request: method, unversioned path, parameters, body and timeout. */
public record EngineCall(
        String method,
        String path,
        Map<String, String> query,
        Map<String, String> headers,
        Optional<JsonNode> body,
        ApiVersion minVersion,
        Duration timeout) {
    public static EngineCall get(String... path) {
        return of("GET", path);
    }

    public static EngineCall post(String... path) {
        return of("POST", path);
    }

    public static EngineCall put(String... path) {
        return of("PUT", path);
    }

    /** Creates a request for the response headers only. */
    public static EngineCall head(String... path) {
        return of("HEAD", path);
    }

    public static EngineCall delete(String... path) {
        return of("DELETE", path);
    }

    private static EngineCall of(String method, String... path) {
        return new EngineCall(
                method,
                encoded(path),
                Map.of(),
                Map.of(),
                Optional.empty(),
                ApiVersion.OLDEST,
                EngineLimits.CALL_TIMEOUT);
    }

    /** Image names contain slashes, which the engine expects unescaped. */
    private static String encoded(String... parts) {
        var path = new StringBuilder();
        for (var part : parts) {
            path.append('/').append(escaped(part).replace("%2F", "/"));
        }
        return path.toString();
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    public EngineCall with(String key, String value) {
        var updated = new TreeMap<>(query);
        updated.put(key, value);
        return new EngineCall(method, path, updated, headers, body, minVersion, timeout);
    }

    public EngineCall with(String key, boolean value) {
        return value ? with(key, "1") : this;
    }

    public EngineCall header(String key, String value) {
        var updated = new TreeMap<>(headers);
        updated.put(key, value);
        return new EngineCall(method, path, query, updated, body, minVersion, timeout);
    }

    public EngineCall withBody(JsonNode json) {
        return new EngineCall(method, path, query, headers, Optional.of(json), minVersion, timeout);
    }

    /** Sets the minimum API version for the request. */
    public EngineCall withMinVersion(ApiVersion version) {
        return new EngineCall(method, path, query, headers, body, version, timeout);
    }

    public EngineCall withTimeout(Duration newTimeout) {
        return new EngineCall(method, path, query, headers, body, minVersion, newTimeout);
    }

    /** Returns the path and query for this API version. */
    public String target(ApiVersion version) {
        var target = new StringBuilder("/v").append(version).append(path);
        char separator = '?';
        for (var parameter : new TreeMap<>(query).entrySet()) {
            target.append(separator)
                    .append(escaped(parameter.getKey()))
                    .append('=')
                    .append(escaped(parameter.getValue()));
            separator = '&';
        }
        return target.toString();
    }

    /** Omits the body and headers, which may be sensitive. */
    @Override
    public String toString() {
        return method + " " + path;
    }
}
