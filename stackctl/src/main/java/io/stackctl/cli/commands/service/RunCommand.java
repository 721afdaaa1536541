package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.LogFeed;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.Responses.LoggedLine;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cli.framework.SpecCustomizer;
import io.stackctl.cli.registry.RegistryCredentials;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.compose.model.ImageReference;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.spec.DnsName;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl run}: runs a one-off task, such as a migration. */
@Command(
        description = "Run a one-off command in a new container based on a service or an image",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl run demo_web ./migrate --to latest",
            "  stackctl run -e LEVEL=debug demo_web",
            "  stackctl run alpine:3 date",
            "",
            "The container uses the service's image, networks, secrets, configs, volumes and limits, and "
                    + "runs on any suitable node.",
            "If the service has a local volume, it runs on the node of the service's first replica.",
            "stackctl streams the command's output and exits with its exit code.",
            "The command runs once. It is not restarted if it fails, or if its node is lost or drained."
        })
public final class RunCommand implements Callable<Integer>, SpecCustomizer {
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

    @Mixin
    private final ProcessOptions process = new ProcessOptions();

    @Option(names = "--with-registry-auth", description = "Send registry authentication details to swarm agents")
    private boolean registryAuth;

    public RunCommand(CommandContext context) {
        this.context = context;
    }

    /** Stops option parsing at the service, because the remaining arguments belong to the command. */
    @Override
    public void customize(CommandSpec spec) {
        spec.parser().stopAtPositional(true);
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            if (BARE_NAME.matcher(source).matches()) {
                source = LocalProject.service(context, client, source);
            }
            var service = client.services(Optional.empty(), List.of(source)).services().stream()
                    .filter(candidate -> candidate.name().equals(source)
                            || candidate.service().id().value().equals(source))
                    .findFirst();
            var overrides = new OneOffTask.Overrides(
                    ContainerArguments.withoutSeparator(command),
                    LocalVariables.resolve(process.environment, context.environment()),
                    process.user,
                    process.directory);
            if (service.isEmpty()) {
                rejectMistypedServiceName(client);
            }
            var spec = service.isPresent()
                    ? OneOffTask.fromService(
                            service.get().spec(), name(service.get().name()), overrides)
                    : OneOffTask.fromImage(image(), name("run"), overrides);
            var created = client.createService(request(spec, service.isEmpty()));
            if (detach) {
                context.printLine(created.name());
                return ExitCode.SUCCESS.number();
            }
            try (var _ = new Interruption(() -> removeIfRequested(client, created.id()))) {
                return followAndCleanUp(client, created.id());
            }
        }
    }

    /** Treats a bare name that resembles a service's name as a typo, rather than run an unrelated public image. */
    private void rejectMistypedServiceName(ClusterClient client)
            throws CommandException, ClusterException, InterruptedException {
        if (!BARE_NAME.matcher(source).matches()) {
            return;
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

    /**
     * Builds the request. It asks for digest resolution only if {@code newImage} is set, because a service's image is
     * already pinned to a digest.
     */
    private Requests.Service request(ServiceSpec spec, boolean newImage) throws CommandException, InterruptedException {
        var credentials = registryAuth
                ? RegistryCredentials.of(context, List.of(spec.container().image()))
                : new TreeMap<String, String>();
        return new Requests.Service(spec, newImage, false, credentials);
    }

    /**
     * Streams the task's output, and removes the one-off service (unless {@code --rm=false}) even if streaming fails.
     */
    private int followAndCleanUp(ClusterClient client, String id)
            throws CommandException, ClusterException, InterruptedException {
        try {
            return follow(client, id);
        } finally {
            removeIfRequested(client, id);
        }
    }

    private int follow(ClusterClient client, String id)
            throws CommandException, ClusterException, InterruptedException {
        var request = new Requests.Logs("", List.of(id), true, Optional.empty(), Optional.empty(), Optional.empty());
        try (var feed = client.logs(request, this::warn)) {
            var message = "";
            while (true) {
                var line = feed.next(Limits.TASK_POLL_INTERVAL);
                if (line.isPresent()) {
                    print(line.get());
                    continue;
                }
                var tasks = tasks(client, id);
                var task = OneOffTask.current(tasks.services().getFirst().tasks());
                if (task.filter(OneOffTask::isFinished).isPresent()) {
                    return reportOutcome(feed, task.get());
                }
                var problem =
                        task.flatMap(current -> problem(current, tasks.nodes())).orElse("");
                if (!problem.isEmpty() && !problem.equals(message)) {
                    message = problem;
                    warn(problem);
                }
            }
        }
    }

    private static Responses.Tasks tasks(ClusterClient client, String id)
            throws CommandException, ClusterException, InterruptedException {
        var tasks = client.tasks(Optional.empty(), List.of(id));
        if (tasks.services().isEmpty()) {
            throw CommandException.error("the task was removed before it finished, so its exit code is unknown");
        }
        return tasks;
    }

    private static Optional<String> problem(Task task, List<Node> nodes) {
        return nodes.stream()
                .filter(node -> task.node().equals(Optional.of(node.id())))
                .filter(node -> node.status().state() == Node.State.DOWN)
                .findFirst()
                .map(node -> "node " + node.description().hostname()
                        + " is not responding; the command may still be running there, and its result will be reported "
                        + "when the node returns")
                .or(() -> task.status().error())
                .or(task::volumeWait);
    }

    private int reportOutcome(LogFeed feed, Task task) throws ClusterException, InterruptedException {
        feed.finish();
        for (var line = feed.next(); line.isPresent(); line = feed.next()) {
            print(line.get());
        }
        var status = task.status();
        if (status.exitCode().isEmpty()) {
            warn(status.error()
                    .orElse(
                            task.phase() == Phase.ORPHANED
                                    ? "the task was lost, and the outcome of its command is unknown: "
                                            + status.message()
                                    : "the task ended before its command started"));
        } else if (task.phase() == Phase.SHUTDOWN) {
            warn("the command was stopped before it finished, for example because its node was drained");
        }
        return status.exitCode().orElse(ExitCode.ERROR.number());
    }

    private void print(LoggedLine line) {
        var stream =
                line.stderr() ? context.terminal().err() : context.terminal().out();
        byte[] text = line.text().toArray();
        stream.write(text, 0, text.length);
        stream.print('\n');
        stream.flush();
    }

    private void warn(String message) {
        context.terminal().err().println("warning: " + message);
    }

    /** Removes the service. Also called when the user interrupts the command. */
    private void removeIfRequested(ClusterClient client, String id) {
        if (!remove) {
            return;
        }
        try {
            client.removeServices(List.of(id));
        } catch (ClusterException failure) {
            warn("could not remove the one-off service (run stackctl service rm " + id + "): " + failure.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
