package io.stackctl.node.docker;

import java.util.regex.Pattern;

/**
 * The credentials for one registry.
 *
 * @param encoded base64url-encoded JSON, as the engine expects it; opaque to everything between the CLI and the engine
 */
public record RegistryLogin(String encoded) {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9_-]+={0,2}");

    public RegistryLogin {
        if (encoded.length() > RegistryLimits.MAX_CREDENTIALS_LENGTH
                || !BASE64.matcher(encoded).matches()) {
            throw new IllegalArgumentException("registry credentials must be base64url-encoded and at most "
                    + RegistryLimits.MAX_CREDENTIALS_LENGTH + " characters long");
        }
    }

    @Override
    public String toString() {
        return "RegistryLogin[***]";
    }
}
