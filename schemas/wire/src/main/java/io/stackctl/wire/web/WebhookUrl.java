package io.stackctl.wire.web;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** Validates the URL of a webhook. Any part of it can be a credential, so no message quotes it. */
public final class WebhookUrl {
    public static final int MAX_LENGTH = 2048;

    private static final int MAX_PORT = 65_535;

    private WebhookUrl() {}

    /** Explains why the URL is invalid. */
    public static Optional<String> problem(String url) {
        if (url.length() > MAX_LENGTH) {
            return Optional.of("invalid webhook URL: it is longer than " + MAX_LENGTH + " characters");
        }
        if (!url.startsWith("https://") && !url.startsWith("http://")) {
            return Optional.of("invalid webhook URL: it must start with https:// or http://");
        }
        try {
            var parsed = new URI(url);
            return parsed.getHost() == null || parsed.getPort() == 0 || parsed.getPort() > MAX_PORT
                    ? Optional.of("invalid webhook URL: its host name or port is missing or invalid")
                    : Optional.empty();
        } catch (URISyntaxException malformed) {
            return Optional.of("invalid webhook URL: it is malformed at character " + (malformed.getIndex() + 1)
                    + "; percent-encode spaces and special characters");
        }
    }
}
