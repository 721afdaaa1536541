package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.FileSelection;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.compose.ServiceInFile;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.CommandHint;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.TakesContainerCommand;
import io.stackctl.cli.registry.RegistryCredentials;
import io.stackctl.compose.model.ImageReference;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.DnsName;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.project.RunAttachment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl run}: runs a one-off task, such as a migration. */
@Command(
        description = "Run a one-off command in a new container based on a service or an image",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl run demo_web ./migrate --to latest",
            "  stackctl run --build web ./migrate",
            "  stackctl run -e LEVEL=debug demo_web",
            "  stackctl run -it demo_web sh",
            "  stackctl run -i demo_db psql -h db < dump.sql",
            "  stackctl run alpine:3 date",
            "",
            "The container uses the service's image, networks, secrets, configs, volumes and limits, and "
                    + "runs on any suitable node.",
            "These are the deployed settings, and --build uses those of the compose file. If the file names another image, a short name is refused without --build.",
            "If the service has a local volume, it runs on the node of the service's first replica.",
            "stackctl passes on redirected input, output and signals, and exits with the command's exit code.",
            "In a project, dependencies are started first, and a service's short name implies -i, and -t at a terminal.",
            "The command runs once. It is not restarted if it fails, or if its node is lost or drained."
        })
public final class RunCommand implements Callable<Integer>, TakesContainerCommand {
    /** A name without a registry, tag or digest. */
    private static final Pattern BARE_NAME = Pattern.compile("[^/:@]+");

    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "SERVICE|IMAGE", description = "Service or image to base the container on")
    private String source = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "Command and arguments (default: the command of the service or image)")
    private List<String> command = List.of();

    @Option(
            names = {"-d", "--detach"},
            description = "Print the name of the one-off service and exit without waiting; remove it later with "
                    + "stackctl service rm")
    private boolean detach;

    @Option(
            names = "--rm",
            description = "Remove the one-off service when the command exits; --rm=false keeps it (default: true)")
    private boolean remove = true;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the one-off service (default: a generated name)")
    private String name = "";

    @Option(
            names = "--entrypoint",
            paramLabel = "COMMAND",
            description = "Replace the entrypoint and drop the default command; an empty value removes the entrypoint")
    private Optional<String> entrypoint = Optional.empty();

    @Option(names = "--no-deps", description = "Do not start or wait for the dependencies of a project's service")
    private boolean noDependencies;

    @Option(
            names = "--build",
            description =
                    "Use the image and settings of the compose file, and build the image if it has a build section; "
                            + "the deployed service does not change")
    private boolean build;

    @Mixin
    private FileSelection files = new FileSelection();

    @Mixin
    private final StreamOptions streamOptions = new StreamOptions();

    @Mixin
    private final ProcessOptions process = new ProcessOptions();

    @Option(names = "--with-registry-auth", description = "Send registry authentication details to swarm agents")
    private boolean registryAuth;

    /** Whether the service was named as in the compose file. */
    private boolean inProject;

    public RunCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        files.requireRegularFiles();
        var _ = OneOffTask.parseEntrypoint(entrypoint); // Fail before anything is built or started.
        if (!detach) {
            context.reserveStderr();
        }
        try (var client = context.connect()) {
            boolean bare = BARE_NAME.matcher(source).matches();
            String serviceName = bare ? LocalProject.service(context, files, client, source) : source;
            Optional<ServiceState> service = find(client, serviceName);
            Optional<RunTemplate> template =
                    bare ? RunTemplate.find(context, files, client, source, service) : Optional.empty();
            inProject = template.isPresent() || !serviceName.equals(source);
            if (service.isPresent() && template.isEmpty() && (inProject || build)) {
                files = files.orRemembered(context, client, service.get());
            }
            Optional<ProcessStreams> streams = detach
                    ? Optional.empty()
                    : Optional.of(streamOptions.resolve(
                            context.terminal(), inProject ? StreamOptions.Form.PROJECT_RUN : StreamOptions.Form.RUN));
            Optional<ServiceSpec> base = template.isPresent()
                    ? Optional.of(deploy(client, template.get()).spec())
                    : prepare(client, service, streams);
            return streams.isPresent() ? runAttached(client, base, streams.get()) : runDetached(client, base);
        }
    }

    /** Returns the spec from which the task is derived; empty to run an image. */
    private Optional<ServiceSpec> prepare(
            ClusterClient client, Optional<ServiceState> found, Optional<ProcessStreams> streams) throws Exception {
        if (found.isEmpty()) {
            rejectMistypedServiceName(client);
            if (build || files.hasFiles()) {
                throw CommandException.error(
                        "no such service: " + source + "; to run an image, leave out --build and --compose-file");
            }
            return Optional.empty();
        }
        ServiceState service = found.get();
        if (!build) {
            checkImage(client, service, streams);
            startDependencies(client, service.stackName(), service.spec());
            return Optional.of(service.spec());
        }
        if (service.stackName().isPresent()) {
            // A repair that follows the build must not undo a deploy that starts meanwhile.
            client.markStart(service.stackName().get());
        }
        FileVersion.Built built = new FileVersion(context, client, service).build(files, registryAuth);
        if (!noDependencies && ProjectLifecycle.applies(built.spec())) {
            new RunRepairs(context, client, files, service.stackName().orElseThrow(), registryAuth)
                    .deployFor(service.shortName());
        }
        startDependencies(client, service.stackName(), built.spec());
        return Optional.of(built.contents().applyTo(built.spec()));
    }

    private void startDependencies(ClusterClient client, Optional<String> stack, ServiceSpec spec)
            throws CommandException, ClusterException, InterruptedException {
        if (!noDependencies && ProjectLifecycle.applies(spec) && stack.isPresent()) {
            new RunDependencies(context, client, stack.get()).startFor(spec);
        }
    }

    /** A short name stands for the service of the file, as in Compose, and a full name for the deployed one. */
    private void checkImage(ClusterClient client, ServiceState service, Optional<ProcessStreams> streams)
            throws CommandException, InterruptedException {
        Optional<ImageComparison.Difference> difference = ServiceInFile.filesApplyTo(context, files, service)
                ? new ImageComparison(context, client, service).difference(files)
                : Optional.empty();
        if (difference.isEmpty()) {
            return;
        }
        String deployed = StoredReference.withoutPrefix(
                        service.spec().container().image())
                .replaceFirst("@.*", "");
        CommandHint ofFile = context.typedCommand().withFlag("--build");
        if (inProject && difference.get().isNamed()) {
            throw CommandException.error("the command was not started, because " + service.name() + " is deployed with "
                    + deployed + ", but " + difference.get().clause()
                    + "\n  To run the deployed image:  " + toPaste(withFullName(service, streams))
                    + "\n  To run the file's version:  " + toPaste(ofFile));
        }
        context.printNotice("WARNING: this runs the deployed image of " + service.name() + " (" + deployed + "), but "
                + difference.get().clause() + "\nTo run the file's version: " + ofFile.text());
    }

    /** Spells out the options that only a short name implies. */
    private CommandHint withFullName(ServiceState service, Optional<ProcessStreams> streams) {
        CommandHint typed = context.typedCommand();
        var operands = new ArrayList<>(typed.operands());
        operands.set(0, service.name());
        CommandHint hint = typed.withOperands(operands);
        hint = streams.filter(ProcessStreams::input).isPresent() ? hint.withFlag("--interactive") : hint;
        return streams.filter(ProcessStreams::tty).isPresent() ? hint.withFlag("--tty") : hint;
    }

    /** A pipeline gets placeholders, because its log is kept, and the remedy there is to edit its script. */
    private String toPaste(CommandHint hint) {
        return context.isPipeline() ? hint.text() : hint.completeText();
    }

    private ServiceState deploy(ClusterClient client, RunTemplate template) throws Exception {
        template.deploy(!noDependencies, build, registryAuth);
        return find(client, template.serviceName())
                .orElseThrow(() -> CommandException.error("service " + template.serviceName() + " was removed"));
    }

    private static Optional<ServiceState> find(ClusterClient client, String nameOrId)
            throws ClusterException, InterruptedException {
        return client.services(Optional.empty(), List.of(nameOrId)).services().stream()
                .filter(candidate -> candidate.name().equals(nameOrId)
                        || candidate.service().id().value().equals(nameOrId))
                .findFirst();
    }

    private int runDetached(ClusterClient client, Optional<ServiceSpec> service)
            throws CommandException, ClusterException, InterruptedException {
        ServiceSpec spec = spec(service, streamOptions.requestsTerminal(), streamOptions.requestsInput());
        client.createService(request(spec, service.isEmpty()));
        context.printLine(spec.name());
        InputSource input = InputSource.of(context.terminal());
        if ((input == InputSource.FILE || input == InputSource.PIPE) && input.hasPendingInput(context.terminal())) {
            context.printNotice("warning: stdin is not passed to a detached command");
        }
        return ExitCode.SUCCESS.number();
    }

    private int runAttached(ClusterClient client, Optional<ServiceSpec> service, ProcessStreams streams)
            throws CommandException, ClusterException, InterruptedException {
        RunAttachment attachment = streams.input() ? RunAttachment.INPUT_AND_OUTPUT : RunAttachment.OUTPUT;
        ServiceSpec spec = attachment.applyTo(spec(service, streams.tty(), false));
        String id = client.createService(request(spec, service.isEmpty())).id();
        return new ForegroundRun(context, client, spec, id, streams, remove).follow();
    }

    private ServiceSpec spec(Optional<ServiceSpec> service, boolean tty, boolean openStdin) throws CommandException {
        var overrides = new OneOffTask.Overrides(
                OneOffTask.parseEntrypoint(entrypoint),
                ContainerArguments.withoutSeparator(command),
                LocalVariables.resolve(
                        process.environment,
                        inProject ? LocalProject.variables(context, files) : context.environment()),
                process.user,
                process.directory,
                tty,
                openStdin);
        return service.isPresent()
                ? OneOffTask.fromService(service.get(), name(service.get().name()), overrides)
                : OneOffTask.fromImage(image(), name("run"), overrides);
    }

    /** Refuses a bare name that may have been meant as a service, rather than run an unrelated public image. */
    private void rejectMistypedServiceName(ClusterClient client)
            throws CommandException, ClusterException, InterruptedException {
        if (!BARE_NAME.matcher(source).matches()) {
            return;
        }
        try {
            LocalProject.stack(context, files);
        } catch (CommandException _) {
            throw CommandException.error("cannot tell whether " + source
                    + " is a service, because the project's files cannot be read; "
                    + "check them with "
                    + context.typedCommand()
                            .forSameFiles("validate")
                            .withFlag("--project")
                            .text() + ", or specify " + source + ":latest to run the image");
        }
        var known = client.services(Optional.empty(), List.of()).services().stream()
                .map(ServiceState::name)
                .toList();
        var suggestion = Suggestion.nearest(source, known);
        if (suggestion.isPresent()) {
            throw CommandException.error("no such service: " + source + " (did you mean " + suggestion.get()
                    + "?); to run an image with that name, specify " + source + ":latest");
        }
    }

    private String name(String prefix) {
        if (!name.isEmpty()) {
            return name;
        }
        var suffix = "-run-%06x".formatted(ThreadLocalRandom.current().nextInt(1 << 24));
        return prefix.substring(0, Math.min(prefix.length(), DnsName.LONGEST - suffix.length())) + suffix;
    }

    private String image() throws CommandException {
        return ImageReference.parse(source)
                .orElseThrow(
                        () -> CommandException.error("no such service, and not a valid image reference: " + source))
                .withTag();
    }

    /** A service's image is already pinned to a digest, so the manager looks it up only for its platforms. */
    private Requests.Service request(ServiceSpec spec, boolean newImage) throws CommandException, InterruptedException {
        var credentials = registryAuth
                ? RegistryCredentials.of(context, List.of(spec.container().image()))
                : new TreeMap<String, String>();
        return new Requests.Service(spec, newImage || (build && lacksPlatforms(spec)), false, credentials);
    }

    /** A plan gives the digest of a changed image, but not its platforms. */
    private static boolean lacksPlatforms(ServiceSpec spec) {
        return spec.container().image().contains("@")
                && spec.placement().imagePlatforms().isEmpty();
    }
}
