package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.OperationClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl start} and {@code stackctl service start}. */
@Command(
        description = "Start stopped stacks or services and wait until their tasks are serving",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl start demo",
            "  stackctl start demo_worker demo_mail",
            "",
            "Each service returns to its previous replica count, unless it was scaled while stopped."
        })
public final class StartCommand implements Callable<Integer>, ProjectCommand {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "STACK|SERVICE", description = "Stack names, or service names or IDs")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    private boolean fromProject;

    public StartCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public boolean defaultToProjectStack() throws CommandException {
        var project = LocalProject.stack(context);
        project.ifPresent(name -> names = List.of(name));
        fromProject = true;
        return project.isPresent();
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            if (fromProject) {
                LocalProject.requireDeployed(client, names.getFirst());
            }
            var started = client.operations()
                    .operate(
                            Operation.START,
                            fromProject ? names : LocalProject.stacksOrServices(context, client, names));
            OperationProgress.printResult(context, started, "Starting", "is already started");
            warnOfStoppedDependencies(client, started);
            if (wait.detach) {
                return ExitCode.SUCCESS.number();
            }
            return OperationProgress.await(context, client, wait, OperationProgress.targets(started, "start"));
        }
    }

    /** Compose would start them too. Here that could run a migration again, so the user decides. */
    private void warnOfStoppedDependencies(ClusterClient client, OperationClient.OperationResult started)
            throws ClusterException, InterruptedException {
        var named = started.services().stream()
                .filter(service -> service.stack().isEmpty())
                .map(OperationClient.ServiceResult::name)
                .toList();
        if (named.isEmpty()) {
            return;
        }
        var services = client.services(Optional.empty(), List.of()).services();
        var needed = new HashSet<String>();
        for (var service : services) {
            if (named.contains(service.name()) && ProjectLifecycle.applies(service.spec())) {
                needed.addAll(service.dependencyNames());
            }
        }
        for (var service : services) {
            if (needed.contains(service.name()) && service.service().stopped()) {
                context.printNotice("WARNING: a dependency is stopped; start it with: "
                        + context.onSameCluster("stackctl start " + service.name()));
            }
        }
    }
}
