package io.stackctl.cli.build;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.StackRevision;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.plan.StackPlan;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.Platform;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asks the managers whether they would refuse a deploy whose images are not built or uploaded yet. */
final class Preflight {
    private static final String PLACEHOLDER_IMAGE_ID = "0".repeat(64);

    private final ClusterClient client;
    private final boolean deploying;
    private final Optional<EarlyGate> gate;
    private boolean conclusive = true;

    /** If {@code deploying} is true, the managers also run the checks that they skip when they only compute a plan. */
    Preflight(ClusterClient client, boolean deploying, Optional<EarlyGate> gate) {
        this.client = client;
        this.gate = gate;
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

    /** Returns the request with everything by which the managers judge its hazards. */
    Requests.Deploy complete(Requests.Deploy request) throws CommandException, ClusterException, InterruptedException {
        return gate.isPresent() ? gate.get().preparation().complete() : request;
    }

    /**
     * Fails if the deploy has a hazard whether or not the pending images turn out to have changed. The refusal then lists
     * the hazards of changed images too, so that one answer is enough.
     *
     * @param preview the result of {@link #checkBeforeBuilds}
     * @param pushes whether an image goes to a registry. Only the push tells whether it has changed, and that moves a tag
     *     which other deploys follow, so every image counts as changed
     * @return the request with the tokens that a person has accepted
     */
    Requests.Deploy passBeforeBuilds(
            Requests.Deploy request, Map<String, List<Platform>> pending, Responses.Preview preview, boolean pushes)
            throws CommandException, ClusterException, InterruptedException {
        if (gate.isEmpty()) {
            return request;
        }
        // A push can create the tag that a lookup has missed.
        boolean fails = conclusive && !pushes && preview.failure().isPresent();
        List<Hazard> hazards = request.consent().unaccepted(preview.plan().hazards());
        if (!fails && hazards.isEmpty()) {
            return request;
        }
        Optional<StackPlan> unchanged =
                pushes || pending.isEmpty() ? Optional.of(preview.plan()) : planIfUnchanged(request, pending);
        if (unchanged.filter(gate.get().isSubmitted()).isPresent()) {
            if (fails) {
                preview.requireNoFailure();
            }
            if (!Collections.disjoint(
                    HazardText.tokens(hazards),
                    HazardText.tokens(unchanged.get().hazards()))) {
                return gate.get().pass(request, preview.plan());
            }
        }
        conclusive = false;
        return request;
    }

    /** Empty if there is no such plan, as when only a new image makes the deploy possible. */
    private Optional<StackPlan> planIfUnchanged(Requests.Deploy request, Map<String, List<Platform>> pending)
            throws ClusterException, InterruptedException {
        List<ServiceSpec> deployed = deployedServices(request);
        var services = request.stack().services().stream()
                .map(service -> Optional.ofNullable(
                                pending.get(service.container().image()))
                        .map(platforms -> withDeployedId(service, deployed)
                                .orElseGet(() -> withAssumedImages(service, platforms, List.of())))
                        .orElse(service))
                .toList();
        var assumed = preliminary(request.withStack(request.stack().withServices(services)));
        try {
            return Optional.of(client.revisions().checkDeploy(assumed).plan());
        } catch (ClusterException _) {
            return Optional.empty();
        }
    }

    /** Keeps the name that the file gives the image, because another name is a change whatever the build gives. */
    private static Optional<ServiceSpec> withDeployedId(ServiceSpec service, List<ServiceSpec> deployed) {
        return deployed.stream()
                .filter(live -> live.name().equals(service.name()))
                .findFirst()
                .flatMap(live -> StoredReference.parse(live.container().image())
                        .flatMap(
                                stored -> StoredReference.of(service.container().image(), stored.id()))
                        .map(reference -> ImageCatalog.pinned(
                                service, reference.text(), live.placement().imagePlatforms())));
    }

    /** Checks a request whose images are final, and returns it with the tokens that a person has accepted. */
    Requests.Deploy passBeforeUploads(Requests.Deploy request)
            throws CommandException, ClusterException, InterruptedException {
        Optional<Responses.Preview> preview = check(request);
        if (gate.isEmpty()
                || preview.isEmpty()
                || !gate.get().isSubmitted().test(preview.get().plan())) {
            return request;
        }
        preview.get().requireNoFailure();
        return gate.get().pass(request, preview.get().plan());
    }

    /** Whether the checks before the builds hold whatever images those give. */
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
        return preliminary(request.withStack(request.stack().withServices(services)));
    }

    private static Requests.Deploy preliminary(Requests.Deploy assumed) {
        // If the request must match a reviewed plan, skip that comparison here: the plan names the real images, not the
        // assumed ones. A tag that cannot be resolved is no error yet, because the local engine may have the image.
        return assumed.settings().needsFinalImages() ? assumed.forPreliminaryPlan() : assumed;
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
    private Optional<Responses.Preview> check(Requests.Deploy request) throws ClusterException, InterruptedException {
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
