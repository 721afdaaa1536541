package io.stackctl.wire.web;

import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;

/** Fetches and posts small documents. No error contains a query string or a credential. */
public final class WebClient {
    private static final Duration INITIAL_RETRY_DELAY = Duration.ofMillis(250);
    private static final int TOO_MANY_REQUESTS = 429;

    static {
        // By default, Java withholds Basic credentials from the proxy of an HTTPS request. Enable them, as other HTTP
        // clients do.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    private final Map<String, String> environment;
    private final List<Path> bundles;
    private final Duration timeout;
    private final Duration retryFor;
    private final int maxBytes;

    /**
     * Creates a client.
     *
     * @param environment the source of {@code HTTPS_PROXY}, {@code NO_PROXY} and {@code SSL_CERT_FILE}
     * @param timeout for connecting, and for each read
     * @param retryFor how long after the first attempt a retry may still start; the pauses between attempts double
     */
    public WebClient(Map<String, String> environment, Duration timeout, Duration retryFor, int maxBytes) {
        this(environment, HostCertificates.BUNDLES, timeout, retryFor, maxBytes);
    }

    WebClient(Map<String, String> environment, List<Path> bundles, Duration timeout, Duration retryFor, int maxBytes) {
        this.environment = environment;
        this.bundles = bundles;
        this.timeout = timeout;
        this.retryFor = retryFor;
        this.maxBytes = maxBytes;
    }

    sealed interface Attempt {}

    private record Fetched(String body) implements Attempt {}

    /** {@code temporary} is true if a retry can succeed. */
    public record Failed(String reason, boolean temporary) implements Attempt {}

    /** Returns the body of a response with status 200, and retries failures that may be temporary. A request with a bearer token follows no redirect. */
    public String get(URI url, Optional<String> bearer) throws IOException {
        var proxy = HttpsProxy.of(environment, url);
        var deadline = Deadline.after(retryFor);
        long pause = INITIAL_RETRY_DELAY.toNanos();
        for (int attempts = 1; ; attempts++, pause *= 2) {
            switch (attempt(open(url, bearer, proxy))) {
                case Fetched(var body) -> {
                    return body;
                }
                case Failed(var reason, var temporary) -> {
                    if (!temporary || deadline.remainingNanos() < pause) {
                        throw new IOException(url.getHost()
                                + proxy.map(used -> " through the proxy " + used.endpoint())
                                        .orElse("")
                                + ": " + reason + (attempts > 1 ? " (" + attempts + " attempts)" : ""));
                    }
                }
            }
            try {
                TimeUnit.NANOSECONDS.sleep(pause);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
    }

    /**
     * Posts a JSON document once, within the timeout, and follows no redirect. Returns empty if the response has a 2xx status. A failure
     * quotes neither the response nor any part of the URL, because even the host name can be a credential.
     */
    public Optional<Failed> post(URI url, String json) throws InterruptedException {
        return sendOnce(url, Optional.of(new Body("application/json", json)));
    }

    /** Like {@link #post}, with plain text. */
    public Optional<Failed> postText(URI url, String text) throws InterruptedException {
        return sendOnce(url, Optional.of(new Body("text/plain; charset=utf-8", text)));
    }

    /** Like {@link #post}, but makes a GET request. */
    public Optional<Failed> ping(URI url) throws InterruptedException {
        return sendOnce(url, Optional.empty());
    }

    /** A response of any status. Header names are in lowercase, and only a successful GET has a body. */
    public record Response(int status, Map<String, String> headers, String body) {
        public Optional<String> header(String name) {
            return Optional.ofNullable(headers.get(name));
        }

        @Override
        public String toString() {
            return "Response[" + status + "]";
        }
    }

    /** Makes one GET or HEAD request, and follows no redirect. The body is cut off at the size limit. */
    public Response request(String method, URI url, Map<String, String> headers) throws IOException {
        var connection = open(url, Optional.empty(), HttpsProxy.of(environment, url));
        try {
            connection.setRequestMethod(method);
            connection.setInstanceFollowRedirects(false);
            connection.setRequestProperty("User-Agent", "stackctl");
            headers.forEach(connection::setRequestProperty);
            int status = connection.getResponseCode();
            var received = new TreeMap<String, String>();
            connection.getHeaderFields().forEach((name, values) -> {
                if (name != null) {
                    received.put(name.toLowerCase(Locale.ROOT), values.getFirst());
                }
            });
            var body = status == HttpURLConnection.HTTP_OK
                    ? connection.getInputStream().readNBytes(maxBytes)
                    : new byte[0];
            return new Response(status, received, new String(body, StandardCharsets.UTF_8));
        } finally {
            connection.disconnect();
        }
    }

    private record Body(String contentType, String text) {
        void post(HttpURLConnection connection) throws IOException {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            connection.setRequestMethod("POST");
            connection.setRequestProperty("Content-Type", contentType);
            // In streaming mode, Java does not silently repeat a request whose response is lost.
            connection.setFixedLengthStreamingMode(bytes.length);
            connection.setDoOutput(true);
            try (var out = connection.getOutputStream()) {
                out.write(bytes);
            }
        }
    }

    private Optional<Failed> sendOnce(URI url, Optional<Body> body) throws InterruptedException {
        // A server can stretch its response beyond any read timeout. So send on a virtual thread, whose socket closes
        // when it is interrupted at the deadline.
        var attempt = new FutureTask<>(() -> send(url, body));
        Thread.ofVirtual().name("post").start(attempt);
        try {
            return attempt.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException expired) {
            return Optional.of(timedOut());
        } catch (ExecutionException failure) {
            return Optional.of(failureWithoutUrl(failure.getCause() == null ? failure : failure.getCause()));
        } finally {
            attempt.cancel(true);
        }
    }

    private Optional<Failed> send(URI url, Optional<Body> body) throws IOException {
        Optional<HttpsProxy> proxy;
        try {
            proxy = HttpsProxy.of(environment, url);
        } catch (IOException invalid) {
            return Optional.of(new Failed(String.valueOf(invalid.getMessage()), true));
        }
        var connection = open(url, Optional.empty(), proxy);
        try {
            connection.setInstanceFollowRedirects(false);
            connection.setRequestProperty("User-Agent", "stackctl");
            if (url.getUserInfo() != null) {
                var credentials = url.getUserInfo().contains(":") ? url.getUserInfo() : url.getUserInfo() + ":";
                connection.setRequestProperty(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)));
            }
            if (body.isPresent()) {
                body.get().post(connection);
            }
            int status = connection.getResponseCode();
            return status / 100 == 2 ? Optional.empty() : Optional.of(statusFailure(status));
        } finally {
            connection.disconnect();
        }
    }

    private static Failed statusFailure(int status) {
        if (status < 0) {
            return new Failed("the response is not HTTP", true);
        }
        return new Failed(
                "HTTP status " + status + (status / 100 == 3 ? "; redirects are not followed" : ""),
                isTemporary(status));
    }

    private static boolean isTemporary(int status) {
        return status >= HttpURLConnection.HTTP_INTERNAL_ERROR
                || status == TOO_MANY_REQUESTS
                || status == HttpURLConnection.HTTP_CLIENT_TIMEOUT;
    }

    private Failed timedOut() {
        return new Failed("no response within " + timeout.toSeconds() + " s", true);
    }

    /** Describes a failure without the exception's message, which may name the host. */
    private Failed failureWithoutUrl(Throwable failure) {
        return switch (failure) {
            case HttpRetryException response -> statusFailure(response.responseCode());
            case SocketTimeoutException _ -> timedOut();
            case UnknownHostException _ -> new Failed("cannot resolve the host name", true);
            case ConnectException _, NoRouteToHostException _ -> new Failed("cannot connect", true);
            case SSLException tls
            when tls.getCause() instanceof CertificateException ->
                new Failed(
                        "its certificate is not trusted or is for another host; if a private CA issued it, add that CA to the host's certificates or to $SSL_CERT_FILE",
                        true);
            case SSLException _ -> new Failed("the TLS connection failed", true);
            case IOException other
            when String.valueOf(other.getMessage()).startsWith("Unable to tunnel") ->
                new Failed("the proxy refused the connection", true);
            default -> new Failed("the request failed (" + failure.getClass().getSimpleName() + ")", true);
        };
    }

    private HttpURLConnection open(URI url, Optional<String> bearer, Optional<HttpsProxy> proxy) throws IOException {
        var connection = (HttpURLConnection)
                (proxy.isPresent()
                        ? url.toURL().openConnection(proxy.get().proxy())
                        : url.toURL().openConnection());
        proxy.ifPresent(connection::setAuthenticator);
        if (connection instanceof HttpsURLConnection secure) {
            // Reload the CA certificates for each request, so that a daemon needs no restart after a CA was added.
            secure.setSSLSocketFactory(HostCertificates.socketFactory(environment, bundles));
        }
        connection.setConnectTimeout((int) timeout.toMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        connection.setInstanceFollowRedirects(bearer.isEmpty());
        bearer.ifPresent(token -> connection.setRequestProperty("Authorization", "Bearer " + token));
        return connection;
    }

    private Attempt attempt(HttpURLConnection connection) {
        try {
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) {
                return new Failed("HTTP status " + status, isTemporary(status));
            }
            var body = connection.getInputStream().readNBytes(maxBytes + 1);
            return body.length > maxBytes
                    ? new Failed("the response is longer than " + maxBytes + " bytes", false)
                    : new Fetched(new String(body, StandardCharsets.UTF_8));
        } catch (UnknownHostException unknown) {
            return new Failed("cannot resolve " + unknown.getMessage(), true);
        } catch (IOException failure) {
            if (failure.getCause() instanceof CertificateException rejected) {
                return new Failed(
                        "its certificate is not trusted; if a private CA issued it, add that CA to the host's certificates or to $SSL_CERT_FILE ("
                                + rejected.getMessage() + ")",
                        false);
            }
            // Java reports a proxy's refusal only as text, and repeated wrong credentials as a redirect loop.
            var reason = String.valueOf(failure.getMessage());
            return reason.contains("redirected too many")
                    ? new Failed("too many redirects, or the proxy rejects the credentials", false)
                    : new Failed(reason, !reason.matches("Unable to tunnel.*HTTP/\\S+ 40[37].*"));
        } finally {
            connection.disconnect();
        }
    }
}
