package io.stackctl.cli.build;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.image.ImagePush;
import io.stackctl.cli.image.LocalEngine;
import io.stackctl.cli.image.NodePlatforms;
import io.stackctl.cli.image.PushedImage;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.spec.Platform;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Builds a project's images, pushes or uploads them along with images that exist only in the user's engine, and pins
 * the services to those images.
 */
public final class ProjectImages {
    /** Where built images go. */
    public enum Delivery {
        /**
         * Images are not sent anywhere. Services are pinned as for {@link #CLUSTER}, which is all that a plan needs.
         */
        NONE,

        CLUSTER,

        /**
         * To the registry that {@code image} names. If a service has no {@code image} key, its image is uploaded to the
         * cluster.
         */
        REGISTRY
    }

    private final CommandContext context;
    private final ClusterClient client;
    private final Delivery delivery;
    private final boolean quiet;
    private int unchangedCount;

    public ProjectImages(CommandContext context, ClusterClient client, Delivery delivery, boolean quiet) {
        this.context = context;
        this.client = client;
        this.delivery = delivery;
        this.quiet = quiet;
    }

    /**
     * Returns the request with each service pinned to the image that was delivered for it. Nothing is built or uploaded
     * for a request that the managers refuse.
     *
     * @param wholeStack also has the services that the request skips, which may build images that it needs
     * @param uploadsFiles whether the caller will also upload files
     * @param gate present if the caller will submit the request
     */
    public Requests.Deploy resolve(
            ComposeFile file,
            StackSpec wholeStack,
            Requests.Deploy request,
            boolean uploadsFiles,
            Optional<EarlyGate> gate)
            throws CommandException, ClusterException, InterruptedException {
        var nodes = client.nodes().nodes();
        var platforms = NodePlatforms.of(nodes);
        var needed = imagesOf(request);
        var targets = BuildPlan.of(file, wholeStack, nodes, needed::contains);
        var pending = platformsByImage(targets);
        var local = new LocalOnlyImages(
                request.stack().services().stream()
                        .filter(service ->
                                !pending.containsKey(service.container().image()))
                        .toList(),
                new LocalEngine(context.environment()),
                platforms);
        pending.putAll(local.neverInRegistry());
        if (pending.isEmpty() && !local.dependsOnRegistries() && !uploadsFiles) {
            return request;
        }
        var preflight = new Preflight(client, delivery != Delivery.NONE, gate);
        boolean hasWork = !pending.isEmpty() || uploadsFiles;
        var checked = hasWork ? preflight.complete(request) : request;
        var plan = preflight.checkBeforeBuilds(checked, pending);

        var uploads = new ArrayList<Upload>();
        targets.stream()
                .filter(target -> !isPushed(target) && needed.contains(target.image()))
                .forEach(target -> uploads.add(new Upload(target.image(), target.localNames(), NodePlatforms.ANY)));
        var reasons = new TreeMap<String, String>();
        local.neverInRegistry().keySet().forEach(image -> reasons.put(image, ""));
        if (plan.isPresent() && !plan.get().uncheckedServices().isEmpty()) {
            reasons.putAll(local.unresolvable(plan.get(), preflight.deployedServices(request), this::printNotice));
        }
        reasons.keySet().forEach(image -> uploads.add(new Upload(image, List.of(image), platforms)));
        if (gate.isPresent() && !pending.keySet().containsAll(reasons.keySet())) {
            // The plan did not know yet that these images are uploaded.
            reasons.keySet().forEach(image -> pending.computeIfAbsent(image, local::platformsOf));
            checked = hasWork ? checked : preflight.complete(request);
            plan = preflight.checkBeforeBuilds(checked, pending);
            hasWork = true;
        }
        if (hasWork && plan.isPresent()) {
            checked = preflight.passBeforeBuilds(
                    checked, pending, plan.get(), targets.stream().anyMatch(this::isPushed));
        }
        boolean shouldUpload = delivery != Delivery.NONE && (uploadsFiles || !uploads.isEmpty());
        if (shouldUpload) {
            client.images().checkUploadAllowed(request.stack().name());
        }

        if (!targets.isEmpty() || !uploads.isEmpty()) {
            context.useDockerEngine();
        }
        try (var images = new BuiltImages(new LocalEngine(context.environment()))) {
            var built = targets.isEmpty() ? checked : build(file, targets, images, checked);
            uploads.replaceAll(upload -> upload.byId(images));
            if (shouldUpload && (!preflight.isConclusive() || request.settings().needsFinalImages())) {
                built = built.withSettings(preflight
                        .passBeforeUploads(pinWithoutUpload(built, uploads))
                        .settings());
            }
            // Uploads come last, because managers delete an uploaded image if no deploy uses it soon.
            return uploads.isEmpty() ? built : deliver(built, uploads, reasons, preflight.deployedServices(request));
        }
    }

