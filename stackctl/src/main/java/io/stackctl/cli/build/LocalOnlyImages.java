package io.stackctl.cli.build;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ClusterException;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.ServiceState;
import io.stackctl.cli.image.LocalEngine;
import io.stackctl.policy.Permission;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.ServiceSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the images that {@code docker compose} would take from the user's engine and that the nodes cannot pull. */
final class LocalOnlyImages {
    private LocalOnlyImages() {}

    /** {@code request} is the deploy with its built images already pinned. */
    static SortedSet<String> of(Requests.Deploy request, LocalEngine engine, ClusterClient client)
            throws ClusterException, InterruptedException {
        var neverInRegistry = new TreeSet<String>();
        var withDigest = new TreeSet<String>();
        for (var image : candidates(request)) {
            digestCount(engine, image)
                    .ifPresent(count -> (count.equals("0") ? neverInRegistry : withDigest).add(image));
        }
        // The containerd image store gives a digest to every image, so only the registry can tell.
        if (!withDigest.isEmpty()) {
            withDigest.retainAll(unresolvable(request, client));
        }
        neverInRegistry.addAll(withDigest);
        return neverInRegistry;
    }

    private static List<String> candidates(Requests.Deploy request) {
        return request.stack().services().stream()
                .map(ServiceSpec::container)
                .filter(container -> container.pull() != ContainerSpec.PullPolicy.ALWAYS)
                .map(ContainerSpec::image)
                .filter(image -> !image.contains("@"))
                .distinct()
                .toList();
    }

    /** Empty if there is no engine, or it lacks the image. */
    private static Optional<String> digestCount(LocalEngine engine, String image) throws InterruptedException {
        try {
            return Optional.of(engine.run(
                    List.of("image", "inspect", "--format={{len .RepoDigests}}", image),
                    output -> new String(output.readAllBytes(), StandardCharsets.UTF_8).strip()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** An image that the stack already has from a registry is omitted, or a registry outage would replace it with an old copy. */
    private static List<String> unresolvable(Requests.Deploy request, ClusterClient client)
            throws ClusterException, InterruptedException {
        List<String> unchecked;
        try {
            unchecked = client.plan(request.asProbe()).unchecked();
        } catch (ClusterException failure) {
            // No upload can change this refusal, and repeating the request would add a second entry to the audit log.
            if (!failure.violations().isEmpty()
                    && failure.violations().stream()
                            .noneMatch(violation -> violation.needs().kind() == Permission.Kind.IMAGE)) {
                throw failure;
            }
            // The command's own request reports the refusal, if it still applies by then.
            return List.of();
        }
        if (unchecked.isEmpty()) {
            return List.of();
        }
        var deployed = client.services(Optional.empty(), unchecked).services().stream()
                .map(ServiceState::spec)
                .map(spec -> spec.container().image())
                .toList();
        return request.stack().services().stream()
                .filter(service -> unchecked.contains(service.name()))
                .map(service -> service.container().image())
                .filter(image -> deployed.stream().noneMatch(pinned -> pinned.startsWith(image + "@")))
                .toList();
    }
}
