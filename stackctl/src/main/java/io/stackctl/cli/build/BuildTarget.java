package io.stackctl.cli.build;

import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.Service;
import java.util.List;

/**
 * One image to build.
 *
 * @param service the first service whose {@code build} produces the image
 * @param image the image's name, with a tag
 * @param platforms the target platforms, such as {@code linux/amd64}; empty for the builder's own platform
 */
record BuildTarget(Service service, Build build, String image, List<String> platforms) {
    BuildTarget {
        platforms = List.copyOf(platforms);
    }

    /**
     * Returns the image's name in the local Docker Engine. A multi-platform build gets one name per platform, because
     * the classic image store keeps only one platform under a name.
     */
    String localName(String platform) {
        return platforms.size() > 1 && platforms.contains(platform) ? image + "-" + platform.replace('/', '-') : image;
    }

    List<String> localNames() {
        return platforms.isEmpty()
                ? List.of(image)
                : platforms.stream().map(this::localName).toList();
    }
}
