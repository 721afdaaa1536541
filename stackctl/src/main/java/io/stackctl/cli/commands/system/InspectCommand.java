package io.stackctl.cli.commands.system;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.InspectOptions;
import io.stackctl.cli.framework.NodeNames;
import io.stackctl.cli.listing.ContentDetails;
import io.stackctl.cli.listing.NetworkDetails;
import io.stackctl.cli.listing.NodeDetails;
import io.stackctl.cli.listing.ServiceDetails;
import io.stackctl.cli.listing.TaskDetails;
import io.stackctl.cli.output.Yaml;
import io.stackctl.template.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl inspect}: inspects any type of swarm object. It is the only command that inspects tasks. */
@Command(
        description = "Display detailed information on services, tasks, nodes, secrets, configs and networks",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl inspect web",
            "  stackctl inspect --format '{{.Status.ContainerStatus.ContainerID}}' $(stackctl service ps -q web)"
        })
public final class InspectCommand implements Callable<Integer> {
    /** The object types, in the order in which they are searched for a name. */
    public enum Type {
        SERVICE,
        TASK,
        NODE,
        SECRET,
        CONFIG,
        NETWORK
    }

    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "NAME|ID", description = "Object names or IDs (tasks by ID only)")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "Only inspect objects of this type: service, task, node, secret, config or network")
    private Optional<Type> type = Optional.empty();

    @Mixin
    private final InspectOptions options = new InspectOptions();

    public InspectCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        var found = new ArrayList<Value.Struct>();
        var missing = new ArrayList<String>();
        try (var client = context.connect()) {
            for (var name : names) {
                find(client, name).ifPresentOrElse(found::add, () -> missing.add("no such object: " + name));
            }
        }
        context.print(options.print(found, object -> object, Yaml::write));
        if (!missing.isEmpty()) {
            context.terminal().flush();
            throw CommandException.error(String.join("\n", missing)
                    + "\nuse docker inspect for containers, images and volumes, which belong to Docker Engine");
        }
        return ExitCode.SUCCESS.number();
    }

    private Optional<Value.Struct> find(ClusterClient client, String name)
            throws CommandException, ClusterException, InterruptedException {
        for (var candidateType : type.map(List::of).orElse(List.of(Type.values()))) {
            var found = switch (candidateType) {
                case SERVICE ->
                    client.services(Optional.empty(), List.of(name)).services().stream()
                            .findFirst()
                            .map(ServiceDetails::of);
                case TASK -> task(client, name);
                case NODE -> node(client, name);
                case SECRET -> secretOrConfig(client, ContentKind.SECRET, name);
                case CONFIG -> secretOrConfig(client, ContentKind.CONFIG, name);
                case NETWORK ->
                    client.networks().inspect(List.of(name)).networks().stream()
                            .findFirst()
                            .map(network -> NetworkDetails.of(network, false));
            };
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Optional<Value.Struct> node(ClusterClient client, String name)
            throws CommandException, ClusterException, InterruptedException {
        var nodes = client.nodes();
        var lookup = NodeNames.find(nodes, name);
        if (lookup.ambiguity().isPresent()) {
            throw CommandException.error(lookup.ambiguity().get());
        }
        return lookup.only().map(node -> NodeDetails.of(node, nodes));
    }

    private static Optional<Value.Struct> secretOrConfig(ClusterClient client, ContentKind kind, String name)
            throws ClusterException, InterruptedException {
        return client.contents(kind, List.of(name)).contents().stream()
                .findFirst()
                .map(secretOrConfig -> ContentDetails.of(kind, secretOrConfig));
    }

    /** Finds a task by its ID or a unique ID prefix. */
    private static Optional<Value.Struct> task(ClusterClient client, String id)
            throws CommandException, ClusterException, InterruptedException {
        var response = client.tasks(Optional.empty(), List.of());
        var found = new ArrayList<Value.Struct>();
        for (var service : response.services()) {
            for (var task : service.tasks()) {
                if (task.id().value().startsWith(id)) {
                    var spec = response.specs().getOrDefault(task.spec(), service.spec());
                    found.add(TaskDetails.of(
                            task,
                            spec,
                            task.addresses().isEmpty()
                                    ? List.of()
                                    : client.networks().list()));
                }
            }
        }
        if (found.size() > 1) {
            throw CommandException.error("task " + id + " is ambiguous (" + found.size() + " matches found)");
        }
        return found.stream().findFirst();
    }
}
