package io.stackctl.node.docker.engine;

import io.stackctl.node.docker.ApiVersion;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.node.docker.http.EnginePing;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Remembers the engine's version and ping headers. Clients negotiate with them before any other request, so they must
 * get the same response while the engine is down.
 */
final class EngineIdentity {
    private static final String API_VERSION = "Api-Version";

    /** The oldest API version that swarm clients still request. */
    private static final String OLDEST_CLIENT = "1.24";

    private final EngineHttp http;
    private final EnginePing ping;
    private volatile Optional<JsonNode> version = Optional.empty();
    private volatile Map<String, String> headers = Map.of();

    /** Whether a client may have negotiated with {@link #placeholder()} instead of the engine's version. */
    private volatile boolean placeholderUsed;

    EngineIdentity(EngineHttp http, EnginePing ping) {
        this.http = http;
        this.ping = ping;
    }

    /** Returns the engine's {@code /version} response, or the last one if the engine does not respond. */
    JsonNode version() {
        refreshVersion();
        return version.orElseGet(this::placeholder);
    }

    void refreshVersion() {
        try {
            version = Optional.of(http.call(EngineCall.get("version").withTimeout(EngineLimits.DESCRIBE_TIMEOUT)));
        } catch (RuntimeFailure down) {
            // Keep the last known version.
        }
    }

    /** Stands in for an engine that has never responded. Docker 29.0 clients refuse API versions below 1.44. */
    private JsonNode placeholder() {
        placeholderUsed = true;
        var unknown = EngineHttp.JSON
                .createObjectNode()
                .put("Version", "unknown")
                .put("ApiVersion", ApiVersion.PREFERRED.toString())
                .put("MinAPIVersion", OLDEST_CLIENT)
                .put("Os", "linux");
        unknown.putObject("Platform").put("Name", "");
        return unknown;
    }

    String apiVersion() {
        return version.orElseGet(this::version).path("ApiVersion").asString("");
    }

    Map<String, String> pingHeaders() {
        try {
            var current = http.callWithTimeout(EngineLimits.DESCRIBE_TIMEOUT, "GET /_ping", ping::headers);
            headers = current;
            if (current.containsKey(API_VERSION) && !apiVersion().equals(current.get(API_VERSION))) {
                // The engine was upgraded.
                refreshVersion();
            }
            return current;
        } catch (RuntimeFailure down) {
            return headers;
        }
    }

    /** Whether clients may use this API version. Contacts the engine only for a version outside its last known range. */
    boolean supports(String text) throws RuntimeFailure {
        var wanted = ApiVersion.parse(text);
        if (version.isPresent() && covers(version.get(), wanted)) {
            return true;
        }
        return (placeholderUsed && covers(placeholder(), wanted))
                || http.callWithTimeout(EngineLimits.DESCRIBE_TIMEOUT, "GET /version", () -> http.supports(wanted));
    }

    private static boolean covers(JsonNode version, ApiVersion wanted) throws RuntimeFailure {
        var oldest = ApiVersion.parse(version.path("MinAPIVersion").asString(OLDEST_CLIENT));
        var newest = ApiVersion.parse(version.path("ApiVersion").asString(""));
        return wanted.compareTo(oldest) >= 0 && wanted.compareTo(newest) <= 0;
    }
}
