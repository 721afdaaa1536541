package io.stackctl.cli.compose;

import io.stackctl.cli.binds.DeployedBinds;
import io.stackctl.cli.binds.ProjectBinds;
import io.stackctl.cli.binds.ProjectOrigin;
import io.stackctl.cli.build.BuildFingerprint;
import io.stackctl.cli.ci.SourceLocation;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.DeployedConfigs;
import io.stackctl.cli.client.ManagerFormats;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Requests.ResolveImage;
import io.stackctl.cli.client.Responses.StoredContent;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.registry.RegistryCredentials;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.DeployRecord;
import io.stackctl.cluster.Feature;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Deploy;
import io.stackctl.convert.FileContent;
import io.stackctl.release.RunTemplates;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.SecretSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.standby.StandbyLeases;
import io.stackctl.template.TerminalText;
import io.stackctl.view.RememberedDeploys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and compose file loading shared by {@code deploy} and {@code diff}. */
public final class StackInput {
    @Mixin
    private final ComposeFileOption compose = new ComposeFileOption();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final ServiceSelection selection = new ServiceSelection();

    @Option(
            names = "--build",
            description =
                    "Build the images of services that have a build section, and send them to the nodes; implied by --project")
    private boolean build;

    @Option(names = "--prune", description = "Prune services that are no longer referenced")
    private boolean prune;

    private boolean startsAll;
    private boolean recordsSubject;

    /** Whether the command takes its stack's name from the project. */
    private boolean usesProjectName;

    /** What the cluster remembers of its stacks; null until it has been asked. */
    private @Nullable List<RememberedDeploys> remembered;

    private Optional<RememberedFiles> recalledFiles = Optional.empty();
    private boolean namesEnvFiles;

    @Option(
            names = {"-V", "--renew-anon-volumes"},
            description = "Give services new anonymous volumes instead of keeping their data")
    private boolean renewAnonymousVolumes;

    @Option(
            names = "--force-recreate",
            description = "Give unchanged services new containers too, which discards their files outside volumes")
    private boolean forceRecreate;

    @Option(
            names = "--resolve-image",
            paramLabel = "WHEN",
            description = "Query the registry to resolve image digests: always, changed or never (default: always)")
    private String resolveImage = "always";

    @Option(names = "--strict-images", description = "Fail, and change nothing, if the registry cannot resolve a tag")
    private boolean strictImages;

    @Option(names = "--with-registry-auth", description = "Send registry authentication details to the nodes")
    private boolean registryAuth;

    /**
     * Exists for {@code FastParser}, because a reflective method call costs less startup time than reflective field
     * access.
     */
    ComposeFileOption compose() {
        return compose;
    }

    /** Whether the user has named neither a file nor a project. */
    public boolean selectsNothing() {
        return !isProject() && !compose.hasFiles();
    }

    /** Returns the input of {@code --project}, with a {@code --service} for each name. */
    public static StackInput ofProjectServices(FileSelection files, List<String> services, boolean withDependencies) {
        var input = new StackInput();
        files.applyTo(input.compose);
        input.project.set(true);
        input.selection.set(services, withDependencies);
        input.usesProjectName = true;
        return input;
    }

    /** Returns the input that builds only this service, and reads the files in the way in which it was deployed. */
    public static StackInput ofDeployedService(FileSelection files, ServiceState service) {
        var input = new StackInput();
        files.applyTo(input.compose);
        input.project.set(ServiceInFile.isOfProject(service));
        input.enableBuilds();
        input.selection.set(List.of(service.shortName()), false);
        return input;
    }

    public boolean isProject() {
        return project.dialect() == ComposeDialect.PROJECT;
    }

