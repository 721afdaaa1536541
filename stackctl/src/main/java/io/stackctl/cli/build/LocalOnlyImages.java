package io.stackctl.cli.build;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.image.LocalEngine;
import io.stackctl.cli.image.NodePlatforms;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Platform;
import io.stackctl.spec.ServiceSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Finds the images that {@code docker compose} would take from the user's engine and that the nodes cannot pull. */
final class LocalOnlyImages {
    /** Failures that say nothing about whether the registry has the image. */
    private static final Pattern TEMPORARY_FAILURE = Pattern.compile(
            "(?i)toomanyrequests|too many requests|rate limit|(?:rate|limit) exceeded|retry-after: |no response"
                    + "|\\btimeout\\b|timed out"
                    + "|deadline exceeded|not respond|interrupted|internal server error|bad gateway|service unavailable");

    private final NodePlatforms nodes;
    private final SortedMap<String, List<Platform>> neverInRegistry = new TreeMap<>();

    /**
     * Local images that have a digest. The containerd image store gives every image one, so only the registry can
     * confirm that the nodes can pull them.
     */
    private final SortedMap<String, List<Platform>> withDigest = new TreeMap<>();

    /** {@code services} are those whose images are not built. */
    LocalOnlyImages(List<ServiceSpec> services, LocalEngine engine, NodePlatforms nodes) throws InterruptedException {
        this.nodes = nodes;
        for (var image : candidates(services)) {
            var found = inspect(engine, image, List.of());
            if (found.isPresent()) {
                var fields = found.get().split(" ", 2);
                (fields[0].equals("0") ? neverInRegistry : withDigest)
                        .put(image, platforms(engine, image, fields[fields.length - 1]));
            }
        }
    }

    private static List<String> candidates(List<ServiceSpec> services) {
        return services.stream()
                .map(ServiceSpec::container)
                .filter(container -> container.pull() != ContainerSpec.PullPolicy.ALWAYS)
                .map(ContainerSpec::image)
                .filter(image -> !image.contains("@"))
                .distinct()
                .toList();
    }

    /**
     * Returns the platforms for which the engine has the image. By default the engine reports the image for the
     * client's platform, but it may have the image for the nodes' platforms as well.
     */
    private List<Platform> platforms(LocalEngine engine, String image, String defaultPlatform)
            throws InterruptedException {
        var platforms = new ArrayList<>(List.of(NodePlatforms.parse(defaultPlatform)));
        for (var name : nodes.names()) {
            if (!platforms.contains(NodePlatforms.parse(name))) {
                inspect(engine, image, List.of("--platform=" + name))
                        .map(found -> NodePlatforms.parse(found.substring(found.indexOf(' ') + 1)))
                        .ifPresent(platforms::add);
            }
        }
        return platforms.stream().distinct().toList();
    }

    /** Returns the number of registry digests and the platform. Empty if there is no engine, or it lacks the image. */
    private static Optional<String> inspect(LocalEngine engine, String image, List<String> options)
            throws InterruptedException {
        var arguments =
                new ArrayList<>(List.of("image", "inspect", "--format={{len .RepoDigests}} {{.Os}}/{{.Architecture}}"));
        arguments.addAll(options);
        arguments.add(image);
        try {
            return Optional.of(engine.text(arguments).strip());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** The images that are uploaded without a registry lookup, with their platforms. */
    SortedMap<String, List<Platform>> neverInRegistry() {
        return neverInRegistry;
    }

    /** The platforms of an image that {@link #unresolvable} has found. */
    List<Platform> platformsOf(String image) {
        return withDigest.getOrDefault(image, List.of());
    }

    /** Whether {@link #unresolvable} can find anything. */
    boolean dependsOnRegistries() {
        return !withDigest.isEmpty();
    }

    /**
     * Returns the images to upload because their registries do not provide them, each with the registry's reason.
     *
     * @param deployed the current services. An image that they pulled from a registry is omitted; otherwise a registry
     *     outage would replace it with an old local copy
     * @param notices receives a message for each local copy that is not used, with the reason
     */
    SortedMap<String, String> unresolvable(
            Responses.Preview plan, List<ServiceSpec> deployed, Consumer<String> notices) {
        var reasons = new TreeMap<String, String>();
        withDigest.forEach((image, platforms) -> {
            Optional<String> reason =
                    Optional.ofNullable(plan.unresolvedImages().get(image)).map(String::strip);
            if (reason.isEmpty()
                    || deployed.stream()
                            .anyMatch(spec -> spec.container().image().startsWith(image + "@"))) {
                return;
            }
            if (!nodes.canRun(platforms)) {
                notices.accept("The local copy of image " + image + " is not used: it " + nodes.mismatch(platforms));
            } else if (TEMPORARY_FAILURE
                    .matcher(reason.get().replace(image.replaceFirst(":[^:/]*$", ""), ""))
                    .find()) {
                notices.accept("The local copy of image " + image + " is not used, because its registry may only be"
                        + " unavailable for now; to use the copy, run: stackctl image push " + image);
            } else {
                reasons.put(image, reason.get());
            }
        });
        return reasons;
    }
}
