package io.stackctl.cli.commands.files;

import java.util.Optional;

/**
 * A path in a task's container.
 *
 * @param target the service or task as the user specified it
 * @param contentsOnly whether the path ended with {@code /.}, which selects a directory's contents instead of the directory
 *     itself
 */
record ContainerPath(String target, String path, boolean contentsOnly) {
    private static final String CONTENTS_SUFFIX = "/.";

    /** Parses {@code SERVICE:PATH}. Returns empty for a local path, which may contain a colon after a slash. */
    static Optional<ContainerPath> parse(String text) {
        int colon = text.indexOf(':');
        if (colon <= 0 || text.startsWith(".") || text.lastIndexOf('/', colon) >= 0) {
            return Optional.empty();
        }
        var path = text.substring(colon + 1);
        // As in Docker, a relative path starts at the container's root.
        var absolute = path.startsWith("/") ? path : "/" + path;
        boolean contentsOnly = absolute.endsWith(CONTENTS_SUFFIX);
        return Optional.of(new ContainerPath(
                text.substring(0, colon),
                contentsOnly
                        ? absolute.substring(0, Math.max(1, absolute.length() - CONTENTS_SUFFIX.length()))
                        : absolute,
                contentsOnly));
    }

    /** Returns the path without trailing slashes. */
    String directory() {
        var trimmed = path.replaceAll("/+$", "");
        return trimmed.isEmpty() ? "/" : trimmed;
    }

    boolean endsWithSlash() {
        return path.length() > 1 && path.endsWith("/");
    }

    String name() {
        return directory().substring(directory().lastIndexOf('/') + 1);
    }

    String parent() {
        var prefix = directory().substring(0, directory().lastIndexOf('/') + 1);
        return prefix.isEmpty() ? "/" : prefix;
    }

    @Override
    public String toString() {
        return target + ":" + path + (contentsOnly ? CONTENTS_SUFFIX : "");
    }
}