    /** Returns the project's name with {@code --project}, or if the stack of that name was deployed as a project, or from the files here. */
    public Optional<String> projectName(CommandContext context) throws CommandException {
        usesProjectName = true;
        var local = new ComposeInput(context, compose, ComposeDialect.PROJECT);
        if (isProject() && !local.foundFiles().isEmpty()) {
            return local.projectName();
        }
        if (project.isSet() && compose.hasFiles()) {
            return Optional.empty();
        }
        Optional<String> name =
                local.foundFiles().isEmpty() ? Optional.of(local.nameWithoutFiles()) : local.readableProjectName();
        try (var connection = new SharedConnection(context)) {
            if (name.isPresent()) {
                recall(context, connection, name.get());
            }
        } catch (ClusterException _) {
            // The usage error names --project, with which the command reports this failure.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return name.filter(_ ->
                recalledFiles.isPresent() || (isProject() && !local.foundFiles().isEmpty()));
    }

    /** Whether {@code up NAME} may take the name for a stack's. In Compose it is a service's, so that meaning comes first. */
    public boolean isDeployedFromHere(CommandContext context, SharedConnection connection, String stack)
            throws CommandException, ClusterException, InterruptedException {
        if (!LocalProject.isOnlyService(context, new FileSelection(), stack)) {
            recall(context, connection, stack);
        }
        return !selectsNothing();
    }

    /** Completes the command line from the stack's last deploy: its files if none are named, and whether it is a project. */
    private void recall(CommandContext context, SharedConnection connection, String stack)
            throws CommandException, ClusterException, InterruptedException {
        if (remembered != null) {
            return;
        }
        remembered = connection.client().rememberedDeploys();
        Optional<RememberedDeploys> own = rememberedOf(stack);
        boolean recallsFiles = !compose.hasFiles() && own.isPresent();
        boolean recallsProject =
                !project.isSet() && (compose.hasFiles() || LocalProject.isNamed(context, new FileSelection(), stack));
        if (!recallsFiles && !recallsProject) {
            return;
        }
        List<ServiceState> services = liveServices(connection.client(), stack);
        if (recallsFiles) {
            namesEnvFiles = !compose.envFiles().isEmpty()
                    || !context.environment()
                            .getOrDefault("COMPOSE_ENV_FILES", "")
                            .isEmpty();
            recalledFiles = RememberedFiles.find(
                            context,
                            own.get(),
                            services.stream().map(ServiceState::shortName).toList(),
                            namesEnvFiles,
                            prune)
                    .filter(files -> !project.isSet() || files.source().project() == isProject());
        }
        if (recalledFiles.isPresent()) {
            recalledFiles.get().applyTo(compose);
            project.set(recalledFiles.get().source().project());
        } else if (recallsProject) {
            project.set(
                    services.isEmpty()
                            ? own.stream()
                                    .flatMap(record -> record.sources().stream())
                                    .anyMatch(DeployRecord.Source::project)
                            : isProject(context, stack, services));
        }
    }

    private static List<ServiceState> liveServices(ClusterClient client, String stack)
            throws ClusterException, InterruptedException {
        return client.services(Optional.of(stack), List.of()).services().stream()
                .filter(service -> !service.service().removing()
                        && !service.service().preDeploy()
                        && RunOnce.source(service.spec()).isEmpty()
                        && !RunTemplates.isTemplate(service.spec()))
                .toList();
    }

    private Optional<RememberedDeploys> rememberedOf(String stack) {
        return Objects.requireNonNullElse(remembered, List.<RememberedDeploys>of()).stream()
                .filter(record -> record.stack().equals(stack))
                .findFirst();
    }

    private boolean isProject(CommandContext context, String stack, List<ServiceState> services) {
        List<ServiceState> deciding = services;
        if (services.stream().map(ServiceInFile::isOfProject).distinct().count() > 1) {
            // Several repositories can deploy their own services into one stack, each in its own way.
            Set<String> names = ComposeInput.serviceNames(context, compose, stack);
            deciding = services.stream()
                    .filter(service -> names.contains(service.shortName()))
                    .toList();
        }
        return (deciding.isEmpty() ? services : deciding).stream().anyMatch(ServiceInFile::isOfProject);
    }

