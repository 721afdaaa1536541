package io.stackctl.spec;

import io.stackctl.text.ImageName;

/** Determines the registry of an image reference. */
public final class ImageRegistry {
    /** The registry for references without a host. */
    public static final String HUB = "docker.io";

    private static final String LEGACY_HUB = "index.docker.io";

    private ImageRegistry() {}

    /**
     * Returns the registry host, with its port if the reference has one. The first path component is treated as a host
     * if it looks like one.
     */
    public static String of(String image) {
        return ImageName.host(image).filter(host -> !host.equals(LEGACY_HUB)).orElse(HUB);
    }
}
