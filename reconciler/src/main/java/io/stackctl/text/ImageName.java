package io.stackctl.text;

import java.util.Optional;
import java.util.regex.Pattern;

/** The parts of an image reference, {@code repository[:tag][@digest]}. Nothing is validated. */
public record ImageName(String repository, Optional<String> tag, Optional<String> digest) {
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
        return new ImageName(
                tagged ? name.substring(0, colon) : name,
                tagged ? Optional.of(name.substring(colon + 1)) : Optional.empty(),
                at < 0 ? Optional.empty() : Optional.of(reference.substring(at + 1)));
    }

    /** Returns the first of several path components if it has a dot or a port, or is {@code localhost}. */
    public static Optional<String> host(String reference) {
        return firstComponent(reference)
                .filter(first -> first.contains(".") || first.contains(":") || first.equals("localhost"));
    }

    /** Returns the text before the first slash; empty if there is no slash. */
    public static Optional<String> firstComponent(String reference) {
        int slash = reference.indexOf('/');
        return slash < 0 ? Optional.empty() : Optional.of(reference.substring(0, slash));
    }

    /** What the engine pulls: the digest if there is one, otherwise the tag. */
    public String version() {
        return digest.or(() -> tag).orElse("latest");
    }

    public String withoutDigest() {
        return repository + tag.map(text -> ":" + text).orElse("");
    }
}
