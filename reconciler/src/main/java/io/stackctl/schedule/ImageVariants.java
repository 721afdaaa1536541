package io.stackctl.schedule;

import io.stackctl.cluster.StoredImage;
import io.stackctl.spec.Platform;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the variant of a stored image that a node runs. */
public final class ImageVariants {
    private ImageVariants() {}

    /** Whether a node runs an image of this platform. */
    public static boolean runs(Platform image, Platform node) {
        return Filters.isCompatible(List.of(image), node);
    }

    /** Prefers the node's own architecture to the 32-bit architecture of its family. */
    public static Optional<StoredImage.Variant> best(StoredImage image, Platform node) {
        return image.variants().stream()
                .filter(variant -> Filters.isCompatible(List.of(variant.platform()), node))
                .max(Comparator.comparing(variant -> Filters.isCompatible(List.of(node), variant.platform())));
    }
}