    /** Reads and converts the compose files. Queries the cluster, but changes nothing. */
    public PreparedDeploy prepare(
            CommandContext context,
            String stack,
            boolean allowPending,
            String message,
            Requests.DeploySettings settings)
            throws CommandException, ClusterException, InterruptedException {
        try (var connection = new SharedConnection(context)) {
            return prepare(context, connection, stack, allowPending, message, settings);
        }
    }

    /** Like the other {@code prepare}, for a command that goes on to use the connection. */
    public PreparedDeploy prepare(
            CommandContext context,
            SharedConnection connection,
            String stack,
            boolean allowPending,
            String message,
            Requests.DeploySettings settings)
            throws CommandException, ClusterException, InterruptedException {
        StackNames.check(stack);
        var resolve = resolveImage();
        Optional<ClusterException> unanswered = Optional.empty();
        try {
            recall(context, connection, stack);
        } catch (ClusterException failure) {
            unanswered = Optional.of(failure);
        }
        recalledFiles.flatMap(files -> files.notice(stack)).ifPresent(context::printNotice);
        if (selectsNothing() && unanswered.isPresent()) {
            throw unanswered.get();
        }
        if (selectsNothing()) {
            throw CommandException.error(
                    "specify a Compose file (with --compose-file), or use --project for the Compose project in this directory");
        }
        var dialect = build && project.dialect() == ComposeDialect.STACKCTL
                ? ComposeDialect.STACKCTL_WITH_BUILDS
                : project.dialect();
        var files = new ComposeInput(context, compose, dialect, Optional.of(stack));
        if (prune && selection.isPartial()) {
            throw CommandException.error(
                    "--prune cannot be used with --service, which leaves all other services as they are");
        }
        var profiles = files.serviceProfiles();
        selection.names().forEach(name -> files.activate(profiles.getOrDefault(name, List.of())));
        var file = files.forDeploy();
        var defined = new TreeSet<>(profiles.keySet());
        defined.addAll(file.services().keySet());
        selection.check(defined);
        if (profiles.containsKey(stack) && !selection.isPartial() && !files.isProjectNamed(stack)) {
            refuseAmbiguousName(context, connection, stack, files.readableProjectName());
        }

        var converted = files.convert(stack, file);
        // The errors of the files come first, because they need no cluster.
        if (unanswered.isPresent()) {
            throw unanswered.get();
        }
        var honoredKeys = files.honoredKeys();
        Target target = isProject() ? fetchTarget(connection, stack, file) : new Target(0, DeployedBinds.NONE);
        DeployedBinds deployed = target.binds();
        var binds = files.resolveBinds(
                file,
                converted.stack().orElseThrow(),
                deployed,
                settings.accepting(file.accepted()).accepted());
        var notes = binds.notes();
        var wholeStack = binds.stack().orElseThrow();
        Path directory = Path.of(files.fileNames().getFirst())
                .toAbsolutePath()
                .resolveSibling("")
                .normalize();
        if (isProject()) {
            wholeStack = ProjectOrigin.label(withProjectBehavior(wholeStack), file, directory);
            if (usesProjectName
                    && file.name().isEmpty()
                    && files.chosenProjectName().isEmpty()
                    && files.isProjectNamed(stack)) {
                new RenamedProject(wholeStack, defined, directory)
                        .refuse(connection.client(), Objects.requireNonNull(remembered), context.isPersonPresent());
            }
        }

        var selected = selection.apply(wholeStack);
        var spec = isProject() ? BuildFingerprint.label(selected, wholeStack, file) : selected;
        var secrets = contents(converted.secrets());
        var secretValues = List.copyOf(secrets.values());
        secrets.keySet().retainAll(spec.secrets().stream().map(SecretSpec::name).toList());
        var configs = contents(converted.configs());
        configs.putAll(binds.archives());
        configs.keySet().retainAll(spec.configs().stream().map(ConfigSpec::name).toList());
        var sources = spec.configs().stream()
                .map(config -> config.labels().getOrDefault(ArchiveConfigs.SOURCE_LABEL, ""))
                .toList();
        var largeUploads = binds.largeUploads().stream()
                .filter(upload -> !selection.isPartial() || sources.contains(upload.name()))
                .toList();
        var skipped = skippedServices(connection, spec, defined);
        var locations = new TreeMap<String, SourceLocation>();
        file.services().forEach((name, service) -> locations.put(name, DiagnosticAnnotations.location(service.span())));
        locations.keySet().removeIf(name -> skipped.contains(stack + "_" + name));
        var source = DeploySources.find(connection, stack, rememberedOf(stack), directory, isProject());
        var inputs = new InputReport(
                context,
                files,
                converted.stack().orElseThrow(),
                recalledFiles.filter(_ -> !namesEnvFiles).map(RememberedFiles::source));
        if (rememberedOf(stack).isEmpty() && connection.client().stack(stack).isEmpty()) {
            context.printNotice(TerminalText.singleLine(inputs.describeFirstDeploy(spec)));
        }
        Optional<String> commit = GitRevision.of(Path.of(files.fileNames().getFirst()), context);
        String recorded = recordsSubject && message.isEmpty() && commit.isPresent()
                ? CommitSubject.of(commit.get(), directory, context.environment())
                        .orElse("")
                : message;
        var request = new Requests.Deploy(
                spec,
                secrets,
                configs,
                prune,
                resolve,
                allowPending,
                author(context),
                selection.describe(recorded),
                commit,
                registryAuth ? RegistryCredentials.of(context, images(spec)) : new TreeMap<>(),
                settings.renewing(renewAnonymousVolumes, forceRecreate)
                        .withStrictImages(strictImages)
                        .accepting(file.accepted())
                        .withStatedRollbackOrders(statedRollbackOrders(stack, file))
                        .starting(servicesToStart(spec))
                        .skipping(skipped),
                source);
        var fileToBuild = Optional.of(file).filter(_ -> dialect.builds());
        var locator = new ViolationLocator(stack, file.tree());
        return new PreparedDeploy(
                request,
                wholeStack,
                fileToBuild,
                largeUploads,
                notes,
                new Unchanged(notes.unchangedBinds(), 0),
                honoredKeys,
                locations,
                locator,
                secretValues,
                inputs);
    }

