package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.plan.Consent;
import io.stackctl.report.ServiceState;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl restart}: a forced update, so that an interrupted command leaves no service stopped. */
@Command(
        description = "Replace the tasks of stacks or services, in dependency order",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl restart demo",
            "  stackctl restart demo_worker demo_mail",
            "",
            "Tasks are replaced as in a rolling update, and stopped services are started. A project's replica stops, and then starts its container again; for new containers, run up with --force-recreate. Changes to the compose files and to a project's bound files need a deploy; a warning names the bound files that differ.",
            "Jobs and the services of the project's inactive profiles restart only if you name them. With --detach, all services restart at once."
        })
public final class RestartCommand implements Callable<Integer>, ProjectCommand {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "STACK|SERVICE", description = "Stack names, or service names or IDs")
    private List<String> names = new ArrayList<>();

    @Option(names = "--no-deps", description = "Do not restart the services that depend on these with restart: true")
    private boolean noDependents;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final AcceptOption accept = new AcceptOption();

    private boolean fromProject;

    public RestartCommand(CommandContext context) {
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
            var plan = new RestartPlan(context, client);
            if (fromProject) {
                LocalProject.requireDeployed(client, names.getFirst());
                plan.addStack(names.getFirst());
            } else {
                for (String name : LocalProject.stacksOrServices(context, client, names)) {
                    plan.add(name);
                }
            }
            if (!noDependents) {
                plan.addDependents();
            }
            List<ServiceState> restarted = plan.remainingServices();
            while (!plan.remaining().isEmpty()) {
                ExitCode code = restart(client, plan.takeNext());
                if (code != ExitCode.SUCCESS) {
                    plan.remaining().forEach(name -> context.printNotice("service " + name + " was not restarted"));
                    return code.number();
                }
            }
            EditedFiles.notices(context, client, restarted).forEach(context::printNotice);
        }
        return ExitCode.SUCCESS.number();
    }

    private ExitCode restart(ClusterClient client, List<String> services) throws Exception {
        var results = new ArrayList<Responses.ServiceChangeResult>();
        for (String name : services) {
            // The service may have changed while its dependencies restarted.
            ServiceState live = ServiceNames.find(client, name);
            RestartPlan.requireRestartable(context, live);
            var spec = live.spec().withForceUpdate(live.spec().forceUpdate() + 1);
            var request = new Requests.Service(
                    spec, false, false, new TreeMap<>(), live.service().stopped());
            results.add(accept.submit(
                    context,
                    "service " + name + " was not restarted",
                    tokens -> client.updateService(
                            live.service(), request.withConsent(new Consent(tokens, StackInput.author(context))))));
            context.printLine("Restarting service " + name);
        }
        return new ServiceWait(context, client, wait).runAll("restart", results);
    }
}
