package io.stackctl.cli.binds;

import static io.stackctl.convert.PathEncoding.DIGEST_DIGITS;
import static io.stackctl.convert.PathEncoding.MAX_LENGTH;
import static io.stackctl.convert.PathEncoding.encoded;

import io.stackctl.convert.PathEncoding;
import java.util.Optional;

/**
 * Derives config and volume names from the source paths of bind mounts. Every later deploy finds the volumes by these
 * names, so the naming scheme must never change.
 */
record BindNames(String stack) {
    String config(BindSource source) {
        var prefix = stack + "_" + ProjectBinds.CONFIG_PREFIX;
        return prefix + encoded(source.name().replaceFirst("^\\./", ""), MAX_LENGTH - prefix.length());
    }

    String volume(BindSource source) {
        return volume(source.name());
    }

    String volume(String path) {
        return stack + "_" + ProjectBinds.VOLUME_PREFIX + encoded(path.replaceFirst("^\\./", ""), MAX_LENGTH);
    }

    /** The inverse of {@link #volume}, for a name without a digest. */
    Optional<String> path(String volume) {
        var prefix = stack + "_" + ProjectBinds.VOLUME_PREFIX;
        return volume.startsWith(prefix) && !volume.matches(".*[-.][0-9a-f]{" + DIGEST_DIGITS + "}")
                ? Optional.of("./" + volume.substring(prefix.length()).replace('.', '/'))
                : Optional.empty();
    }

    static String directory(BindSource source) {
        return PathEncoding.ofDirectory(source.path().toString());
    }
}