    /** The argument of {@code docker compose up} is a service, so a service's name must not silently create a stack. */
    private void refuseAmbiguousName(
            CommandContext context, SharedConnection connection, String name, Optional<String> projectName)
            throws CommandException, ClusterException, InterruptedException {
        var client = connection.client();
        var stacks =
                client.stacks().stream().map(summary -> summary.stack().name()).toList();
        // `-c FILE STACK` is docker stack's form, and is in doubt only if it would deploy a second copy.
        if (stacks.contains(name)
                || (compose.hasFiles() && projectName.filter(stacks::contains).isEmpty())) {
            return;
        }
        throw CommandException.error(
                name + " is a service of this project, but the argument names a stack; nothing was changed"
                        + "\nFor the service: " + ProjectHint.of(context.typedCommand())
                        + "\nFor a new stack: " + ProjectHint.forNewStack(context.typedCommand(), name));
    }

    /** Puts the command that avoids them ahead of the other remedies for hazards about files, where there is one that works here. */
    public <T, E extends Exception> AcceptOption.Attempt<T, E> withSafeCommand(
            CommandContext context, String stack, AcceptOption.Attempt<T, E> attempt) {
        return tokens -> {
            try {
                return attempt.run(tokens);
            } catch (ClusterException refused) {
                throw new SafeCommand(context, stack, rememberedOf(stack), compose).addTo(refused);
            }
        };
    }

    /** Makes a deploy without a message record the subject of its commit. */
    public void recordCommitSubject() {
        recordsSubject = true;
    }

