package io.stackctl.cli.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ClusterException;
import io.stackctl.cli.client.LogFeed;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.Responses.LoggedLine;
import io.stackctl.cli.client.ServiceState;
import io.stackctl.cli.command.CommandContext;
import io.stackctl.cli.command.CommandException;
import io.stackctl.cli.command.Completed;
import io.stackctl.cli.command.ExitCode;
import io.stackctl.cli.command.Interruption;
import io.stackctl.cli.command.Limits;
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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl run}: one task, once, such as a migration. */
@Command(
        description = "Run a command once in a container of its own, like those of a service or of an image",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl run demo_web ./migrate --to latest",
            "  stackctl run -e LEVEL=debug demo_web",
            "  stackctl run alpine:3 date",
            "",
            "The container has the service's image, networks, secrets, configs, volumes and limits, and runs on a node that fits.",
            "Its output is shown as it comes, and its exit code returned.",
            "It runs once: it is not started again when it fails, nor when its node is lost or drained."
        })
public final class RunCommand implements Callable<Integer>, Completed {
    /** Neither a registry, nor a tag or digest. */
    private static final Pattern BARE_NAME = Pattern.compile("[^/:@]+");

    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "SERVICE|IMAGE", description = "What the container is made of")
    private String model = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "What to run, with its arguments, instead of the usual command")
    private List<String> command = List.of();

    @Option(
            names = {"-d", "--detach"},
            description = "Print its name and do not wait; stackctl service rm removes it")
    private boolean detach;

    @Option(names = "--rm", description = "Remove it when it has ended; the default, --rm=false keeps it")
    private boolean remove = true;

    @Option(names = "--name", paramLabel = "NAME", description = "Name of it (default: an invented one)")
    private String name = "";

    @Option(
            names = {"-e", "--env"},
            paramLabel = "NAME=VALUE",
            description = "Set an environment variable; without a value, that of stackctl's own")
    private List<String> environment = List.of();

    @Option(
            names = {"-u", "--user"},
            paramLabel = "USER",
            description = "Run as this user, or user:group")
    private String user = "";

    @Option(
            names = {"-w", "--workdir"},
            paramLabel = "DIRECTORY",
            description = "Run in this directory of the container")
    private String directory = "";

    @Option(names = "--with-registry-auth", description = "Send registry authentication details to swarm agents")
    private boolean registryAuth;

    public RunCommand(CommandContext context) {
        this.context = context;
    }

    /** What follows the service is the command's own, options too. */
    @Override
    public void complete(CommandSpec spec) {
        spec.parser().stopAtPositional(true);
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            var service = client.services(Optional.empty(), List.of(model)).services().stream()
                    .filter(found -> found.name().equals(model)
                            || found.service().id().value().equals(model))
                    .findFirst();
            var changes = new OneTask.Changes(
                    ContainerArguments.withoutSeparator(command),
                    LocalVariables.of(environment, context.environment()),
                    user,
                    directory);
            if (service.isEmpty()) {
                checkImage(client);
            }
            var spec = service.isPresent()
                    ? OneTask.like(service.get().spec(), name(service.get().name()), changes)
                    : OneTask.of(image(), name("run"), changes);
            var made = client.createService(question(spec, service.isEmpty()));
            if (detach) {
                context.printLine(made.name());
                return ExitCode.SUCCESS.number();
            }
            try (var _ = new Interruption(() -> end(client, made.id()))) {
                return followToEnd(client, made.id());
            }
        }
    }

    /** A bare name that is nearly a service's is a mistake, and no image of somebody else to run instead. */
    private void checkImage(ClusterClient client) throws CommandException, ClusterException, InterruptedException {
        if (!BARE_NAME.matcher(model).matches()) {
            return;
        }
        var known = client.services(Optional.empty(), List.of()).services().stream()
                .map(ServiceState::name)
                .toList();
        var meant = Suggestion.nearest(model, known);
        if (meant.isPresent()) {
            throw CommandException.error("no such service: " + model + " (did you mean " + meant.get()
                    + "?); an image of that name is " + model + ":latest");
        }
    }

    private String name(String start) {
        if (!name.isEmpty()) {
            return name;
        }
        var end = "-run-%06x".formatted(ThreadLocalRandom.current().nextInt(1 << 24));
        return start.substring(0, Math.min(start.length(), DnsName.LONGEST - end.length())) + end;
    }

    private String image() throws CommandException {
        return ImageReference.parse(model)
                .orElseThrow(() ->
                        CommandException.error("no such service, and no valid reference of an image either: " + model))
                .withTag();
    }

    /** The service's image has its digest already. */
    private Requests.Service question(ServiceSpec spec, boolean newImage)
            throws CommandException, InterruptedException {
        var credentials = registryAuth
                ? RegistryCredentials.of(context, List.of(spec.container().image()))
                : new TreeMap<String, String>();
        return new Requests.Service(spec, newImage, false, credentials);
    }

    /** Nothing is left behind, whatever comes between. */
    private int followToEnd(ClusterClient client, String id)
            throws CommandException, ClusterException, InterruptedException {
        try {
            return follow(client, id);
        } finally {
            end(client, id);
        }
    }

    private int follow(ClusterClient client, String id)
            throws CommandException, ClusterException, InterruptedException {
        var question = new Requests.Logs("", List.of(id), true, Optional.empty(), Optional.empty(), Optional.empty());
        try (var feed = client.logs(question, this::warn)) {
            var told = "";
            while (true) {
                var line = feed.next(Limits.TASK_LOOK);
                if (line.isPresent()) {
                    print(line.get());
                    continue;
                }
                var tasks = tasks(client, id);
                var task = OneTask.current(tasks.services().getFirst().tasks());
                if (task.filter(OneTask::isOver).isPresent()) {
                    return end(feed, task.get());
                }
                var trouble = task.flatMap(it -> trouble(it, tasks.nodes())).orElse("");
                if (!trouble.isEmpty() && !trouble.equals(told)) {
                    told = trouble;
                    warn(trouble);
                }
            }
        }
    }

    private static Responses.Tasks tasks(ClusterClient client, String id)
            throws CommandException, ClusterException, InterruptedException {
        var tasks = client.tasks(Optional.empty(), List.of(id));
        if (tasks.services().isEmpty()) {
            throw CommandException.error("the task was removed before it ended, so its exit code is not known");
        }
        return tasks;
    }

    private static Optional<String> trouble(Task task, List<Node> nodes) {
        return nodes.stream()
                .filter(node -> task.node().equals(Optional.of(node.id())))
                .filter(node -> node.status().state() == Node.State.DOWN)
                .findFirst()
                .map(node -> "node " + node.description().hostname()
                        + " does not answer; the command may go on there, and tells how it ended when the node is back")
                .or(() -> task.status().error());
    }

    private int end(LogFeed feed, Task task) throws ClusterException, InterruptedException {
        feed.finish();
        for (var line = feed.next(); line.isPresent(); line = feed.next()) {
            print(line.get());
        }
        var status = task.status();
        if (status.exitCode().isEmpty()) {
            warn(status.error()
                    .orElse(
                            task.phase() == Phase.ORPHANED
                                    ? "the task was lost, and how far its command came is not known: "
                                            + status.message()
                                    : "the task ended before its command began"));
        } else if (task.phase() == Phase.SHUTDOWN) {
            warn("the command was stopped before its end, as when its node is drained");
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

    private void warn(String why) {
        context.terminal().err().println("warning: " + why);
    }

    /** Also when the user wants no more of it. */
    private void end(ClusterClient client, String id) {
        if (!remove) {
            return;
        }
        try {
            client.removeServices(List.of(id));
        } catch (ClusterException left) {
            warn("it is still there, stackctl service rm " + id + " removes it: " + left.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
