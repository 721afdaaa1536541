package io.stackctl.node.docker;

import java.util.Comparator;

/** A Docker Engine API version, such as 1.41. */
public record ApiVersion(int major, int minor) implements Comparable<ApiVersion> {
    /** The API version of the oldest supported engine, 20.10. */
    public static final ApiVersion OLDEST = new ApiVersion(1, 41);

    /** The version used unless a request needs a newer one. */
    public static final ApiVersion PREFERRED = new ApiVersion(1, 44);

    /** The first version that accepts all of a container's networks, with their MAC addresses, at creation. */
    public static final ApiVersion ALL_NETWORKS = new ApiVersion(1, 44);

    /** The first version that accepts an initial terminal size for exec. */
    public static final ApiVersion CONSOLE_SIZE = new ApiVersion(1, 42);

    /** The first version that supports a health check's start interval. */
    public static final ApiVersion START_INTERVAL = new ApiVersion(1, 44);

    /** The first version that supports volume subpaths. */
    public static final ApiVersion VOLUME_SUBPATH = new ApiVersion(1, 45);

    private static final Comparator<ApiVersion> ORDER =
            Comparator.comparingInt(ApiVersion::major).thenComparingInt(ApiVersion::minor);

    public static ApiVersion parse(String text) throws RuntimeFailure {
        var parts = text.split("\\.", -1);
        try {
            return new ApiVersion(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException _) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED, "the Docker Engine reported an invalid API version: '" + text + "'");
        }
    }

    public ApiVersion min(ApiVersion other) {
        return compareTo(other) <= 0 ? this : other;
    }

    public ApiVersion max(ApiVersion other) {
        return compareTo(other) >= 0 ? this : other;
    }

    @Override
    public int compareTo(ApiVersion other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
