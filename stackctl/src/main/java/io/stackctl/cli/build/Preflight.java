package io.stackctl.cli.build;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.StackRevision;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.Platform;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asks the managers whether they would refuse a deploy whose images are not built or uploaded yet. */
final class Preflight {
    private static final String PLACEHOLDER_IMAGE_ID = "0".repeat(64);

    private final ClusterClient client;
    private final boolean deploying;
    private boolean conclusive = true;

    /** If {@code deploying} is true, the managers also run the checks that they skip when they only compute a plan. */
    Preflight(ClusterClient client, boolean deploying) {
        this.client = client;
        this.deploying = deploying;
    }

    List<ServiceSpec> deployedServices(Requests.Deploy request) throws ClusterException, InterruptedException {
        return client.services(Optional.of(request.stack().name()), List.of()).services().stream()
                .map(ServiceState::spec)
                .toList();
    }

    /**
     * Fails if the deploy would be refused whether or not the pending images turn out to have changed.
     *
     * @param pending the platforms of each image whose ID is not known yet
     * @return the plan, if the managers provided one
     */
    Optional<Responses.Preview> checkBeforeBuilds(Requests.Deploy request, Map<String, List<Platform>> pending)
            throws ClusterException, InterruptedException {
        var changed = withAssumedImages(request, pending, List.of());
        try {
            return check(changed);
        } catch (ClusterException refused) {
            // Some rules apply only to services that change, so check again, assuming that the images are unchanged.
            var unchanged = withAssumedImages(request, pending, deployedServices(request));
            if (unchanged.stack().equals(changed.stack())) {
                throw refused;
            }
            conclusive = false;
            return check(unchanged);
        }
    }

    /** Whether the result of {@link #checkBeforeBuilds} also holds for images that have changed. */
    boolean isConclusive() {
        return conclusive;
    }

    /**
     * Pins each pending image to the image that the deployed service runs for the same platforms, or else to a
     * placeholder ID, which counts as a changed image.
     */
    private static Requests.Deploy withAssumedImages(
            Requests.Deploy request, Map<String, List<Platform>> pending, List<ServiceSpec> deployedServices) {
        var services = request.stack().services().stream()
                .map(service -> Optional.ofNullable(
                                pending.get(service.container().image()))
                        .map(platforms -> withAssumedImages(service, platforms, deployedServices))
                        .orElse(service))
                .toList();
        var assumed = request.withStack(request.stack().withServices(services));
        // If the request must match a reviewed plan, skip that comparison here: the plan names the real images, not the
        // assumed ones. A tag that cannot be resolved is no error yet, because the local engine may have the image.
        return request.settings().needsFinalImages() ? assumed.forPreliminaryPlan() : assumed;
    }

    private static ServiceSpec withAssumedImages(
            ServiceSpec service, List<Platform> platforms, List<ServiceSpec> deployedServices) {
        return deployedServices.stream()
                .filter(live -> live.name().equals(service.name()))
                .filter(live -> live.container().image().contains("@"))
                .filter(live -> Set.copyOf(live.placement().imagePlatforms()).equals(Set.copyOf(platforms)))
                .findFirst()
                .map(live -> ImageCatalog.pinned(
                        service, live.container().image(), live.placement().imagePlatforms()))
                .or(() -> StoredReference.of(service.container().image(), PLACEHOLDER_IMAGE_ID)
                        .map(reference -> ImageCatalog.pinned(service, reference.text(), platforms)))
                .orElse(service);
    }

    /**
     * Fails if the managers refuse the request. Returns empty for other failures; if they persist, the real deploy or
     * plan request reports them.
     */
    Optional<Responses.Preview> check(Requests.Deploy request) throws ClusterException, InterruptedException {
        // The other deploy can begin or finish its commands during the request, so ask both before and after.
        boolean waitedBefore = waitsForAnotherDeploy(request);
        try {
            return Optional.of(deploying ? client.revisions().checkDeploy(request) : client.plan(request));
        } catch (ClusterException failure) {
            boolean refused = switch (failure.reason()) {
                case REFUSED -> !waitedBefore && !waitsForAnotherDeploy(request);
                case NOT_FOUND, CANNOT_BE_PLACED, STALE_PLAN -> true;
                default -> false;
            };
            if (refused) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /**
     * Whether another deploy's pre-deploy commands are running. The managers refuse every plan meanwhile, but the commands
     * finish while this deploy waits for the stack's lock.
     */
    private boolean waitsForAnotherDeploy(Requests.Deploy request) throws ClusterException, InterruptedException {
        return client.stacks().stream()
                .map(summary -> summary.stack())
                .filter(stack -> stack.name().equals(request.stack().name()))
                .flatMap(stack -> stack.current().stream())
                .anyMatch(StackRevision::awaitsPreDeploy);
    }
}
