package io.stackctl.release;

import io.stackctl.spec.ServiceSpec;

/** Distinguishes a change of the replica count from other changes. */
public final class Scaling {
    private Scaling() {}

    /** Whether the specs are equal except for their replica counts and the image platforms that a registry reported. */
    public static boolean only(ServiceSpec before, ServiceSpec after) {
        var placement = after.placement().withImagePlatforms(before.placement().imagePlatforms());
        return before.mode().getClass().equals(after.mode().getClass())
                && before.withUnsetOf(after)
                        .equals(after.withMode(before.mode()).withPlacement(placement));
    }
}
