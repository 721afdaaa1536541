package io.stackctl.plan;

import io.stackctl.spec.ContainerSpec.PullPolicy;
import io.stackctl.spec.ServiceSpec;

/** Determines a service's image when the registry could not be queried. */
public final class Images {
    private Images() {}

    /** Whether the spec names, without a digest, the tag for which the running service has recorded one. */
    public static boolean hasKnownDigest(ServiceSpec wanted, ServiceSpec live) {
        var image = wanted.container().image();
        var known = live.container().image();
        boolean pinnable = !image.contains("@") && wanted.container().pull() != PullPolicy.NEVER;
        return pinnable && (known.startsWith(image + "@") || known.startsWith(image + ":latest@"));
    }

    /**
     * If the spec names the running image without a digest, returns it with the known digest and platforms. An
     * unreachable registry therefore causes no task to be replaced.
     */
    static ServiceSpec withKnownDigest(ServiceSpec wanted, ServiceSpec live) {
        var known = live.container().image();
        return hasKnownDigest(wanted, live)
                ? withPlatformsOf(live, wanted.withContainer(wanted.container().withImage(known)))
                : withKnownPlatforms(wanted, live);
    }

    /** Returns the spec with the known platforms of its image, unless it lists its own. */
    static ServiceSpec withKnownPlatforms(ServiceSpec wanted, ServiceSpec live) {
        boolean reported = !wanted.placement().imagePlatforms().isEmpty();
        return !reported && wanted.container().image().equals(live.container().image())
                ? withPlatformsOf(live, wanted)
                : wanted;
    }

    /**
     * Whether the specs are equal, ignoring the image platforms, which come from the registry and not from the user.
     */
    static boolean equalIgnoringPlatforms(ServiceSpec running, ServiceSpec wanted) {
        return running.equals(withPlatformsOf(running, wanted));
    }

    private static ServiceSpec withPlatformsOf(ServiceSpec other, ServiceSpec spec) {
        return spec.withPlacement(
                spec.placement().withImagePlatforms(other.placement().imagePlatforms()));
    }
}
