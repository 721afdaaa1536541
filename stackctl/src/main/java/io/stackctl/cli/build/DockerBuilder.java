package io.stackctl.cli.build;

import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.image.LocalEngine;
import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.ImageReference;
import io.stackctl.compose.model.Service;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Builds and pushes images with {@code docker buildx}, or with {@code docker build} if that plugin is missing. */
final class DockerBuilder {
    private static final Pattern PUSHED_DIGEST = Pattern.compile("digest: (sha256:[0-9a-f]{64})");
    private static final Pattern ENGINE_DRIVER = Pattern.compile("(?m)^Driver:\\s+docker\\s*$");
    private static final int MAX_BUILD_ATTEMPTS = 3;

    private final CommandContext context;
    private final ComposeFile file;
    private final List<BuildTarget> targets;
    private final boolean quiet;
    private final LocalEngine engine;
    private final boolean buildx;
    private final BuiltImages images;
    private final List<Finished> finished = new ArrayList<>();

    /** Everything that docker is told about a build, apart from the names of its result. */
    private record Inputs(String platform, List<String> options, Map<String, String> variables, String dockerfile) {}

    private record Finished(Inputs inputs, String id, String image) {}

    DockerBuilder(
            CommandContext context, ComposeFile file, List<BuildTarget> targets, BuiltImages images, boolean quiet)
            throws InterruptedException {
        this.context = context;
        this.file = file;
        this.targets = targets;
        this.images = images;
        this.quiet = quiet;
        this.engine = new LocalEngine(context.environment());
        this.buildx = hasBuildx(engine);
    }