    private static Set<String> imagesOf(Requests.Deploy request) {
        return request.stack().services().stream()
                .map(service -> service.container().image())
                .collect(Collectors.toSet());
    }

    private static Map<String, List<Platform>> platformsByImage(List<BuildTarget> targets) {
        var platforms = new TreeMap<String, List<Platform>>();
        targets.forEach(target -> platforms.put(
                target.image(),
                target.platforms().stream().map(NodePlatforms::parse).distinct().toList()));
        return platforms;
    }

    /** The arguments for uploading an image from the local Docker Engine with {@link ImagePush}. */
    private record Upload(String image, List<String> local, NodePlatforms nodes) {
        Upload byId(BuiltImages built) {
            return new Upload(
                    image,
                    local.stream().map(name -> built.id(name).orElse(name)).toList(),
                    nodes);
        }
    }

    private void printNotice(String notice) {
        if (!quiet) {
            context.printNotice(notice);
        }
    }

    private boolean isPushed(BuildTarget target) {
        return delivery == Delivery.REGISTRY && target.service().image().isPresent();
    }

    /** Builds every image, and pins those that go to a registry. */
    private Requests.Deploy build(
            ComposeFile file, List<BuildTarget> targets, BuiltImages images, Requests.Deploy request)
            throws CommandException, InterruptedException {
        var builder = new DockerBuilder(context, file, targets, images, quiet);
        builder.checkBaseImages(this::isPushed);
        var pinned = request;
        for (var target : targets) {
            if (isPushed(target)) {
                var reference = target.image() + "@" + builder.push(target);
                // The push can move further tags, which other services may use.
                client.forgetImageLookups();
                pinned = pin(
                        pinned,
                        target.image(),
                        spec -> spec.withContainer(spec.container().withImage(reference)));
            } else {
                builder.load(target);
            }
        }
        return pinned;
    }

    private Requests.Deploy pinWithoutUpload(Requests.Deploy request, List<Upload> uploads)
            throws CommandException, InterruptedException {
        var pinned = request;
        for (var upload : uploads) {
            pinned = pin(pinned, upload.image(), identify(upload)::applyTo);
        }
        return pinned;
    }

    private PushedImage identify(Upload upload) throws CommandException, InterruptedException {
        return ImagePush.identify(context, upload.image(), upload.local(), upload.nodes());
    }

    /** {@code reasons} has the registry's answer, which may be empty, for each image that is not built. */
    private Requests.Deploy deliver(
            Requests.Deploy request, List<Upload> uploads, Map<String, String> reasons, List<ServiceSpec> deployed)
            throws CommandException, ClusterException, InterruptedException {
        String stack = request.stack().name();
        List<String> stored = reasons.isEmpty() ? List.of() : storedReferences(stack);
        var pinned = request;
        for (var upload : uploads) {
            Optional<ImagePush.Sent> sent = delivery == Delivery.NONE
                    ? Optional.empty()
                    : Optional.of(new ImagePush(context, client, quiet)
                            .send(stack, upload.image(), upload.local(), upload.nodes()));
            var image = sent.isPresent() ? sent.get().image() : identify(upload);
            boolean nothingSent = sent.filter(result -> result.layers() > 0).isEmpty();
            var reason = Optional.ofNullable(reasons.get(upload.image()));
            if (nothingSent
                    && deployed.stream()
                            .anyMatch(spec -> spec.container().image().equals(image.reference()))) {
                unchangedCount++;
            } else if (nothingSent && reason.isPresent() && stored.contains(image.reference())) {
                printNotice("Image " + upload.image() + " is already stored in the cluster");
            } else {
                reason.ifPresent(text -> printNotice("Image " + upload.image()
                        + " is taken from the local Docker Engine, because the nodes cannot pull it"
                        + (text.isEmpty() ? "" : ": " + text)));
                sent.filter(result -> result.layers() > 0 || context.globals().printsDetails())
                        .ifPresent(result -> printNotice(result.summary()));
            }
            pinned = pin(pinned, upload.image(), image::applyTo);
        }
        return pinned;
    }

    private List<String> storedReferences(String stack) throws InterruptedException {
        try {
            return client.images().list().stream()
                    .filter(image -> image.stack().isEmpty() || image.stack().equals(stack))
                    .map(image -> image.reference())
                    .toList();
        } catch (ClusterException _) {
            // The list only chooses the wording of a notice, so a manager or role without it must not fail the deploy.
            return List.of();
        }
    }

    /** After {@link #resolve}, the number of images that got no line because the stack already runs them. */
    public int unchangedCount() {
        return unchangedCount;
    }

    /**
     * Changes every service that uses the image, because a service without {@code build} may use the image that another
     * service builds.
     */
    private static Requests.Deploy pin(Requests.Deploy request, String image, UnaryOperator<ServiceSpec> change) {
        return request.withStack(request.stack()
                .withServices(request.stack().services().stream()
                        .map(service -> service.container().image().equals(image) ? change.apply(service) : service)
                        .toList()));
    }
}
