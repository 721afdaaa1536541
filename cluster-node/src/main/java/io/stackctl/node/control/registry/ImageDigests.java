package io.stackctl.node.control.registry;

import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.spec.ContainerSpec.PullPolicy;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.proto.ResolveImageMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/*
 * As in Docker, the label com.docker.stack.image holds the image name from the compose file. With --resolve-image
 * "changed" or "never", a service whose image name is unchanged keeps the digest that it is running.
 */
/**
 * Pins a stack's images to digests once per deploy, so that all nodes run the same image, and records the platforms
 * that each image supports.
 */
public final class ImageDigests {
    /** Queries an image's registry. */
    public interface Registry {
        /**
         * Looks up an image by name. Returns empty if there is no registry to query.
         *
         * @throws RuntimeFailure if the lookup fails
         */
        Optional<RegistryImage> lookUp(String image, Optional<RegistryLogin> credentials) throws RuntimeFailure;
    }

    /** A spec with its images pinned where a digest was found, and the images that could not be checked. */
    public record Resolved<T>(T spec, UncheckedImages unchecked) {}

    private static final String IMAGE_LABEL = "com.docker.stack.image";

    private static final int MAX_COMMAND_ID_LENGTH = 64;

    private final Registry registry;
    private final CommandLookups commands = new CommandLookups();

    public ImageDigests(Registry registry) {
        this.registry = registry;
    }

    /** Returns a resolver for one request, which reuses the lookups of the same command's earlier requests. */
    public ImageDigests forCommand(String commandId, StackSpec stack, ClusterState state) {
        if (commandId.isEmpty() || commandId.length() > MAX_COMMAND_ID_LENGTH) {
            return this;
        }
        var deployed = stack.services().stream()
                .flatMap(service -> deployedImage(service, state).stream())
                .toList();
        return new ImageDigests(commands.within(new CommandLookups.Scope(commandId, deployed), registry));
    }

    private static Optional<String> deployedImage(ServiceSpec service, ClusterState state) {
        return Lookup.serviceByName(state, service.name())
                .map(live -> state.spec(live).container().image());
    }

    /** Returns the credentials without those that would replace stored ones although a lookup with them fails. */
    public RequestCredentials verify(RequestCredentials credentials, List<ServiceSpec> services, ClusterState state) {
        return credentials.verified(
                registry,
                services.stream().filter(service -> isPulled(service, state)).toList());
    }

    /** Starts the lookups that resolving the stack needs, so that they run during {@link #verify}. */
    public void prefetch(
            StackSpec stack, ResolveImageMessage resolve, ClusterState state, RequestCredentials credentials) {
        RegistryLookups.start(registry, servicesToLookUp(stack, resolve, state), credentials);
    }

    private static List<ServiceSpec> servicesToLookUp(
            StackSpec stack, ResolveImageMessage resolve, ClusterState state) {
        if (resolve == ResolveImageMessage.RESOLVE_IMAGE_NEVER) {
            return List.of();
        }
        var running = runningImages(stack, state, resolve);
        return stack.services().stream()
                .filter(service ->
                        ImageCatalog.resolve(state, stack.name(), service).isEmpty())
                .filter(service -> !running.containsKey(service.name()))
                .filter(service -> needsLookup(service, state))
                .toList();
    }

    private static boolean isPulled(ServiceSpec service, ClusterState state) {
        return service.container().pull() != PullPolicy.NEVER
                && ImageCatalog.resolve(state, service).isEmpty();
    }

    public Resolved<StackSpec> resolve(
            StackSpec stack, ResolveImageMessage resolve, ClusterState state, RequestCredentials credentials) {
        var stored = new TreeMap<String, ServiceSpec>();
        for (var service : stack.services()) {
            ImageCatalog.resolve(state, stack.name(), service).ifPresent(pinned -> stored.put(service.name(), pinned));
        }
        var running = runningImages(stack, state, resolve);
        var requested = servicesToLookUp(stack, resolve, state);
        var lookups = RegistryLookups.of(registry, requested, credentials);
        var services = new ArrayList<ServiceSpec>();
        for (var service : stack.services()) {
            if (stored.containsKey(service.name())) {
                services.add(stored.get(service.name()));
                continue;
            }
            services.add(Optional.ofNullable(running.get(service.name()))
                    .map(image -> service.withContainer(service.container().withImage(image)))
                    .orElseGet(() -> pinned(service, lookups)));
        }
        return new Resolved<>(
                stack.withServices(services), UncheckedImages.of(requested, lookups, notes(requested, lookups, state)));
    }

