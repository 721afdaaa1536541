package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StoredImage;
import io.stackctl.spec.ContainerSpec.PullPolicy;
import io.stackctl.spec.Platform;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides which stored images a stack may use, and how long they are kept. */
public final class ImageCatalog {
    /** The stack name that marks an image as usable by every stack. */
    public static final String SHARED = StoredImage.SHARED;

    private static final String STACK_LABEL = "com.docker.stack.namespace";

    private ImageCatalog() {}

    /** Returns the stack's own image with this reference, or else the shared image. */
    public static Optional<StoredImage> find(ClusterState state, String stack, String reference) {
        return state.images()
                .get(StoredImage.key(stack, reference))
                .or(() -> state.images().get(StoredImage.key(SHARED, reference)));
    }

    /** Returns the image with this reference, whichever stack it belongs to. */
    public static Optional<StoredImage> any(ClusterState state, String reference) {
        return state.images()
                .values()
                .filter(image -> image.reference().equals(reference))
                .findFirst();
    }

    /** Pins a service to the stored image that it names. Returns empty if its image is not a stored image, or if its pull policy asks for the registry. */
    public static Optional<ServiceSpec> resolve(ClusterState state, String stack, ServiceSpec service) {
        var wanted = service.container().image();
        if (wanted.startsWith(StoredReference.PREFIX)) {
            // A plan preview may name an image that is not uploaded yet, so leave the spec unchanged if the image is
            // missing.
            return Optional.of(find(state, stack, wanted)
                    .map(image -> pinned(service, wanted, image.platforms()))
                    .orElse(service));
        }
        if (state.images().isEmpty() || service.container().pull() == PullPolicy.ALWAYS) {
            return Optional.empty();
        }
        var name = StoredReference.normalize(wanted);
        return tagged(state, stack, name)
                .or(() -> tagged(state, SHARED, name))
                .map(image -> pinned(service, image.reference(), image.platforms()));
    }

    /** Like {@link #resolve(ClusterState, String, ServiceSpec)}, for a service that is submitted without its stack. */
    public static Optional<ServiceSpec> resolve(ClusterState state, ServiceSpec service) {
        return resolve(state, service.labels().getOrDefault(STACK_LABEL, SHARED), service);
    }

    public static ServiceSpec pinned(ServiceSpec service, String reference, List<Platform> platforms) {
        return service.withContainer(service.container().withImage(reference))
                .withPlacement(service.placement().withImagePlatforms(platforms));
    }

    private static Optional<StoredImage> tagged(ClusterState state, String stack, String name) {
        return state.images()
                .values()
                .filter(image -> image.tagged()
                        && image.stack().equals(stack)
                        && image.name().equals(name))
                .findFirst();
    }

    /** Returns why the changes are refused if a new spec names a stored image that is missing or belongs to another stack. */
    public static Optional<String> refusal(ClusterState before, List<Change> changes) {
        var specs = new ArrayList<Change.PutSpec>();
        for (var change : changes) {
            if (change instanceof Change.PutSpec put && !references(put.spec()).isEmpty()) {
                specs.add(put);
            }
        }
        if (specs.isEmpty()) {
            return Optional.empty();
        }
        var after = before.with(changes);
        return specs.stream()
                .flatMap(put -> references(put.spec()).stream()
                        .filter(reference -> !available(after, put.key(), put.spec(), reference))
                        .map(reference ->
                                ("image %s of service %s is not stored in the cluster, or belongs to another stack;"
                                                + " upload it with %s")
                                        .formatted(reference, put.spec().name(), uploadCommand(reference))))
                .findFirst();
    }

    /** The command that uploads the image. */
    public static String uploadCommand(String reference) {
        return ArchiveConfigs.isArchiveImage(reference)
                ? "stackctl deploy --project"
                : "stackctl image push or stackctl deploy --build";
    }

    /**
     * The stored images that the spec needs: its container image, and the images that carry its large uploaded bind
     * mounts.
     */
    public static List<String> references(ServiceSpec spec) {
        var image = spec.container().image();
        var files = ArchiveConfigs.storedImages(spec.container());
        return image.startsWith(StoredReference.PREFIX)
                ? Stream.concat(Stream.of(image), files.stream()).toList()
                : files;
    }

