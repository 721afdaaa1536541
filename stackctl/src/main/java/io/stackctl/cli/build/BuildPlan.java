package io.stackctl.cli.build;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.image.NodePlatforms;
import io.stackctl.cluster.Node;
import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Service;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which images are built, for which platforms and in which order. */
final class BuildPlan {
    private final ComposeFile file;
    private final StackSpec stack;
    private final List<Node> nodes;
    private final Predicate<String> needed;
    private final Map<String, String> images = new HashMap<>();
    private final Set<String> visited = new HashSet<>();
    private final Map<String, BuildTarget> byImage = new LinkedHashMap<>();

    private BuildPlan(ComposeFile file, StackSpec stack, List<Node> nodes, Predicate<String> needed) {
        this.needed = needed;
        this.file = file;
        this.stack = stack;
        this.nodes = nodes;
        stack.services()
                .forEach(spec -> images.put(spec.name(), spec.container().image()));
    }

    /**
     * Returns each image once, in build order: a service's image comes after the images of its dependencies, which may
     * be its base images. An image that is not {@code needed} is included only as the build context of another.
     */
    static List<BuildTarget> of(ComposeFile file, StackSpec stack, List<Node> nodes, Predicate<String> needed)
            throws CommandException {
        var plan = new BuildPlan(file, stack, nodes, needed);
        for (var service : file.services().values()) {
            if (needed.test(plan.image(service.name()))) {
                plan.visit(service);
            }
        }
        return List.copyOf(plan.byImage.values());
    }

    private void visit(Service service) throws CommandException {
        if (service.build().isEmpty() || !visited.add(service.name())) {
            return;
        }
        var build = service.build().get();
        for (var name : prerequisites(service, build)) {
            var other = file.services().get(name);
            if (other != null) {
                visit(other);
            }
        }
        checkFiles(build);
        var image = image(service.name());
        var earlier = byImage.get(image);
        if (earlier == null) {
            byImage.put(image, new BuildTarget(service, build, image, platforms(service, build, image)));
        } else if (!inputs(earlier.build()).equals(inputs(build))) {
            throw CommandException.error(
                    build.span() + ": services " + earlier.service().name() + " and " + service.name()
                            + " build the image " + image + " in different ways; give each an image name of its own");
        }
    }

    private String image(String service) {
        return images.getOrDefault(stack.name() + "_" + service, "");
    }

    private List<String> prerequisites(Service service, Build build) {
        return Stream.concat(
                        build.contexts().values().stream()
                                .filter(context -> context.startsWith(Build.SERVICE_CONTEXT))
                                .map(context -> context.substring(Build.SERVICE_CONTEXT.length())),
                        service.dependsOn().stream()
                                .map(dependency -> dependency.service().value())
                                .filter(name -> needed.test(image(name))))
                .toList();
    }

    private static List<Object> inputs(Build build) {
        return List.of(
                build.context().value(),
                build.dockerfile().map(Located::value).orElse("Dockerfile"),
                build.inline(),
                build.arguments(),
                build.target(),
                build.contexts());
    }

    /**
     * Checks that the build context and Dockerfile exist, so that a missing one is reported before the slow builds
     * start.
     */
    private static void checkFiles(Build build) throws CommandException {
        if (Build.isRemote(build.context().value())) {
            return;
        }
        var context = Path.of(build.context().value());
        if (!Files.isDirectory(context)) {
            throw CommandException.error(build.context().span() + ": the build context " + context
                    + " is not a directory; a relative context starts at the compose file");
        }
        var dockerfile = context.resolve(build.dockerfile().map(Located::value).orElse("Dockerfile"));
        boolean lowercase = build.dockerfile().isEmpty() && Files.exists(context.resolve("dockerfile"));
        if (build.inline().isEmpty() && !lowercase && !Files.exists(dockerfile)) {
            throw CommandException.error(build.dockerfile().map(Located::span).orElse(build.span()) + ": " + dockerfile
                    + " does not exist; set `dockerfile` to its path within the context");
        }
    }

    /**
     * Returns the platforms to build for. Nodes that are down or drained count too, so that maintenance does not change
     * the image.
     */
    private List<String> platforms(Service service, Build build, String image) throws CommandException {
        var explicit = service.access().platform().map(Located::value).filter(platform -> platform.contains("/"));
        if (explicit.isPresent()) {
            return List.of(explicit.get());
        }
        var nodePlatforms = NodePlatforms.of(stack.services().stream()
                        .filter(spec -> spec.container().image().equals(image))
                        .map(ServiceSpec::placement)
                        .flatMap(placement -> nodes.stream().filter(Constraints.allowed(placement)))
                        .toList())
                .names();
        if (build.platforms().isEmpty()) {
            return List.copyOf(nodePlatforms);
        }
        var usable = build.platforms().stream()
                .filter(listed -> nodePlatforms.stream()
                        .anyMatch(
                                node -> (listed + "/").startsWith(node + "/") || (node + "/").startsWith(listed + "/")))
                .distinct()
                .toList();
        if (usable.isEmpty() && !nodePlatforms.isEmpty()) {
            throw CommandException.error(build.span() + ": `platforms` of service " + service.name()
                    + " lists none of its nodes' platforms; add " + String.join(" or ", nodePlatforms));
        }
        return usable;
    }
}
