package io.stackctl.convert;

import io.stackctl.spec.ServiceSpec;

/** Creates a service spec from a name and an image, with defaults for everything else. */
public final class NewService {
    private NewService() {}

    public static ServiceSpec of(String name, String image) {
        return io.stackctl.spec.NewService.of(name, image);
    }
}
