package io.stackctl.node.docker.http;

import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import com.github.dockerjava.transport.SSLConfig;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import io.stackctl.node.docker.ApiVersion;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/*
 * docker-java's typed commands are not used, only its transport. The commands' enums drop unknown values (log drivers,
 * capabilities of newer kernels), their models lack fields (bind options, volume subpaths), and they report only part
 * of an error.
 */

/** An HTTP client for the engine that negotiates the API version. */
public final class EngineHttp implements AutoCloseable {
    public static final JsonMapper JSON = JsonMapper.shared();

    private final URI engine;
    private final String address;
    private final DockerHttpClient client;
    /** The engine's API versions. Queried again after an outage, because the engine may have been replaced. */
    private final AtomicReference<Optional<VersionRange>> cachedVersions;

    /** The engine's {@code /info} response, cached until an outage. */
    private final AtomicReference<Optional<JsonNode>> info;

    private volatile boolean closed;

    /** The range of API versions that an engine supports. */
    private record VersionRange(ApiVersion oldest, ApiVersion newest) {}

    public EngineHttp(URI address) {
        this(address, EngineLimits.MAX_CONNECTIONS);
    }

    /** {@code connections} limits concurrent connections; further calls wait for a free connection. */
    public EngineHttp(URI address, int connections) {
        this(address, connections, new AtomicReference<>(Optional.empty()), new AtomicReference<>(Optional.empty()));
    }

    private EngineHttp(
            URI address,
            int connections,
            AtomicReference<Optional<VersionRange>> cachedVersions,
            AtomicReference<Optional<JsonNode>> info) {
        this.cachedVersions = cachedVersions;
        this.info = info;
        this.engine = address;
        this.address = address.toString();
        this.client = new ZerodepDockerHttpClient.Builder()
                .dockerHost(address)
                .sslConfig(unusedTls(address))
                .maxConnections(connections)
                .connectionTimeout(EngineLimits.CONNECT_TIMEOUT)
                .build();
    }

    /**
     * Without a TLS context, the client loads the system's certificates, which delays the daemon's start. A Unix socket
     * ignores the context, whereas TCP would switch to TLS.
     */
    private static @Nullable SSLConfig unusedTls(URI address) {
        return "unix".equals(address.getScheme()) ? () -> SSLContext.getInstance("TLS") : null;
    }

    /** Returns a client with its own connections, for calls that must not starve this client's. The caller closes it. */
    public EngineHttp separatePool(int connections) {
        return new EngineHttp(engine, connections, cachedVersions, info);
    }

    public URI address() {
        return engine;
    }

