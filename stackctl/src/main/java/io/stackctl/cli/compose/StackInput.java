package io.stackctl.cli.compose;

import io.stackctl.cli.binds.DeployedBinds;
import io.stackctl.cli.binds.LargeUpload;
import io.stackctl.cli.binds.ProjectBinds;
import io.stackctl.cli.build.ProjectImages;
import io.stackctl.cli.ci.SourceLocation;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Requests.ResolveImage;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.registry.RegistryCredentials;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Node;
import io.stackctl.compose.Reading;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.convert.FileContent;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.ProjectLifecycle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and compose file loading shared by {@code deploy} and {@code diff}. */
public final class StackInput {
    @Mixin
    private final ComposeFileOption compose = new ComposeFileOption();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Option(
            names = "--build",
            description =
                    "Build the images of services that have a build section, and send them to the nodes; implied by --project")
    private boolean build;

    @Option(names = "--prune", description = "Prune services that are no longer referenced")
    private boolean prune;

    @Option(
            names = {"-V", "--renew-anon-volumes"},
            description = "Give the services of a project new anonymous volumes instead of keeping their data")
    private boolean renewAnonymousVolumes;

    @Option(
            names = "--resolve-image",
            paramLabel = "WHEN",
            description = "Query the registry to resolve image digests: always, changed or never (default: always)")
    private String resolveImage = "always";

    @Option(names = "--strict-images", description = "Fail, and change nothing, if the registry cannot resolve a tag")
    private boolean strictImages;

    @Option(names = "--with-registry-auth", description = "Send registry authentication details to the nodes")
    private boolean registryAuth;

    private final SortedMap<String, SourceLocation> locations = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    /** The merged compose file; present only if its images are to be built. */
    private Optional<ComposeFile> fileToBuild = Optional.empty();

    private List<LargeUpload> largeUploads = List.of();

    private Optional<ViolationLocator> locator = Optional.empty();

    /**
     * Exists for {@code FastParser}, because a reflective method call costs less startup time than reflective field
     * access.
     */
    ComposeFileOption compose() {
        return compose;
    }

    /**
     * Returns notes for the plan about keys that Docker ignores but stackctl applies, and about a project's bind
     * mounts.
     */
    public List<String> notes() {
        return notes;
    }

    /** With {@code --project}, returns the project's name. */
    public Optional<String> projectName(CommandContext context) throws CommandException {
        return project.reading() == Reading.PROJECT
                ? new ComposeInput(context, compose, Reading.PROJECT).projectName()
                : Optional.empty();
    }

    public Requests.Deploy request(
            CommandContext context,
            String stack,
            boolean allowPending,
            String message,
            Requests.DeploySettings settings)
            throws CommandException, ClusterException, InterruptedException {
        StackNames.check(stack);
        var resolve = resolveImage();
        var reading = build && project.reading() == Reading.STACKCTL ? Reading.STACKCTL_WITH_BUILDS : project.reading();
        var files = new ComposeInput(context, compose, reading, Optional.of(stack));
        var file = files.forDeploy();
        fileToBuild = Optional.of(file).filter(_ -> reading.builds());
        file.services().forEach((name, service) -> locations.put(name, DiagnosticAnnotations.location(service.span())));
        locator = Optional.of(new ViolationLocator(stack, file.tree()));
        var converted = files.convert(stack, file);
        notes.addAll(files.honoredKeyNotes());
        var deployed = reading == Reading.PROJECT ? fetchDeployedBinds(context, stack, file) : DeployedBinds.NONE;
        var binds = files.resolveBinds(file, converted.stack().orElseThrow(), deployed);
        notes.addAll(binds.listing());
        largeUploads = binds.largeUploads();
        var spec = binds.stack().orElseThrow();
        if (reading == Reading.PROJECT && deployed.supportsSync()) {
            spec = ProjectLifecycle.withLifecycleLabel(withPersistentAnonymousVolumes(spec));
        } else if (reading == Reading.PROJECT
                && spec.services().stream()
                        .anyMatch(service ->
                                !AnonymousVolumes.declaredPaths(service).isEmpty())) {
            notes.add("WARNING: anonymous volumes are not kept until every manager is upgraded");
        }
        var configs = contents(converted.configs());
        configs.putAll(binds.archives());
        return new Requests.Deploy(
                spec,
                contents(converted.secrets()),
                configs,
                prune,
                resolve,
                allowPending,
                author(context),
                message,
                GitRevision.of(Path.of(files.fileNames().getFirst())),
                registryAuth ? RegistryCredentials.of(context, images(spec)) : new TreeMap<>(),
                settings.renewingAnonymousVolumes(renewAnonymousVolumes).withStrictImages(strictImages));
    }

