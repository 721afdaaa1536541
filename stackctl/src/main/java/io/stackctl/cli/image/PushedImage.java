package io.stackctl.cli.image;

import io.stackctl.plan.ImageCatalog;
import io.stackctl.spec.Platform;
import io.stackctl.spec.ServiceSpec;
import java.util.List;

/** The identity of an image in the cluster. {@code reference} is the image reference to put in a service spec. */
public record PushedImage(String reference, List<Platform> platforms) {
    public PushedImage {
        platforms = List.copyOf(platforms);
    }

    public ServiceSpec applyTo(ServiceSpec service) {
        return ImageCatalog.pinned(service, reference, platforms);
    }
}
