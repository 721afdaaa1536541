package io.stackctl.node.docker.image;

import java.util.regex.Pattern;

/**
 * An image reference, split as the engine's pull request expects it.
 *
 * @param version the digest if there is one, otherwise the tag
 */
public record ImageName(String repository, String version) {
    private static final Pattern ID = Pattern.compile("(?:sha256:)?[0-9a-f]{64}");

    /** Returns whether the reference is a local image ID, which no registry knows. */
    public static boolean isId(String reference) {
        return ID.matcher(reference).matches();
    }

    public static ImageName parse(String reference) {
        int at = reference.indexOf('@');
        var name = at < 0 ? reference : reference.substring(0, at);
        int colon = name.lastIndexOf(':');
        boolean tagged = colon > name.lastIndexOf('/');
        var repository = tagged ? name.substring(0, colon) : name;
        if (at >= 0) {
            return new ImageName(repository, reference.substring(at + 1));
        }
        return new ImageName(repository, tagged ? name.substring(colon + 1) : "latest");
    }
}
