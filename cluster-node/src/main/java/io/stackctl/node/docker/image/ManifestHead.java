package io.stackctl.node.docker.image;

import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.wire.web.WebClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** Asks a registry for the digest of a manifest with HEAD, which Docker Hub does not count as a pull. */
final class ManifestHead {
    /** The types that the engine accepts. A registry can choose the manifest by them. */
    private static final String MANIFEST_TYPES = String.join(
            ", ",
            "application/vnd.docker.distribution.manifest.list.v2+json",
            "application/vnd.docker.distribution.manifest.v2+json",
            "application/vnd.oci.image.index.v1+json",
            "application/vnd.oci.image.manifest.v1+json");

    private static final int MAX_TOKEN_BYTES = 64 * 1024;

    private final WebClient web;

    ManifestHead(Map<String, String> environment) {
        this.web = new WebClient(environment, RegistryLimits.HEAD_TIMEOUT, Duration.ZERO, MAX_TOKEN_BYTES);
    }

    /** Returns empty for every failure, because the engine is asked next, and its error is the one to report. */
    Optional<String> digest(ManifestAddress manifest, Optional<RegistryLogin> login, Duration timeout) {
        // The socket of a virtual thread closes when it is interrupted, which limits all requests together.
        var attempt = new FutureTask<>(() -> ask(manifest, login));
        Thread.ofVirtual().name("manifest-head").start(attempt);
        try {
            return attempt.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            attempt.cancel(true);
        }
    }

    private Optional<String> ask(ManifestAddress manifest, Optional<RegistryLogin> login) throws IOException {
        // An identity token needs an OAuth exchange, which is left to the engine.
        if (login.isPresent() && basic(login).isEmpty()) {
            return Optional.empty();
        }
        // As in the engine, the challenge comes from the API's root, so that credentials are tested for a public image
        // too.
        var root = web.request("GET", manifest.url().resolve("/v2/"), Map.of());
        var headers = Map.of("Accept", MANIFEST_TYPES);
        if (root.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            var authorization = authorize(root.header("www-authenticate").orElse(""), manifest, login);
            if (authorization.isEmpty()) {
                return Optional.empty();
            }
            headers = Map.of("Accept", MANIFEST_TYPES, "Authorization", authorization.get());
        }
        var response = web.request("HEAD", manifest.url(), headers);
        return response.header("docker-content-digest").filter(_ -> response.status() == HttpURLConnection.HTTP_OK);
    }

    /** Returns the Authorization header that answers the challenge. */
    private Optional<String> authorize(String challenge, ManifestAddress manifest, Optional<RegistryLogin> login)
            throws IOException {
        if (challenge.toLowerCase(Locale.ROOT).startsWith("basic")) {
            return basic(login);
        }
        var realm = parameter(challenge, "realm").map(URI::create).filter(manifest::allowsTokenServer);
        if (realm.isEmpty()) {
            return Optional.empty();
        }
        var query = "scope=" + encode("repository:" + manifest.repository() + ":pull")
                + parameter(challenge, "service")
                        .map(service -> "&service=" + encode(service))
                        .orElse("");
        var response = web.request(
                "GET",
                URI.create(realm.get() + (realm.get().getRawQuery() == null ? "?" : "&") + query),
                basic(login).map(value -> Map.of("Authorization", value)).orElse(Map.of()));
        if (response.status() != HttpURLConnection.HTTP_OK) {
            return Optional.empty();
        }
        var json = EngineHttp.JSON.readTree(response.body());
        var token = json.path(json.has("token") ? "token" : "access_token").asString("");
        return token.isEmpty() ? Optional.empty() : Optional.of("Bearer " + token);
    }

    private static Optional<String> basic(Optional<RegistryLogin> login) {
        return login.filter(found -> found.field("identitytoken").isEmpty())
                .filter(found -> found.field("registrytoken").isEmpty())
                .flatMap(found -> found.field("password")
                        .map(password -> found.field("username").orElse("") + ":" + password))
                .map(pair -> "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
    }

    private static Optional<String> parameter(String challenge, String name) {
        var match = Pattern.compile("(?i)\\b" + name + "=\"([^\"]*)\"").matcher(challenge);
        return match.find() ? Optional.of(match.group(1)) : Optional.empty();
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
