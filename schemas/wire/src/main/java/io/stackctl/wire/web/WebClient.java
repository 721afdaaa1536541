package io.stackctl.wire.web;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;

/** Fetches small documents, and retries failures that may be temporary. No error contains a query string or a credential. */
public final class WebClient {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final int TOO_MANY_REQUESTS = 429;

    static {
        // By default, Java withholds Basic credentials from the proxy of an HTTPS request. Other clients send them.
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
     * @param retryFor no attempt starts later than this after the first; the pauses between attempts double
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

    private sealed interface Attempt {}

    private record Fetched(String body) implements Attempt {}

    private record Failed(String why, boolean temporary) implements Attempt {}

    /** Returns the body of a response with status 200. A request with a bearer token follows no redirect. */
    public String get(URI url, Optional<String> bearer) throws IOException {
        var proxy = HttpsProxy.of(environment, url);
        long deadline = System.nanoTime() + retryFor.toNanos();
        long pause = FIRST_PAUSE.toNanos();
        for (int attempts = 1; ; attempts++, pause *= 2) {
            switch (attempt(open(url, bearer, proxy))) {
                case Fetched(var body) -> {
                    return body;
                }
                case Failed(var why, var temporary) -> {
                    if (!temporary || deadline - System.nanoTime() < pause) {
                        throw new IOException(url.getHost()
                                + proxy.map(used -> " through the proxy " + used.endpoint())
                                        .orElse("")
                                + ": " + why + (attempts > 1 ? " (" + attempts + " attempts)" : ""));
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

    private HttpURLConnection open(URI url, Optional<String> bearer, Optional<HttpsProxy> proxy) throws IOException {
        var connection = (HttpURLConnection)
                (proxy.isPresent()
                        ? url.toURL().openConnection(proxy.get().proxy())
                        : url.toURL().openConnection());
        proxy.ifPresent(connection::setAuthenticator);
        if (connection instanceof HttpsURLConnection secure) {
            // Read each time, so that a daemon needs no restart after a CA was added.
            secure.setSSLSocketFactory(HostCertificates.sockets(environment, bundles));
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
                return new Failed(
                        "HTTP status " + status,
                        status >= HttpURLConnection.HTTP_INTERNAL_ERROR
                                || status == TOO_MANY_REQUESTS
                                || status == HttpURLConnection.HTTP_CLIENT_TIMEOUT);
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
            var why = String.valueOf(failure.getMessage());
            return why.contains("redirected too many")
                    ? new Failed("too many redirects, or the proxy rejects the credentials", false)
                    : new Failed(why, !why.matches("Unable to tunnel.*HTTP/\\S+ 40[37].*"));
        } finally {
            connection.disconnect();
        }
    }
}
