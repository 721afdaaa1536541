package io.stackctl.cli.binds;

import io.stackctl.wire.ArchiveCodec;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Derives config and volume names from the source paths of bind mounts. Every later deploy finds the volumes by these
 * names, so the naming scheme must never change.
 */
record BindNames(String stack) {
    /** Docker's limit for a config name. */
    private static final int MAX_LENGTH = 64;

    private static final int DIGEST_DIGITS = 8;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_/-]*(?<=[A-Za-z0-9])");

    String config(BindSource source) {
        var prefix = stack + "_" + ProjectBinds.CONFIG_PREFIX;
        return prefix + encoded(source.name().replaceFirst("^\\./", ""), MAX_LENGTH - prefix.length());
    }

    String volume(BindSource source) {
        return volume(source.name());
    }

    String volume(String path) {
        return stack + "_dir." + encoded(path.replaceFirst("^\\./", ""), MAX_LENGTH);
    }

    /** The inverse of {@link #volume}, for a name without a digest. */
    Optional<String> path(String volume) {
        var prefix = stack + "_dir.";
        return volume.startsWith(prefix) && !volume.matches(".*[-.][0-9a-f]{" + DIGEST_DIGITS + "}")
                ? Optional.of("./" + volume.substring(prefix.length()).replace('.', '/'))
                : Optional.empty();
    }

    static String directory(BindSource source) {
        return encoded(source.path().toString().substring(1), MAX_LENGTH);
    }

    /** Slashes become dots. A digest is added wherever that would lose information. */
    private static String encoded(String path, int maxLength) {
        if (path.length() <= maxLength && PLAIN.matcher(path).matches()) {
            return path.replace('/', '.');
        }
        var readable = path.replaceAll("[^A-Za-z0-9_-]+", ".").replaceAll("^\\.|\\.$", "");
        var suffix = readable.substring(
                readable.length() - Math.clamp(maxLength - DIGEST_DIGITS - 1L, 0, readable.length()));
        return (suffix.isEmpty() ? "" : suffix + "-")
                + ArchiveCodec.digest(path.getBytes(StandardCharsets.UTF_8)).substring(0, DIGEST_DIGITS);
    }
}
