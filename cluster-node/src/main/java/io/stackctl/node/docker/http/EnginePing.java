package io.stackctl.node.docker.http;

import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.stackctl.node.docker.RuntimeFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Caches the headers of the engine's ping response, which clients request before anything else. The cache is valid
 * while a connection opened before the ping stays alive, because a stopped engine may be replaced by a different one.
 */
public final class EnginePing {
    /** Headers that describe one response rather than the engine. */
    private static final Set<String> PER_RESPONSE_HEADERS =
            Set.of("connection", "content-length", "date", "transfer-encoding");

    /** A filter that matches no events, so the connection stays idle until the engine stops. */
    private static final String NO_EVENTS = "{\"type\":[\"none\"]}";

    private final EngineHttp http;
    private final EngineHttp streamingHttp;
    private Optional<Map<String, String>> cached = Optional.empty();

    public EnginePing(EngineHttp http, EngineHttp streamingHttp) {
        this.http = http;
        this.streamingHttp = streamingHttp;
    }

    public synchronized Map<String, String> headers() throws RuntimeFailure {
        if (cached.isPresent()) {
            return cached.get();
        }
        var connection = streamingHttp.open(
                EngineCall.get("events").with("filters", NO_EVENTS).withTimeout(Duration.ZERO));
        try (var response = http.open(EngineCall.get("_ping").withTimeout(Duration.ZERO))) {
            var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
            response.getHeaders().forEach((name, values) -> headers.put(String.valueOf(name), values.getFirst()));
            headers.keySet().removeAll(PER_RESPONSE_HEADERS);
            cached = Optional.of(headers);
        } catch (RuntimeFailure unreachable) {
            connection.close();
            throw unreachable;
        }
        Thread.ofVirtual().name("engine-ping").start(() -> invalidateOnClose(connection));
        return cached.get();
    }

    private void invalidateOnClose(Response connection) {
        try (connection) {
            while (connection.getBody().read() >= 0) {
                // Discard the data.
            }
        } catch (IOException gone) {
            // Treat an error like the end of the stream.
        }
        synchronized (this) {
            cached = Optional.empty();
        }
    }
}