    /** Like {@link #call}, but returns empty if the object does not exist. */
    public Optional<JsonNode> find(EngineCall call) throws RuntimeFailure {
        try {
            return Optional.of(call(call));
        } catch (RuntimeFailure failure) {
            if (failure.kind() == RuntimeFailure.Kind.NOT_FOUND) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /** Returns the JSON response, or a missing node if it has no body. */
    public JsonNode call(EngineCall call) throws RuntimeFailure {
        return call.timeout().isZero()
                ? readJson(call)
                : callWithTimeout(call.timeout(), call.toString(), () -> readJson(call));
    }

    /**
     * The engine's socket has no timeout, so the call runs on another thread that is abandoned if it takes too long.
     */
    public <T> T callWithTimeout(Duration timeout, String description, Callable<T> call) throws RuntimeFailure {
        var response = new FutureTask<>(call);
        var thread = Thread.ofVirtual().name("engine-call").start(response);
        try {
            return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof RuntimeFailure engineFailure) {
                throw engineFailure;
            }
            throw new IllegalStateException(failure.getCause());
        } catch (TimeoutException timedOut) {
            thread.interrupt();
            clearCache();
            throw RuntimeFailure.unreachable(
                    address,
                    new IOException(
                            "no response to " + description + " within " + timeout.toSeconds() + " s", timedOut));
        } catch (InterruptedException interrupted) {
            thread.interrupt();
            Thread.currentThread().interrupt();
            throw RuntimeFailure.unreachable(address, interrupted);
        }
    }

    private JsonNode readJson(EngineCall call) throws RuntimeFailure {
        try (var response = open(call)) {
            var bytes = response.getBody().readAllBytes();
            return bytes.length == 0 ? MissingNode.getInstance() : JSON.readTree(bytes);
        } catch (IOException | JacksonException failure) {
            throw connectionLost(failure);
        }
    }

    /** Opens a streaming response, which the caller must close. Throws on an error status. */
    public Response open(EngineCall call) throws RuntimeFailure {
        return open(call, apiVersionFor(call));
    }

    /** Like {@link #open(EngineCall)}, with the API version that a client chose. */
    public Response open(EngineCall call, ApiVersion version) throws RuntimeFailure {
        var response = execute(request(call, call.target(version)));
        int status = response.getStatusCode();
        if (status < 400) {
            return response;
        }
        try (response) {
            throw new RuntimeFailure(kind(status), message(response, status), status);
        }
    }

    private static Request request(EngineCall call, String target) {
        var request = Request.builder().method(call.method()).path(target).putAllHeaders(call.headers());
        call.body()
                .ifPresent(json -> request.putHeader("Content-Type", "application/json")
                        .bodyBytes(json.toString().getBytes(StandardCharsets.UTF_8)));
        return request.build();
    }

    /** Returns the API version to use for this call. */
    public ApiVersion apiVersionFor(EngineCall call) throws RuntimeFailure {
        var versions = supportedVersions();
        var engine = versions.newest;
        if (engine.compareTo(call.minVersion()) < 0) {
            throw new RuntimeFailure(
                    Kind.REFUSED,
                    "Docker Engine API version " + call.minVersion() + " is required, but the engine at " + address
                            + " supports only " + engine);
        }
        return ApiVersion.PREFERRED.max(call.minVersion()).max(versions.oldest).min(engine);
    }

    /** The newest API version that the engine supports. */
    public ApiVersion apiVersion() throws RuntimeFailure {
        return supportedVersions().newest;
    }

    public boolean supports(ApiVersion version) throws RuntimeFailure {
        var versions = supportedVersions();
        return version.compareTo(versions.oldest) >= 0 && version.compareTo(versions.newest) <= 0;
    }

    /** Returns the cached {@code /info} response. Its counters may be outdated. */
    public JsonNode info() throws RuntimeFailure {
        var cached = info.get();
        if (cached.isPresent()) {
            return cached.get();
        }
        var response = call(EngineCall.get("info").withTimeout(EngineLimits.DESCRIBE_TIMEOUT));
        info.set(Optional.of(response));
        return response;
    }

    private VersionRange supportedVersions() throws RuntimeFailure {
        var cached = cachedVersions.get();
        if (cached.isPresent()) {
            return cached.get();
        }
        try (var response =
                execute(Request.builder().method("GET").path("/version").build())) {
            var version = JSON.readTree(response.getBody());
            var newest = ApiVersion.parse(version.path("ApiVersion").asString(""));
            var oldest = version.path("MinAPIVersion").asString("");
            var versions = new VersionRange(oldest.isEmpty() ? ApiVersion.OLDEST : ApiVersion.parse(oldest), newest);
            cachedVersions.set(Optional.of(versions));
            return versions;
        } catch (JacksonException failure) {
            throw connectionLost(failure);
        }
    }

    private Response execute(Request request) throws RuntimeFailure {
        try {
            return client.execute(request);
        } catch (UncheckedIOException | CancellationException failure) {
            throw connectionLost(failure);
        } catch (RuntimeException failure) {
            // The transport wraps I/O errors. Anything else is a bug.
            if (failure.getCause() instanceof IOException) {
                throw connectionLost(failure.getCause());
            }
            // During shutdown, the library throws its own exceptions because the connection pool is closed.
            if (closed) {
                throw connectionLost(failure);
            }
            throw failure;
        }
    }

    public RuntimeFailure connectionLost(Throwable failure) {
        clearCache();
        // Jackson wraps I/O errors that occur while parsing.
        var cause = failure instanceof JacksonIOException ? failure.getCause() : null;
        return RuntimeFailure.unreachable(address, cause == null ? failure : cause);
    }

    private void clearCache() {
        cachedVersions.set(Optional.empty());
        info.set(Optional.empty());
    }

    static Kind kind(int status) {
        return switch (status) {
            case 404 -> Kind.NOT_FOUND;
            case 409 -> Kind.CONFLICT;
            default -> status < 500 ? Kind.REFUSED : Kind.BROKEN;
        };
    }

    private static String message(Response response, int status) {
        try (InputStream body = response.getBody()) {
            return message(new String(body.readNBytes(EngineLimits.MAX_ERROR_BYTES), StandardCharsets.UTF_8), status);
        } catch (IOException _) {
            return message("", status);
        }
    }

    /** Extracts the message from an error response body. */
    static String message(String body, int status) {
        var text = body.strip();
        try {
            var message =
                    text.startsWith("{") ? JSON.readTree(text).path("message").asString("") : text;
            return message.isEmpty() ? "the engine returned HTTP status " + status : message;
        } catch (JacksonException truncated) {
            return text;
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            client.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