    private static boolean hasBuildx(LocalEngine engine) throws InterruptedException {
        try {
            engine.text(List.of("buildx", "version"));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /**
     * Fails if a build could not access its base image, because one of the two images is in the user's engine and the
     * other only in a registry.
     */
    void checkBaseImages(Predicate<BuildTarget> pushed) throws CommandException {
        Predicate<BuildTarget> inRegistryOnly =
                target -> pushed.test(target) && target.platforms().size() > 1;
        for (var target : targets) {
            for (var service : baseImageServices(target.build())) {
                if (target(service)
                        .filter(base -> inRegistryOnly.test(base) != inRegistryOnly.test(target))
                        .isPresent()) {
                    throw failure(
                            target,
                            "build",
                            "it is based on service " + service
                                    + ", and only one of them is pushed for several platforms;"
                                    + " give both an `image` and the same `platforms`, or deploy without --push");
                }
            }
        }
    }

    private static List<String> baseImageServices(Build build) {
        return build.contexts().values().stream()
                .filter(location -> location.startsWith(Build.SERVICE_CONTEXT))
                .map(location -> location.substring(Build.SERVICE_CONTEXT.length()))
                .toList();
    }

    /**
     * Returns the name of the buildx builder that is built into the engine, or empty if it is already selected. Other
     * builders do not see the engine's images.
     */
    private Optional<String> engineBuilder(BuildTarget target) throws CommandException, InterruptedException {
        try {
            return !buildx || ENGINE_DRIVER.matcher(output("buildx", "inspect")).find()
                    ? Optional.empty()
                    : Optional.of(output("context", "show").strip());
        } catch (IOException problem) {
            throw failure(target, "build", "cannot inspect the builder: " + problem.getMessage());
        }
    }

    private String output(String... arguments) throws IOException, InterruptedException {
        return engine.text(List.of(arguments));
    }

    /**
     * Builds the image into the user's engine, under {@link BuildTarget#localNames}, and records its ID in {@link BuiltImages}.
     * Uses the result of an earlier build with the same inputs.
     */
    void load(BuildTarget target) throws CommandException, InterruptedException {
        for (var platform : target.platforms().isEmpty() ? List.of("") : target.platforms()) {
            var names = new ArrayList<>(List.of(target.localName(platform)));
            if (target.platforms().size() <= 1) {
                names.addAll(target.build().tags());
            }
            try {
                var id = load(target, inputs(target, platform), names);
                names.forEach(name -> images.add(name, id));
            } catch (IOException problem) {
                throw failure(target, "build", problem.getMessage());
            }
        }
    }

    private String load(BuildTarget target, Inputs inputs, List<String> names)
            throws CommandException, IOException, InterruptedException {
        var same = reusable(target, inputs);
        if (same.isPresent()) {
            for (var name : names) {
                engine.tag(same.get().id(), name);
            }
            if (context.globals().printsDetails()) {
                printNotice("Image " + target.image() + " shares the build of "
                        + same.get().image());
            }
            return same.get().id();
        }
        for (var service : baseImageServices(target.build())) {
            var base = builtId(service, inputs.platform());
            if (base.isPresent()) {
                images.nameAsBase(base.get());
            }
        }
        var privateName = images.newPrivateName();
        var options = new ArrayList<>(buildx ? List.of("--load") : List.<String>of());
        names.forEach(name -> options.add("--tag=" + name));
        options.add("--tag=" + privateName);
        buildOnOwnImages(target, inputs, options, names);
        var id = engine.inspect(privateName).path("Id").asString("");
        if (id.isEmpty()) {
            throw new IOException("docker did not report an image ID");
        }
        finished.add(new Finished(inputs, id, target.image()));
        return id;
    }

    /**
     * A Dockerfile can name an image that this command has built, and the builder looks that name up by itself. The build is repeated
     * if another process has moved such a name in the meantime.
     */
    private void buildOnOwnImages(BuildTarget target, Inputs inputs, List<String> options, List<String> ownNames)
            throws CommandException, IOException, InterruptedException {
        var bases = new TreeMap<>(images.idsByName());
        ownNames.forEach(name -> bases.remove(BuiltImages.withTag(name)));
        if (!bases.isEmpty()) {
            bases.keySet().retainAll(DockerfileImages.mayUse(target.build(), bases.keySet()));
        }
        for (int attempt = 1; ; attempt++) {
            for (var base : bases.entrySet()) {
                engine.tag(base.getValue(), base.getKey());
            }
            build(target, inputs, options);
            var moved = firstMoved(bases);
            if (moved.isEmpty()) {
                return;
            }
            var reason = "another process gave the name " + moved.get() + " to a different image during the build";
            if (attempt == MAX_BUILD_ATTEMPTS) {
                throw failure(target, "build", reason + "; run the command again");
            }
            printNotice("Image " + target.image() + " is built again, because " + reason);
        }
    }

    private Optional<String> firstMoved(Map<String, String> idsByName) throws IOException, InterruptedException {
        for (var image : idsByName.entrySet()) {
            if (!engine.inspect(image.getKey()).path("Id").asString("").equals(image.getValue())) {
                return Optional.of(image.getKey());
            }
        }
        return Optional.empty();
    }

    /** A build is not reused if a dependency was built after it, because the Dockerfile may name that image in {@code FROM}. */
    private Optional<Finished> reusable(BuildTarget target, Inputs inputs) {
        var dependencies = target.service().dependsOn().stream()
                .flatMap(dependency -> builtId(dependency.service().value(), inputs.platform()).stream())
                .toList();
        return finished.reversed().stream()
                .filter(build -> build.inputs().equals(inputs) || dependencies.contains(build.id()))
                .findFirst()
                .filter(build -> build.inputs().equals(inputs));
    }

    private Inputs inputs(BuildTarget target, String platform) {
        var arguments = new BuildArguments(target.build(), file.secrets(), service -> baseName(service, platform));
        return new Inputs(
                platform,
                arguments.options(),
                arguments.variables(),
                target.build().inline().orElse(""));
    }

    /** Builds the image, pushes it to the registry that its name gives, and returns its digest there. */
    String push(BuildTarget target) throws CommandException, InterruptedException {
        if (target.platforms().size() > 1) {
            return pushIndex(target);
        }
        load(target);
        var id = images.id(target.image()).orElseThrow();
        for (var tag : target.build().tags()) {
            var _ = push(target, id, tag);
        }
        return push(target, id, target.image());
    }

    /** Docker pushes only names, so this checks afterward that the name still referred to the image. */
    private String push(BuildTarget target, String id, String name) throws CommandException, InterruptedException {
        try {
            engine.tag(id, name);
            printNotice("Pushing " + name);
            var digest = PUSHED_DIGEST
                    .matcher(run(target, "push", List.of("push", "--", name), Map.of(), ""))
                    .results()
                    .reduce((_, last) -> last)
                    .orElseThrow(() -> failure(target, "push", "docker did not report a digest"))
                    .group(1);
            if (!isKnownAs(id, digest)) {
                throw failure(
                        target,
                        "push",
                        "another process gave the name " + name
                                + " to a different image during the push; deploy again");
            }
            return digest;
        } catch (IOException problem) {
            throw failure(target, "push", problem.getMessage());
        }
    }

    /** The containerd image store uses the digest as the ID, and the classic store records it after a push. */
    private boolean isKnownAs(String id, String digest) throws IOException, InterruptedException {
        return id.equals(digest)
                || engine.inspect(id)
                        .path("RepoDigests")
                        .valueStream()
                        .anyMatch(known -> known.asString("").endsWith("@" + digest));
    }

    private String pushIndex(BuildTarget target) throws CommandException, InterruptedException {
        if (!buildx) {
            throw failure(
                    target,
                    "push",
                    "an image for " + String.join(" and ", target.platforms())
                            + " needs docker buildx; install it, or deploy without --push");
        }
        try {
            var metadata = Files.createTempDirectory("stackctl-build").resolve("metadata.json");
            try {
                var options =
                        new ArrayList<>(List.of("--push", "--metadata-file=" + metadata, "--tag=" + target.image()));
                target.build().tags().forEach(tag -> options.add("--tag=" + tag));
                build(target, inputs(target, String.join(",", target.platforms())), options);
                var digest = JsonMapper.shared()
                        .readTree(metadata)
                        .path("containerimage.digest")
                        .asString("");
                if (digest.isEmpty()) {
                    throw failure(target, "push", "docker did not report a digest");
                }
                return digest;
            } finally {
                Files.deleteIfExists(metadata);
                Files.deleteIfExists(metadata.resolveSibling(".").normalize());
            }
        } catch (IOException | JacksonException problem) {
            throw failure(target, "push", "cannot read the result of the build: " + problem.getMessage());
        }
    }

    private void build(BuildTarget target, Inputs inputs, List<String> output)
            throws CommandException, InterruptedException {
        var build = target.build();
        var platform = inputs.platform();
        var arguments = new ArrayList<>(buildx ? List.of("buildx", "build", "--progress=plain") : List.of("build"));
        if (!platform.isEmpty()) {
            arguments.add("--platform=" + platform);
        }
        arguments.addAll(output);
        arguments.addAll(inputs.options());
        if (output.contains("--load") && !baseImageServices(build).isEmpty()) {
            useEngineImages(target, arguments);
        }
        var variables = new HashMap<>(inputs.variables());
        // Attestations contain the build time, and would give every build a new digest. Disable them with an
        // environment variable, because older buildx versions lack the command-line option.
        variables.put("BUILDX_NO_DEFAULT_ATTESTATIONS", "1");
        if (!buildx && (!build.secrets().isEmpty() || !build.options().ssh().isEmpty())) {
            variables.put("DOCKER_BUILDKIT", "1");
        }
        printNotice("Building " + target.image() + (platform.isEmpty() ? "" : " for " + platform));
        run(target, "build", arguments, variables, inputs.dockerfile());
    }

    private void printNotice(String text) {
        if (!quiet) {
            context.printNotice(text);
        }
    }

    /** Changes the options that would look for the image of another service in a registry. */
    private void useEngineImages(BuildTarget target, List<String> arguments)
            throws CommandException, InterruptedException {
        var changes = new ArrayList<String>();
        engineBuilder(target).ifPresent(builder -> {
            arguments.add(arguments.indexOf("--load"), "--builder=" + builder);
            changes.add("with the builder " + builder);
            // That builder may be unable to export a cache.
            if (arguments.removeIf(option -> option.startsWith("--cache-to="))) {
                changes.add("without `cache_to`");
            }
        });
        if (arguments.remove("--pull")) {
            changes.add("without `pull`");
        }
        if (!changes.isEmpty()) {
            printNotice("Service " + target.service().name() + " is built " + String.join(" and ", changes)
                    + ", because it needs another service's image from the local Docker Engine");
        }
    }

    private Optional<String> builtId(String service, String platform) {
        return target(service).flatMap(target -> images.id(target.localName(platform)));
    }

    /** An image that this command did not build into the engine keeps its usual name. */
    private String baseName(String service, String platform) {
        return builtId(service, platform)
                .map(BuiltImages::baseName)
                .or(() -> target(service).map(target -> target.localName(platform)))
                .orElse(service);
    }

    private Optional<BuildTarget> target(String service) {
        var image = Optional.ofNullable(file.services().get(service))
                .flatMap(Service::image)
                .flatMap(name -> ImageReference.parse(name.value()))
                .map(ImageReference::withTag);
        return targets.stream()
                .filter(target -> target.service().name().equals(service) || image.equals(Optional.of(target.image())))
                .findFirst();
    }

    /** Runs docker, and returns the end of its output. There is no time limit, because builds have none. */
    private String run(
            BuildTarget target, String verb, List<String> arguments, Map<String, String> variables, String input)
            throws CommandException, InterruptedException {
        var builder = engine.command(arguments).input(input).allOutput(Redirect.PIPE);
        builder.environment().putAll(variables);
        Process process;
        try {
            process = builder.start();
        } catch (IOException _) {
            throw failure(target, verb, "cannot run docker; install the Docker CLI on this host" + remoteEngineHint());
        }
        try {
            var output = new BuildOutput(context, quiet);
            var tail = output.read(process.getInputStream());
            int code = process.waitFor();
            Interruption.holdIfInterrupted();
            if (code != 0) {
                throw failure(
                        target, verb, "docker exited with code " + code + output.explainFailure() + remoteEngineHint());
            }
            return tail;
        } catch (IOException problem) {
            throw failure(target, verb, "cannot read the output of docker: " + problem.getMessage());
        } finally {
            process.destroy();
        }
    }

    private String remoteEngineHint() throws CommandException, InterruptedException {
        if (context.environment().containsKey("DOCKER_HOST")
                || context.host() instanceof HostAddress.Unix
                || engine.isReachable()) {
            return "";
        }
        return "\nNo local Docker Engine responds. To build on a server, set DOCKER_HOST="
                + (context.host() instanceof HostAddress.Ssh ssh ? ssh.toString() : "ssh://USER@HOST");
    }

    private static CommandException failure(BuildTarget target, String verb, @Nullable String reason) {
        return CommandException.error(target.build().span() + ": cannot " + verb + " the image of service "
                + target.service().name() + ": " + reason);
    }
}
