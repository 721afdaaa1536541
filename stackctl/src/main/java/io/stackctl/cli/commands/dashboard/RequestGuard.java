package io.stackctl.cli.commands.dashboard;

import com.sun.net.httpserver.HttpExchange;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;

/**
 * Accepts only requests from the dashboard's own page in a local browser. Other local programs and users do not know
 * the token in the URL. Pages of other sites are recognized by the browser's request headers, even if they point their
 * own hostname at this host.
 */
record RequestGuard(String token, int port) {
    /** A custom header. Other sites cannot send it without a CORS preflight, which this server never approves. */
    private static final String CSRF_HEADER = "X-Stackctl";

    private static final int TOKEN_BYTES = 24;

    static RequestGuard forPort(int port) {
        var random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        return new RequestGuard(Base64.getUrlEncoder().withoutPadding().encodeToString(random), port);
    }

    String address() {
        return "http://127.0.0.1:" + port + "/" + token + "/";
    }

    /** Returns the path after the token, or empty if the request is not from the dashboard's page. */
    Optional<String> path(HttpExchange exchange) {
        var path = exchange.getRequestURI().getPath();
        int end = path.indexOf('/', 1);
        boolean authorized = end > 0 && isToken(path.substring(1, end)) && isSameOrigin(exchange);
        return authorized ? Optional.of(path.substring(end + 1)) : Optional.empty();
    }

    private boolean isToken(String text) {
        return MessageDigest.isEqual(text.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
    }

    private boolean isSameOrigin(HttpExchange exchange) {
        var headers = exchange.getRequestHeaders();
        var host = String.valueOf(headers.getFirst("Host"));
        var origin = Optional.ofNullable(headers.getFirst("Origin"));
        var site = Optional.ofNullable(headers.getFirst("Sec-Fetch-Site"));
        return (host.equals("127.0.0.1:" + port) || host.equals("localhost:" + port))
                && origin.filter(header -> !header.equals("http://" + host)).isEmpty()
                && site.filter(header -> !header.equals("same-origin") && !header.equals("none"))
                        .isEmpty();
    }

    /** Returns whether the request may change the cluster. */
    boolean allowsMutation(HttpExchange exchange) {
        return exchange.getRequestMethod().equals("POST")
                && exchange.getRequestHeaders().containsKey(CSRF_HEADER);
    }
}
