package io.stackctl.spec;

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
        int slash = image.indexOf('/');
        var first = slash < 0 ? "" : image.substring(0, slash);
        boolean host = first.contains(".") || first.contains(":") || first.equals("localhost");
        return host && !first.equals(LEGACY_HUB) ? first : HUB;
    }
}
