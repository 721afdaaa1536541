package io.stackctl.convert;

import io.stackctl.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Derives parts of names from paths. Later deploys find their data by these names, so the scheme must never change. */
public final class PathEncoding {
    /** Docker's limit for a config name. */
    public static final int MAX_LENGTH = 64;

    public static final int DIGEST_DIGITS = 8;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_/-]*(?<=[A-Za-z0-9])");

    private PathEncoding() {}

    /** The end of the name of the data directory at an absolute path. */
    public static String ofDirectory(String path) {
        return encoded(path.substring(1), MAX_LENGTH);
    }

    /** Slashes become dots. A digest is added wherever that would lose information. */
    public static String encoded(String path, int maxLength) {
        if (path.length() <= maxLength && PLAIN.matcher(path).matches()) {
            return path.replace('/', '.');
        }
        var readable = path.replaceAll("[^A-Za-z0-9_-]+", ".").replaceAll("^\\.|\\.$", "");
        var suffix = readable.substring(
                readable.length() - Math.clamp(maxLength - DIGEST_DIGITS - 1L, 0, readable.length()));
        return (suffix.isEmpty() ? "" : suffix + "-") + sha256(path).substring(0, DIGEST_DIGITS);
    }

    private static String sha256(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }
}
