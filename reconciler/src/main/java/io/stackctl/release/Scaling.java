package io.stackctl.release;

import io.stackctl.spec.ServiceSpec;

/** Tells a change of the replica count from other changes. */
public final class Scaling {
    private Scaling() {}

    /** Whether the specs are the same apart from their replica counts, and from what a registry reported about the image's platforms. */
    public static boolean only(ServiceSpec before, ServiceSpec after) {
        var placement = after.placement().withImagePlatforms(before.placement().imagePlatforms());
        return before.mode().getClass().equals(after.mode().getClass())
                && before.equals(after.withMode(before.mode()).withPlacement(placement));
    }
}
