package io.stackctl.compose.model;

import io.stackctl.spec.ImageRegistry;
import io.stackctl.text.ImageName;
import java.util.Optional;
import java.util.Set;

/**
 * The name of an image: {@code [domain/]path[:tag][@digest]}.
 *
 * <p>The grammar is that of the distribution project, which engines and registries share.
 */
public record ImageReference(Optional<String> domain, String path, Optional<String> tag, Optional<String> digest) {
    private static final Set<String> HUB = Set.of(ImageRegistry.HUB, "index.docker.io");
    private static final String OFFICIAL = "library/";

    /** Returns the reference, or empty if the text is invalid. */
    public static Optional<ImageReference> parse(String text) {
        var name = ImageName.parse(text);
        return name.isValid()
                ? Optional.of(new ImageReference(name.domain(), name.path(), name.tag(), name.digest()))
                : Optional.empty();
    }

    /** Returns the shortest form of the name, adding {@code latest} if it has neither a tag nor a digest. */
    public String withTag() {
        boolean hub = domain.isEmpty() || HUB.contains(domain.get());
        boolean official = hub && path.startsWith(OFFICIAL) && path.indexOf('/', OFFICIAL.length()) < 0;
        String shortPath = official ? path.substring(OFFICIAL.length()) : path;
        String domainPrefix = hub ? "" : domain.get() + "/";
        String suffix = tag.map(text -> ":" + text).orElse(digest.isPresent() ? "" : ":latest")
                + digest.map(text -> "@" + text).orElse("");
        return domainPrefix + shortPath + suffix;
    }
}
