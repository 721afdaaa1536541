package io.stackctl.cli.build;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ClusterException;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.command.CommandContext;
import io.stackctl.cli.command.CommandException;
import io.stackctl.cli.image.ImagePush;
import io.stackctl.cli.image.LocalEngine;
import io.stackctl.cli.image.PushedImage;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Builds a project's images, delivers them and those that only the user's engine has, and pins the services to them. */
public final class ProjectImages {
    /** Where built images go. */
    public enum Delivery {
        /** Nowhere. Services are pinned as for {@link #CLUSTER}, which is all that a plan needs. */
        NONE,

        CLUSTER,

        /** To the registry that {@code image} names. An image without that key goes to the cluster. */
        REGISTRY
    }

    private final CommandContext context;
    private final ClusterClient client;
    private final Delivery delivery;
    private final boolean quiet;

    public ProjectImages(CommandContext context, ClusterClient client, Delivery delivery, boolean quiet) {
        this.context = context;
        this.client = client;
        this.delivery = delivery;
        this.quiet = quiet;
    }

    /** Returns the request with each service pinned to the image that was delivered for it. */
    public Requests.Deploy resolve(ComposeFile file, Requests.Deploy request)
            throws CommandException, ClusterException, InterruptedException {
        boolean builds = file.services().values().stream()
                .anyMatch(service -> service.build().isPresent());
        var pinned = builds ? built(file, request) : request;
        for (var image : LocalOnlyImages.of(pinned, new LocalEngine(context.environment()), client)) {
            if (!quiet) {
                context.tell(
                        "Image " + image + " is taken from the local Docker Engine, because the nodes cannot pull it");
            }
            pinned = pin(pinned, image, send(request, image, List.of(image))::applyTo);
        }
        return pinned;
    }

    private Requests.Deploy built(ComposeFile file, Requests.Deploy request)
            throws CommandException, ClusterException, InterruptedException {
        var targets = BuildPlan.of(file, request.stack(), client.nodes().nodes());
        var builder = new DockerBuilder(context, file, targets, quiet);
        var pinned = request;
        var loaded = new ArrayList<BuildTarget>();
        for (var target : targets) {
            if (delivery == Delivery.REGISTRY && target.service().image().isPresent()) {
                var reference = target.image() + "@" + builder.push(target);
                pinned = pin(
                        pinned,
                        target.image(),
                        spec -> spec.withContainer(spec.container().withImage(reference)));
            } else {
                builder.load(target);
                loaded.add(target);
            }
        }
        // Uploads come last, because managers keep an upload that no deploy uses only for a while.
        for (var target : loaded) {
            pinned = pin(pinned, target.image(), send(request, target.image(), target.localNames())::applyTo);
        }
        return pinned;
    }

    private PushedImage send(Requests.Deploy request, String image, List<String> local)
            throws CommandException, ClusterException, InterruptedException {
        return delivery == Delivery.NONE
                ? ImagePush.identify(context, image, local)
                : new ImagePush(context, client, quiet).push(request.stack().name(), image, local);
    }

    /** A service without {@code build} may use the image that another service builds. */
    private static Requests.Deploy pin(Requests.Deploy request, String image, UnaryOperator<ServiceSpec> change) {
        return request.withStack(request.stack()
                .withServices(request.stack().services().stream()
                        .map(service -> service.container().image().equals(image) ? change.apply(service) : service)
                        .toList()));
    }
}
