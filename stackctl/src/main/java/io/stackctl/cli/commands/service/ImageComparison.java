package io.stackctl.cli.commands.service;

import io.stackctl.cli.build.BuildFingerprint;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.DeploySource;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.FileSelection;
import io.stackctl.cli.compose.ServiceInFile;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.cli.image.ImagePush;
import io.stackctl.cli.image.NodePlatforms;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.StoredReference;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Finds out, without building, whether the compose files would give a deployed service another image. */
final class ImageComparison {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(3);

    private final CommandContext context;
    private final ClusterClient client;
    private final ServiceState deployed;
    private final String image;

    ImageComparison(CommandContext context, ClusterClient client, ServiceState deployed) {
        this.context = muted(context);
        this.client = client;
        this.deployed = deployed;
        this.image = deployed.spec().container().image();
    }

    /** The warnings about the files belong to a deploy, and stdin belongs to the command. */
    private static CommandContext muted(CommandContext context) {
        var discarded = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        var terminal = new Terminal(discarded, discarded, InputStream.nullInputStream(), false, false);
        return new CommandContext(
                terminal, context.environment(), context.clock(), context.connector(), context.globals());
    }

    /**
     * A sign that the files would give another image.
     *
     * @param isNamed whether the files name another image, and do not only give the same name other contents
     * @param clause says how the image differs or may differ
     */
    record Difference(boolean isNamed, String clause) {}

    Optional<Difference> difference(FileSelection files) throws InterruptedException {
        Optional<ServiceInFile> inFile;
        try {
            inFile = ServiceInFile.read(context, files, deployed);
        } catch (CommandException _) {
            return Optional.of(new Difference(false, "the compose file may name another, and cannot be read"));
        }
        if (inFile.isEmpty()) {
            return Optional.empty();
        }
        return isNamed(inFile.get().image())
                ? otherContents(inFile.get()).map(clause -> new Difference(false, clause))
                : Optional.of(new Difference(
                        true, "the compose file names " + inFile.get().image()));
    }

    private Optional<String> otherContents(ServiceInFile wanted) throws InterruptedException {
        if (wanted.build().isPresent() && isBuilt()) {
            return BuildFingerprint.matches(deployed.spec(), wanted.build().get(), wanted.file())
                    ? Optional.empty()
                    : Optional.of("a build from the current files may give another");
        }
        // Without a recorded digest, there is nothing to compare a tag with.
        boolean canMove = image.contains("@") && !wanted.image().contains("@");
        return canMove ? movedTagInTime(wanted.image()) : Optional.empty();
    }

    /** Without {@code --project} or {@code --build}, a deploy ignores {@code build}, and takes the image from its registry. */
    private boolean isBuilt() {
        return ServiceInFile.isOfProject(deployed)
                || StoredReference.parse(image).isPresent();
    }

    private boolean isNamed(String name) {
        String[] parts = image.split("@sha256:", 2);
        if (StoredReference.parse(image).isPresent()) {
            return name.equals(image)
                    || StoredReference.of(name, parts[1])
                            .filter(stored -> stored.text().equals(image))
                            .isPresent();
        }
        return StoredReference.normalize(name).equals(StoredReference.normalize(name.contains("@") ? image : parts[0]));
    }

    private Optional<String> movedTagInTime(String name) throws InterruptedException {
        var lookup = new FutureTask<>(() -> hasMoved(name));
        Thread.startVirtualThread(lookup);
        try {
            return lookup.get(TIME_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                    ? Optional.of(name + " now refers to another")
                    : Optional.empty();
        } catch (ExecutionException | TimeoutException _) {
            return Optional.of("it could not be checked whether " + name + " now refers to another");
        } finally {
            lookup.cancel(true);
        }
    }

    private boolean hasMoved(String name) throws ClusterException, InterruptedException {
        Optional<String> local = StoredReference.parse(image).isPresent() ? localImage(name) : Optional.empty();
        Optional<String> current = local.isPresent() ? local : resolvedImage(name);
        return current.filter(reference -> reference.contains("@") && !reference.equals(image))
                .isPresent();
    }

    private Optional<String> localImage(String name) throws ClusterException, InterruptedException {
        try {
            var platforms = NodePlatforms.of(client.nodes().nodes());
            return Optional.of(
                    ImagePush.identify(context, name, List.of(name), platforms).reference());
        } catch (CommandException _) {
            // The image was uploaded from another computer.
            return Optional.empty();
        }
    }

    /** Asks for a plan, because only the managers have the service's registry credentials and the cluster's tags. */
    private Optional<String> resolvedImage(String name) throws ClusterException, InterruptedException {
        ServiceSpec spec =
                deployed.spec().withContainer(deployed.spec().container().withImage(name));
        var stack = new StackSpec(
                deployed.stackName().orElseThrow(),
                List.of(spec),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        var request = new Requests.Deploy(
                stack,
                new TreeMap<>(),
                new TreeMap<>(),
                false,
                Requests.ResolveImage.ALWAYS,
                true,
                "",
                "",
                Optional.empty(),
                new TreeMap<>(),
                new Requests.DeploySettings("", Optional.empty(), 0),
                DeploySource.UNKNOWN);
        return FileVersion.changedImage(client.plan(request).plan(), deployed.name());
    }
}
