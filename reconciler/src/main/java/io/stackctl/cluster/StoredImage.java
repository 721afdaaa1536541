package io.stackctl.cluster;

import io.stackctl.spec.Platform;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An image that a client uploaded. Its content is on the managers' disks, outside the Raft log.
 *
 * @param stack the name of the stack that may use the image; empty if every stack may use it
 * @param name the name that the user gave it, with a tag
 * @param reference the image reference that specs use for it; see {@link io.stackctl.spec.StoredReference}
 * @param tagged whether a deploy resolves {@code name} to this image; a tagged image is retained until it is removed or
 *     replaced
 * @param heldUntil the time until which the image is protected from cleanup, so that the deploy that follows the upload
 *     can use it; empty once its own stack has used it
 */
public record StoredImage(
        String stack,
        String name,
        String reference,
        List<Variant> variants,
        boolean tagged,
        Instant pushedAt,
        Optional<Instant> heldUntil) {

    /** The stack name that marks an image as usable by every stack. */
    public static final String SHARED = "";

    /** A config or an uncompressed layer. {@code digest} is its SHA-256 in hexadecimal. */
    public record Blob(String digest, long size) {}

    /** The image for one platform, with its layers from the bottom up. */
    public record Variant(Platform platform, Blob config, List<Blob> layers) {
        public Variant {
            layers = List.copyOf(layers);
        }

        public Stream<Blob> blobs() {
            return Stream.concat(Stream.of(config), layers.stream());
        }
    }

    public StoredImage {
        variants = List.copyOf(variants);
    }

    public static String key(String stack, String reference) {
        return stack + " " + reference;
    }

    /** Returns the key of this image in {@link ClusterState#images}. */
    public String key() {
        return key(stack, reference);
    }

    public List<Blob> blobs() {
        return variants.stream().flatMap(Variant::blobs).distinct().toList();
    }

    public List<Platform> platforms() {
        return variants.stream().map(Variant::platform).toList();
    }

    public StoredImage withTag(boolean present) {
        return new StoredImage(stack, name, reference, variants, present, pushedAt, heldUntil);
    }

    public StoredImage withoutHold() {
        return new StoredImage(stack, name, reference, variants, tagged, pushedAt, Optional.empty());
    }
}
