package io.stackctl.node.image.manager;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.StoredImage;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.spec.StoredReference;
import io.stackctl.wire.ImageConfig;
import java.util.List;
import java.util.Optional;

/** The requests that add or remove stored images in the cluster state. */
final class ImageRequests {
    private static final int MIN_ID_PREFIX_LENGTH = 4;

    private ImageRequests() {}

    /** Records an image whose blobs a majority of managers has. */
    record Add(
            RequestId id, String stack, String name, String reference, List<StoredImage.Variant> variants, boolean tag)
            implements Request<Revision> {
        @Override
        public String reason() {
            return "push image " + name;
        }

        @Override
        public Planned<Revision> plan(ClusterState state, Context context) {
            var now = context.now();
            // Protect an untagged image from garbage collection until its first deploy.
            var hold = Optional.of(now.plus(ImageLimits.UNTAGGED_RETENTION)).filter(_ -> !tag);
            var image = new StoredImage(stack, name, reference, variants, tag, now, hold);
            if (state.images().size() >= ImageLimits.MAX_IMAGES
                    && !state.images().contains(image.key())) {
                return refused(
                        RequestError.Kind.CONFLICT,
                        "the cluster already stores " + ImageLimits.MAX_IMAGES
                                + " images, which is the limit; remove some with stackctl image rm");
            }
            return accepted(ImageCatalog.add(state, image));
        }

        @Override
        public Revision replyToRetry(RequestResult result) {
            return result.revision();
        }
    }

    /** Removes an image that is identified by its tag, reference or ID. */
    record Remove(RequestId id, String stack, String image, boolean force) implements Request<Revision> {
        @Override
        public String reason() {
            return "remove image " + image;
        }

        @Override
        public Planned<Revision> plan(ClusterState state, Context context) {
            var matching = state.images().values().filter(this::matches).toList();
            var inStack = matching.stream()
                    .filter(candidate -> candidate.stack().equals(stack))
                    .toList();
            var tagged = inStack.stream()
                    .filter(candidate -> candidate.tagged() && hasName(candidate))
                    .toList();
            var found = tagged.isEmpty() ? inStack : tagged;
            if (found.isEmpty()) {
                boolean belongsToStack = stack.isEmpty() && !matching.isEmpty();
                return refused(
                        RequestError.Kind.NOT_FOUND,
                        "no such image: " + image
                                + (belongsToStack
                                        ? "; it belongs to a stack, which you must specify with --stack"
                                        : ""));
            }
            if (found.size() > 1) {
                return refused(
                        RequestError.Kind.INVALID,
                        image + " matches " + found.size() + " images; specify one by the reference that"
                                + " stackctl image ls -q prints");
            }
            return remove(state, found.getFirst());
        }

        private Planned<Revision> remove(ClusterState state, StoredImage found) {
            var users = ImageCatalog.users(state).get(found.reference());
            if (users == null) {
                return accepted(List.of(new Change.RemoveImage(found.key())));
            }
            if (force && found.tagged()) {
                return accepted(List.of(new Change.PutImage(found.withTag(false))));
            }
            return refused(
                    RequestError.Kind.CONFLICT,
                    "image " + image + " is needed by a current or retained revision of " + String.join(", ", users)
                            + (found.tagged()
                                    ? "; use --force to remove its tag now, and the image with the last such revision"
                                    : "; it is removed with the last such revision"));
        }

        private boolean matches(StoredImage candidate) {
            var prefix =
                    image.startsWith(ImageConfig.ALGORITHM) ? image.substring(ImageConfig.ALGORITHM.length()) : image;
            return hasName(candidate)
                    || candidate.reference().equals(image)
                    || (prefix.length() >= MIN_ID_PREFIX_LENGTH
                            && candidate.reference().contains("@" + ImageConfig.ALGORITHM + prefix));
        }

        private boolean hasName(StoredImage candidate) {
            return candidate.name().equals(StoredReference.normalize(image));
        }

        @Override
        public Revision replyToRetry(RequestResult result) {
            return result.revision();
        }
    }

    /** Removes the images that nothing needs. */
    record CollectGarbage(RequestId id) implements Request<Revision> {
        @Override
        public String reason() {
            return "collect images";
        }

        @Override
        public Planned<Revision> plan(ClusterState state, Context context) {
            return accepted(ImageCatalog.collect(state, context.now()));
        }

        @Override
        public Revision replyToRetry(RequestResult result) {
            return result.revision();
        }
    }

    private static Request.Planned<Revision> accepted(List<Change> changes) {
        return new Request.Planned.Accepted<>(changes, revision -> revision);
    }

    private static Request.Planned<Revision> refused(RequestError.Kind kind, String message) {
        return new Request.Planned.Refused<>(RequestError.of(kind, message));
    }
}