    /**
     * Marks services so that their anonymous volumes survive task replacement. It marks every service except jobs,
     * because an image can declare anonymous volumes that only the nodes can see.
     */
    private static StackSpec withPersistentAnonymousVolumes(StackSpec stack) {
        return stack.withServices(stack.services().stream()
                .map(service -> service.mode().job()
                        ? service
                        : AnonymousVolumes.withGeneration(service, AnonymousVolumes.FIRST_GENERATION, List.of()))
                .toList());
    }

    private static DeployedBinds fetchDeployedBinds(CommandContext context, String stack, ComposeFile file)
            throws CommandException, ClusterException, InterruptedException {
        try (var client = context.connect()) {
            int format = client.managers().nodes().stream()
                    .filter(node -> node.role() == Node.Role.MANAGER)
                    .mapToInt(node -> node.description().maxLogFormat())
                    // The format is 0 for a manager that has not reported its node description yet.
                    .filter(managerFormat -> managerFormat > 0)
                    .min()
                    .orElse(ArchiveConfigs.SYNC_FORMAT);
            boolean supportsSync = format >= ArchiveConfigs.SYNC_FORMAT;
            var volumes = new TreeMap<String, Map<String, String>>();
            // Managers that are too old to support --project may be unable to list volumes.
            if (!ProjectBinds.hasBinds(file) || format < ArchiveConfigs.FORMAT) {
                return new DeployedBinds(volumes, List.of(), supportsSync);
            }
            for (var volume : client.volumes().list(List.of(), false).volumes()) {
                var labels = new TreeMap<String, String>();
                volume.copies().forEach(copy -> labels.putAll(copy.labels()));
                volumes.put(volume.name(), labels);
            }
            try {
                return new DeployedBinds(
                        volumes, client.revisions().describe(stack).services(), supportsSync);
            } catch (ClusterException failure) {
                if (failure.reason() != ClusterException.Reason.NOT_FOUND) {
                    throw failure;
                }
                return new DeployedBinds(volumes, List.of(), supportsSync);
            }
        }
    }

    /** Builds as if {@code --build} had been given. */
    public void enableBuilds() {
        build = true;
    }

    /**
     * With {@code --build} or {@code --project}, builds and delivers the images, uploads large bind-mounted files, and
     * returns the request with its services pinned to those images.
     */
    public Requests.Deploy buildAndUpload(
            CommandContext context,
            ClusterClient client,
            Requests.Deploy request,
            ProjectImages.Delivery delivery,
            boolean quiet)
            throws CommandException, ClusterException, InterruptedException {
        if (fileToBuild.isEmpty()) {
            return request;
        }
        var uploads = delivery == ProjectImages.Delivery.NONE ? List.<LargeUpload>of() : largeUploads;
        var pinned = new ProjectImages(context, client, delivery, quiet)
                .resolve(fileToBuild.get(), request, !uploads.isEmpty());
        for (var upload : uploads) {
            upload.send(context, client, request.stack().name(), quiet);
        }
        return pinned;
    }

    /** Returns each service's location in the files, by short name. Available once the files have been read. */
    public SortedMap<String, SourceLocation> locations() {
        return locations;
    }

    /** Adds the location in the compose files to each setting that the caller's role may not use. Returns any other failure unchanged. */
    public ClusterException withLocations(CommandContext context, ClusterException refused) {
        if (refused.violations().isEmpty()) {
            return refused;
        }
        var details = new ArrayList<>(refused.details());
        for (var violation : refused.violations()) {
            var span = locator.flatMap(files -> files.locate(violation));
            var text = violation.text();
            span.ifPresent(location -> details.replaceAll(line -> line.equals(text) ? location + ": " + text : line));
            context.ciWorkflowCommands()
                    .ifPresent(commands -> commands.annotate(
                            "error", span.map(DiagnosticAnnotations::location), "not permitted", text));
        }
        return new ClusterException(refused.reason(), String.valueOf(refused.getMessage()), details);
    }

    private static List<String> images(StackSpec spec) {
        return spec.services().stream()
                .map(service -> service.container().image())
                .toList();
    }

    public static String author(CommandContext context) {
        return context.environment().getOrDefault("USER", System.getProperty("user.name", ""));
    }

    private ResolveImage resolveImage() throws CommandException {
        return switch (resolveImage) {
            case "always" -> ResolveImage.ALWAYS;
            case "changed" -> ResolveImage.CHANGED;
            case "never" -> ResolveImage.NEVER;
            default -> throw CommandException.error("invalid option " + resolveImage + " for flag --resolve-image");
        };
    }

    private static SortedMap<String, Bytes> contents(List<FileContent> files) {
        var contents = new TreeMap<String, Bytes>();
        files.forEach(file -> contents.put(file.name(), Bytes.of(file.bytes())));
        return contents;
    }
}
