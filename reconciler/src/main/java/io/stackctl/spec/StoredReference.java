package io.stackctl.spec;

import io.stackctl.text.ImageName;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How a spec names an image that the managers store: {@code stackctl.internal/REPOSITORY:TAG@sha256:ID}. It is a valid
 * pinned image reference, so older clients display it correctly. The ID is the digest of the image's config; for several
 * platforms, it is the digest of their sorted config digests.
 */
public final class StoredReference {
    /** The top-level domain is reserved for private use, so no public registry has this name. */
    public static final String PREFIX = "stackctl.internal/";

    /** Engines accept 255 characters, including the prefix. */
    private static final int MAX_NAME_LENGTH = 230;

    private static final int SHOWN_DIGITS = 12;

    private static final String PART = "[a-z0-9]++(?:(?:\\.|__?+|-++)[a-z0-9]++)*+";
    private static final String NAME = "(" + PART + "(?:/" + PART + ")*+):(\\w[\\w.-]{0,127})";
    private static final Pattern REFERENCE = Pattern.compile(Pattern.quote(PREFIX) + NAME + "@sha256:([0-9a-f]{64})");

    private final String repository;
    private final String tag;
    private final String id;

    private StoredReference(String repository, String tag, String id) {
        this.repository = repository;
        this.tag = tag;
        this.id = id;
    }

    /** Returns empty for any other image. */
    public static Optional<StoredReference> parse(String image) {
        if (!image.startsWith(PREFIX)) {
            return Optional.empty();
        }
        var match = REFERENCE.matcher(image);
        return match.matches() && match.group(1).length() <= MAX_NAME_LENGTH
                ? Optional.of(new StoredReference(match.group(1), match.group(2), match.group(3)))
                : Optional.empty();
    }

    /** Returns the reference for an image name such as {@code web:1}; empty if the name or ID is invalid. */
    public static Optional<StoredReference> of(String name, String id) {
        var full = normalize(name);
        int slash = full.indexOf('/');
        if (slash > 0 && !ImageRegistry.of(full).equals(ImageRegistry.HUB)) {
            // The registry becomes a path component, which must not contain a colon or upper-case letters.
            full = full.substring(0, slash).toLowerCase(Locale.ROOT).replace(':', '-') + full.substring(slash);
        }
        return parse(PREFIX + full + "@sha256:" + id);
    }

    /** Returns the name as {@code docker image ls} shows it: with a tag, and without Docker Hub's prefixes. */
    public static String normalize(String name) {
        var shortName = name.replaceFirst("^(?:(?:index\\.)?docker\\.io/)?(?:library/(?=[^/]+$))?", "");
        var parts = ImageName.parse(shortName);
        return parts.tag().isPresent() || parts.digest().isPresent() ? shortName : shortName + ":latest";
    }

    /**
     * Returns the name under which a node's engine knows an image. A stored image has its ID as the tag, because
     * engines resolve only digests that a registry assigned.
     */
    public static String inEngine(String image) {
        return parse(image).map(StoredReference::engineName).orElse(image);
    }

    /** Returns the reference for people, who did not write the prefix. It must not be used to find the image. */
    public static String withoutPrefix(String image) {
        return image.startsWith(PREFIX) ? image.substring(PREFIX.length()) : image;
    }

    /**
     * Returns the short name of an image for reports. It has the start of the digest if the tag does not tell versions apart: for
     * {@code latest}, and for stored images, whose builds usually share a tag.
     */
    public static String describe(String image) {
        var name = ImageName.parse(withoutPrefix(image));
        if (name.tag().isEmpty() || name.digest().isEmpty()) {
            return withoutPrefix(image);
        }
        return image.startsWith(PREFIX) || name.tag().get().equals("latest")
                ? name.withoutDigest() + "@" + shortDigest(name.digest().get())
                : name.withoutDigest();
    }

    /** Shortens {@code sha256:HEX} to the twelve digits that Docker shows of an ID. */
    public static String shortDigest(String digest) {
        int start = digest.indexOf(':') + 1;
        return digest.substring(start, Math.min(digest.length(), start + SHOWN_DIGITS));
    }

    /** Whether this is the name under which a node loaded a stored image into its engine. */
    public static boolean isEngineName(String name) {
        return name.startsWith(PREFIX) && name.matches(".*:[0-9a-f]{64}");
    }

    public String id() {
        return id;
    }

    public String engineName() {
        return PREFIX + repository + ":" + id;
    }

    /** The reference as it appears in a spec. */
    public String text() {
        return PREFIX + repository + ":" + tag + "@sha256:" + id;
    }
}
