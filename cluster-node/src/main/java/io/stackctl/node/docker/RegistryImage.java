package io.stackctl.node.docker;

import io.stackctl.spec.Platform;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/**
 * An image as its registry describes it.
 *
 * @param digest such as {@code sha256:9f...}
 * @param platforms its distinct platforms; empty if unknown
 */
public record RegistryImage(String digest, List<Platform> platforms) {
    /** The platform of non-runnable manifests, such as a software bill of materials. */
    private static final String NO_PLATFORM = "unknown";

    public RegistryImage {
        if (digest.isEmpty()) {
            throw new IllegalArgumentException("a registry image needs a digest");
        }
        platforms = List.copyOf(platforms);
    }

    /** The engine reports no platform for a single manifest in the OCI format. */
    public boolean hasKnownPlatform() {
        return platforms.stream().anyMatch(platform -> !platform.architecture().isEmpty());
    }

    /** Parses the engine's response, which has the same form for a single image and a manifest list. */
    public static RegistryImage read(String digest, JsonNode platforms) {
        var found = new LinkedHashSet<Platform>();
        for (var platform : platforms) {
            var system = platform.path("os").asString("").toLowerCase(Locale.ROOT);
            var architecture = platform.path("architecture").asString("").toLowerCase(Locale.ROOT);
            if (!system.equals(NO_PLATFORM) && !architecture.equals(NO_PLATFORM)) {
                found.add(new Platform(system, architecture));
            }
        }
        return new RegistryImage(digest, List.copyOf(found));
    }
}
