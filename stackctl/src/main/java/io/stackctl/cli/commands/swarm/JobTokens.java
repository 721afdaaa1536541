package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.TrustRule;
import io.stackctl.wire.web.WebClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Obtains the OIDC token of the CI job that runs the CLI. */
final class JobTokens {
    /** On GitLab, the job's {@code id_tokens} section must put the token in this variable. */
    private static final String TOKEN_VARIABLE = "STACKCTL_ID_TOKEN";

    private static final String GITHUB_URL = "ACTIONS_ID_TOKEN_REQUEST_URL";
    private static final String GITHUB_BEARER = "ACTIONS_ID_TOKEN_REQUEST_TOKEN";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(45);
    private static final int MAX_RESPONSE_BYTES = 64 * 1024;

    private JobTokens() {}

    static String obtain(Map<String, String> environment, String audience) throws CommandException {
        var token = environment.getOrDefault(TOKEN_VARIABLE, "").strip();
        if (!token.isEmpty()) {
            return token;
        }
        var url = environment.getOrDefault(GITHUB_URL, "");
        var bearer = environment.getOrDefault(GITHUB_BEARER, "").strip();
        if (url.isEmpty() || bearer.isEmpty()) {
            throw CommandException.error(
                    "this job has no OIDC token. On GitHub Actions, give the job the permission id-token: write "
                            + "(pull requests from forks never get it). On GitLab, add " + TOKEN_VARIABLE
                            + " to the job's id_tokens, with aud: " + audience);
        }
        if (!TrustRule.isSecure(url)) {
            throw CommandException.error("$" + GITHUB_URL + " is not an https:// URL");
        }
        try {
            return request(
                    new WebClient(environment, REQUEST_TIMEOUT, RETRY_TIMEOUT, MAX_RESPONSE_BYTES),
                    url + (url.contains("?") ? "&" : "?") + "audience="
                            + URLEncoder.encode(audience, StandardCharsets.UTF_8),
                    bearer);
        } catch (IOException failure) {
            throw CommandException.error("cannot get an OIDC token from GitHub: " + failure.getMessage());
        }
    }

    private static String request(WebClient web, String url, String bearer) throws IOException {
        try {
            var token = JsonMapper.shared()
                    .readTree(web.get(URI.create(url), Optional.of(bearer)))
                    .path("value");
            if (!token.isString()) {
                throw new IOException("the response contains no token");
            }
            return token.asString();
        } catch (JacksonException | IllegalArgumentException malformed) {
            // Do not show the exception's message, which can contain a token.
            throw new IOException("the request or its response is malformed", malformed);
        }
    }
}
