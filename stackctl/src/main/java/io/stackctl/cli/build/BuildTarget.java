package io.stackctl.cli.build;

import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.Service;
import java.util.List;

/**
 * One image to build.
 *
 * @param service the first service whose {@code build} produces the image
 * @param image the image's name, with a tag
 * @param platforms as the builder names them; empty for the builder's own platform
 */
record BuildTarget(Service service, Build build, String image, List<String> platforms) {
    BuildTarget {
        platforms = List.copyOf(platforms);
    }

    /** The name in the user's engine. An engine's classic image store keeps only one platform under a name. */
    String localName(String platform) {
        return platforms.size() > 1 && platforms.contains(platform) ? image + "-" + platform.replace('/', '-') : image;
    }

    List<String> localNames() {
        return platforms.isEmpty()
                ? List.of(image)
                : platforms.stream().map(this::localName).toList();
    }
}
