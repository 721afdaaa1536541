package io.stackctl.node.control.api;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.registry.UncheckedImages;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.plan.Planned;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.StoredReference;
import io.stackctl.text.ImageName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides whether a deploy may leave a service on its recorded digest after the lookup of its tag has failed. A moved tag may be the
 * very release that the caller means, so the deploy must not succeed without it, unless it evidently releases another image.
 *
 * @param kept the services that the deploy leaves on their digests
 * @param blocking the services for which the deploy must fail
 */
record RecordedDigests(List<ServiceSpec> kept, List<ServiceSpec> blocking) {
    /** {@code sent} has the images as the client named them, and {@code request} has the results of the lookups. */
    static RecordedDigests of(
            StackSpec sent, StackRequests.Deploy request, UncheckedImages unchecked, ClusterState state) {
        List<ServiceSpec> recorded =
                unchecked.withRecordedDigest(request.stack().services(), state);
        if (recorded.isEmpty() || sent.services().stream().noneMatch(service -> namesNewImage(sent, service, state))) {
            return new RecordedDigests(List.of(), recorded);
        }
        // A deploy that the planner refuses fails for that reason.
        List<Change> changes =
                request.preview(state) instanceof Planned.Accepted(var plan) ? plan.changes() : List.of();
        var byKept = recorded.stream()
                .collect(Collectors.partitioningBy(service ->
                        unchecked.isRegistryDown(service) && !getsNewSettings(service.name(), changes, state)));
        return new RecordedDigests(byKept.getOrDefault(true, List.of()), byKept.getOrDefault(false, List.of()));
    }

    /**
     * Whether the service has a new build or another image name. A tag that has moved in another registry does not count, because
     * base images move without the caller's doing.
     */
    private static boolean namesNewImage(StackSpec stack, ServiceSpec service, ClusterState state) {
        String wanted = ImageCatalog.resolve(state, stack.name(), service)
                .orElse(service)
                .container()
                .image();
        Optional<String> running =
                running(service.name(), state).map(spec -> spec.container().image());
        if (ImageName.parse(wanted).digest().isPresent()) {
            return !running.equals(Optional.of(wanted));
        }
        return running.filter(image -> !name(image).equals(name(wanted))).isPresent();
    }

    private static String name(String image) {
        return StoredReference.normalize(ImageName.parse(image).withoutDigest());
    }

    /** New container settings may need the image that the tag has moved to. Scaling and restarting do not. */
    private static boolean getsNewSettings(String service, List<Change> changes, ClusterState state) {
        ServiceSpec running = running(service, state).orElseThrow();
        return changes.stream()
                .anyMatch(change -> change instanceof Change.PutSpec put
                        && put.spec().name().equals(service)
                        && !put.spec().withForceUpdate(running.forceUpdate()).keepsTasksOf(running));
    }

    private static Optional<ServiceSpec> running(String service, ClusterState state) {
        return Lookup.serviceByName(state, service).map(state::spec);
    }
}