    /** Makes the deploy start every stopped service that it includes, as {@code up} does. */
    public void startStoppedServices() {
        startsAll = true;
    }

    private List<String> servicesToStart(StackSpec spec) {
        return startsAll
                ? spec.services().stream().map(service -> service.name()).toList()
                : selection.names().stream()
                        .map(name -> spec.name() + "_" + name)
                        .toList();
    }

    /** Returns the full names of the {@code defined} services that the deploy omits. */
    private List<String> skippedServices(SharedConnection connection, StackSpec spec, Set<String> defined)
            throws CommandException, ClusterException, InterruptedException {
        var skipped = new ArrayList<String>();
        defined.forEach(name -> skipped.add(spec.name() + "_" + name));
        if (selection.isPartial()) {
            // The manager would stop a schedule that is neither deployed nor skipped.
            PreparedDeploy.deployedServices(connection.client(), spec.name()).stream()
                    .filter(live -> live.schedule().isPresent() && !skipped.contains(live.name()))
                    .forEach(live -> skipped.add(live.name()));
        }
        spec.services().forEach(service -> skipped.remove(service.name()));
        return skipped;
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

    static StackSpec withProjectBehavior(StackSpec stack) {
        return StandbyLeases.apply(ProjectLifecycle.withLifecycleLabel(withPersistentAnonymousVolumes(stack)));
    }

    static int lowestManagerFormat(ClusterClient client) throws ClusterException, InterruptedException {
        return ManagerFormats.oldest(client.managers().nodes())
                .map(ManagerFormats::of)
                .orElse(Feature.MINIMUM_FORMAT);
    }

    /** {@code format} is that of the oldest manager. */
    private record Target(int format, DeployedBinds binds) {}

    private static Target fetchTarget(SharedConnection connection, String stack, ComposeFile file)
            throws CommandException, ClusterException, InterruptedException {
        var client = connection.client();
        int format = lowestManagerFormat(client);
        return new Target(format, fetchDeployedBinds(client, stack, file));
    }

    private static DeployedBinds fetchDeployedBinds(ClusterClient client, String stack, ComposeFile file)
            throws ClusterException, InterruptedException {
        var volumes = new TreeMap<String, Map<String, String>>();
        if (!ProjectBinds.hasBinds(file)) {
            return DeployedBinds.NONE;
        }
        for (var volume : client.volumes().list(List.of(), false).volumes()) {
            var labels = new TreeMap<String, String>();
            volume.copies().forEach(copy -> labels.putAll(copy.labels()));

            if (volume.copies().stream().anyMatch(VolumeState.Copy::isCurrent)) {
                // The engine keeps the label of a volume that has since been tied to a node.
                labels.remove(MountSpec.Volume.DISPOSABLE_LABEL);
            }
            volumes.put(volume.name(), labels);
        }
        try {
            var current = client.revisions().describe(stack);
            return new DeployedBinds(
                    volumes,
                    current.services(),
                    current.configs(),
                    (name, version) ->
                            DeployedConfigs.find(client, name, version.value()).map(StoredContent::content));
        } catch (ClusterException failure) {
            if (failure.reason() != ClusterException.Reason.NOT_FOUND) {
                throw failure;
            }
            return new DeployedBinds(volumes, List.of());
        }
    }

    /** Sends credentials as if {@code --with-registry-auth} had been given. */
    public void enableRegistryAuth() {
        registryAuth = true;
    }

    /** Asks no registry, as if {@code --resolve-image never} had been given. */
    public void keepImageTags() {
        resolveImage = "never";
    }

    /** Builds as if {@code --build} had been given. */
    public void enableBuilds() {
        build = true;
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

    private static List<String> statedRollbackOrders(String stack, ComposeFile file) {
        return file.services().values().stream()
                .filter(service -> service.deploy()
                        .rollback()
                        .flatMap(Deploy.Rollout::order)
                        .isPresent())
                .map(service -> stack + "_" + service.name())
                .toList();
    }
}