    private static boolean available(ClusterState state, SpecKey key, ServiceSpec spec, String reference) {
        return stackName(state, key, spec)
                .map(stack -> find(state, stack, reference))
                .orElseGet(() -> any(state, reference))
                .isPresent();
    }

    private static Optional<String> stackName(ClusterState state, SpecKey key, ServiceSpec spec) {
        return owner(state, key).or(() -> Optional.ofNullable(spec.labels().get(STACK_LABEL)));
    }

    /**
     * Whether the image is held although its stack uses it. Use by another stack does not count, nor does use by a stack
     * that is being removed and was last deployed before the upload: both can end before the deploy that follows the upload.
     */
    private static boolean needlesslyHeld(ClusterState state, StoredImage image) {
        if (image.heldUntil().isEmpty()) {
            return false;
        }
        boolean uploadedForNextDeploy = state.stacks()
                .values()
                .filter(stack -> stack.removing() && stack.name().equals(image.stack()))
                .flatMap(stack -> stack.current().stream())
                .anyMatch(revision -> revision.at().isBefore(image.pushedAt()));
        return !uploadedForNextDeploy && state.specs().keys().anyMatch(key -> isOwnUse(state, key, image));
    }

    private static boolean isOwnUse(ClusterState state, SpecKey key, StoredImage image) {
        var spec = state.specs().get(key).orElseThrow();
        return references(spec).contains(image.reference())
                && (image.stack().equals(SHARED)
                        || stackName(state, key, spec)
                                .map(image.stack()::equals)
                                .orElse(true));
    }

    /**
     * Returns the name of the spec's stack. A spec that waits for pre-deploy commands may have no service yet, so stack
     * revisions are searched too.
     */
    private static Optional<String> owner(ClusterState state, SpecKey key) {
        return state.services()
                .get(key.service())
                .flatMap(Service::stack)
                .flatMap(state.stacks()::get)
                .or(() -> state.stacks()
                        .values()
                        .filter(stack -> stack.revisions().stream()
                                .anyMatch(revision -> revision.specs().contains(key)))
                        .findFirst())
                .map(Stack::name);
    }

    /** Returns, by reference, the names of the services whose current or retained specs use a stored image. */
    public static SortedMap<String, SortedSet<String>> users(ClusterState state) {
        var users = new TreeMap<String, SortedSet<String>>();
        for (var spec : state.specs()) {
            for (var reference : references(spec)) {
                users.computeIfAbsent(reference, _ -> new TreeSet<>()).add(spec.name());
            }
        }
        return users;
    }

    /** Adds an image. A tagged image takes the tag from its predecessor, and an untagged upload leaves tags as they are. */
    public static List<Change> add(ClusterState state, StoredImage image) {
        var changes = new ArrayList<Change>();
        if (image.tagged()) {
            tagged(state, image.stack(), image.name())
                    .filter(old -> !old.key().equals(image.key()))
                    .ifPresent(old -> changes.add(new Change.PutImage(old.withTag(false))));
        }
        var known = state.images().get(image.key()).filter(old -> old.tagged() && !image.tagged());
        changes.add(new Change.PutImage(known.orElse(needlesslyHeld(state, image) ? image.withoutHold() : image)));
        return changes;
    }

    /**
     * Garbage-collects the images that are untagged, unused by any spec, and past their {@code heldUntil} time. Clears
     * {@code heldUntil} on images that their own stack uses.
     */
    public static List<Change> collect(ClusterState state, Instant now) {
        if (state.images().isEmpty()) {
            return List.of();
        }
        var users = users(state);
        var changes = new ArrayList<Change>();
        for (var image : state.images()) {
            if (users.containsKey(image.reference())) {
                if (needlesslyHeld(state, image)) {
                    changes.add(new Change.PutImage(image.withoutHold()));
                }
            } else if (!image.tagged()
                    && image.heldUntil().filter(now::isBefore).isEmpty()) {
                changes.add(new Change.RemoveImage(image.key()));
            }
        }
        return List.copyOf(changes);
    }
}
