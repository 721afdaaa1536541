package io.stackctl.cli.image;

import io.stackctl.cluster.Node;
import io.stackctl.schedule.ImageVariants;
import io.stackctl.spec.Platform;
import java.util.List;

/** The platforms of some nodes. {@code names} are sorted, and spelled as for Docker's {@code --platform}. */
public record NodePlatforms(List<String> names) {
    /** Places no restriction on platforms. Used for an image that was already built for the required platform. */
    public static final NodePlatforms ANY = new NodePlatforms(List.of());

    public static NodePlatforms of(List<Node> nodes) {
        return new NodePlatforms(nodes.stream()
                .map(node -> node.description().platform())
                .filter(platform ->
                        !platform.os().isEmpty() && !platform.architecture().isEmpty())
                .map(NodePlatforms::name)
                .distinct()
                .sorted()
                .toList());
    }

    /** Converts the kernel's architecture name, which nodes report, to Docker's spelling. */
    private static String name(Platform platform) {
        return platform.os() + "/"
                + switch (platform.architecture()) {
                    case "x86_64" -> "amd64";
                    case "aarch64" -> "arm64";
                    case "armv6l" -> "arm/v6";
                    case "armv7l", "armv8l" -> "arm/v7";
                    case "i386", "i686" -> "386";
                    default -> platform.architecture();
                };
    }

    /** Parses {@code OS/ARCHITECTURE[/VARIANT]}. The cluster does not record variants. */
    public static Platform parse(String name) {
        var parts = name.split("/", -1);
        return new Platform(parts[0], parts.length > 1 ? parts[1] : "");
    }

    /** Whether some node runs an image with these platforms. True if no node has reported its platform. */
    public boolean canRun(List<Platform> image) {
        return names.isEmpty()
                || names.stream()
                        .anyMatch(
                                node -> image.stream().anyMatch(platform -> ImageVariants.runs(platform, parse(node))));
    }

    /** Describes why no node can run the image. */
    public String mismatch(List<Platform> image) {
        return "is for "
                + String.join(
                        ", ",
                        image.stream()
                                .map(platform -> platform.os() + "/" + platform.architecture())
                                .toList())
                + ", but the nodes run " + String.join(", ", names);
    }
}