    /** Returns the service with its image pinned to a digest, if the registry provides one. */
    public Resolved<ServiceSpec> resolve(ServiceSpec service, ClusterState state, RequestCredentials credentials) {
        var requested = needsLookup(service, state) ? List.of(service) : List.<ServiceSpec>of();
        var lookups = RegistryLookups.of(registry, requested, credentials);
        return new Resolved<>(
                pinned(service, lookups), UncheckedImages.of(requested, lookups, notes(requested, lookups, state)));
    }

    private static List<String> notes(List<ServiceSpec> requested, RegistryLookups lookups, ClusterState state) {
        var publicImages = lookups.denied().entrySet().stream()
                .filter(denial -> lookups.found().containsKey(denial.getKey()))
                .map(denial -> "image " + denial.getKey() + " is public, and is used without credentials: "
                        + denial.getValue());
        var unknownPlatforms = requested.stream()
                .filter(service -> introducesUnknownPlatform(service, lookups, state))
                .map(service -> "the platform of image " + service.container().image()
                        + " is unknown, so its tasks can be placed on any node; if some nodes cannot run it, add a"
                        + " constraint on node.platform.arch");
        return Stream.concat(publicImages, unknownPlatforms).distinct().toList();
    }

    /** An image that the service already runs needs no further note. */
    private static boolean introducesUnknownPlatform(ServiceSpec service, RegistryLookups lookups, ClusterState state) {
        var found = lookups.found().get(service.container().image());
        if (found == null
                || found.hasKnownPlatform()
                || !service.placement().platforms().isEmpty()) {
            return false;
        }
        var image = pinned(service, lookups).container().image();
        return !deployedImage(service, state).equals(Optional.of(image));
    }

    private static ServiceSpec pinned(ServiceSpec service, RegistryLookups lookups) {
        var container = service.container();
        var found = lookups.found().get(container.image());
        if (found == null || container.pull() == PullPolicy.NEVER) {
            return service;
        }
        var pinned = pinnable(service)
                ? service.withContainer(container.withImage(container.image() + "@" + found.digest()))
                : service;
        return pinned.withPlacement(pinned.placement().withImagePlatforms(found.platforms()));
    }

    /** An image that the compose file already pins needs no digest, but is looked up once to learn its platforms. */
    private static boolean needsLookup(ServiceSpec service, ClusterState state) {
        var container = service.container();
        return pinnable(service)
                || (container.pull() != PullPolicy.NEVER
                        && Lookup.serviceByName(state, service.name())
                                .map(state::spec)
                                .filter(live -> live.container().image().equals(container.image()))
                                .isEmpty());
    }

    /**
     * Returns the running image, by service name, for services whose image name is unchanged since the previous deploy
     * and needs no new lookup.
     */
    private static Map<String, String> runningImages(StackSpec stack, ClusterState state, ResolveImageMessage resolve) {
        var images = new TreeMap<String, String>();
        if (resolve != ResolveImageMessage.RESOLVE_IMAGE_CHANGED
                && resolve != ResolveImageMessage.RESOLVE_IMAGE_NEVER) {
            return images;
        }
        for (var service : stack.services()) {
            Lookup.serviceByName(state, service.name())
                    .map(state::spec)
                    .filter(spec -> spec.labels()
                            .getOrDefault(IMAGE_LABEL, "")
                            .equals(service.labels()
                                    .getOrDefault(
                                            IMAGE_LABEL, service.container().image())))
                    // Look up the image again if the previous deploy could not pin it.
                    .filter(spec -> resolve == ResolveImageMessage.RESOLVE_IMAGE_NEVER || !pinnable(spec))
                    .ifPresent(
                            spec -> images.put(service.name(), spec.container().image()));
        }
        return images;
    }

    /** An image that is never pulled cannot be pinned: each node runs its local image of that name. */
    static boolean pinnable(ServiceSpec service) {
        var container = service.container();
        return !container.image().contains("@") && container.pull() != PullPolicy.NEVER;
    }
}
