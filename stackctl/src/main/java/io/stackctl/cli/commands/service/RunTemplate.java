package io.stackctl.cli.commands.service;

import io.stackctl.cli.build.ProjectImages;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cli.progress.Expectation;
import io.stackctl.cli.progress.ProgressPrinters;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cli.wait.DeployWait;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Deploys a project's service without replicas, for {@code run} to derive a task from. A deploy is what builds its image and creates
 * its networks, secrets and files. Services that are already deployed stay as they are.
 */
final class RunTemplate {
    /** A container label, so that the service's first real deploy changes the container and runs its pre-deploy command. */
    private static final String LABEL = "io.stackctl.run-template";

    private final CommandContext context;
    private final ClusterClient client;
    private final String stack;
    private final String shortName;
    private final Optional<List<ServiceState>> deployed;

    private RunTemplate(CommandContext context, ClusterClient client, String stack, String shortName)
            throws ClusterException, InterruptedException {
        this.context = context;
        this.client = client;
        this.stack = stack;
        this.shortName = shortName;
        this.deployed = fetchServices();
    }

    /** Present if the project's files define the service, and the cluster has at most an earlier template of it. */
    static Optional<RunTemplate> find(
            CommandContext context, ClusterClient client, String name, Optional<ServiceState> live)
            throws CommandException, ClusterException, InterruptedException {
        String shortName = name.replace('.', '-');
        if ((live.isPresent() && !isTemplate(live.get().spec()))
                || !LocalProject.serviceNames(context).contains(shortName)) {
            return Optional.empty();
        }
        return Optional.of(
                new RunTemplate(context, client, LocalProject.stack(context).orElseThrow(), shortName));
    }

    /** Empty if the stack does not exist. */
    private Optional<List<ServiceState>> fetchServices() throws ClusterException, InterruptedException {
        if (client.stacks().stream().noneMatch(summary -> summary.stack().name().equals(stack))) {
            return Optional.empty();
        }
        return Optional.of(client.services(Optional.of(stack), List.of()).services());
    }

    private static boolean isTemplate(ServiceSpec spec) {
        return spec.container().labels().containsKey(LABEL) && hasNoReplicas(spec);
    }

    static boolean hasNoReplicas(ServiceSpec spec) {
        return spec.mode().equals(new Mode.Replicated(0))
                || (spec.mode() instanceof Mode.ReplicatedJob job && job.completions() == 0);
    }

    String serviceName() {
        return stack + "_" + shortName;
    }

    /** Returns once the template is deployed and, if requested, its dependencies are up. */
    void deploy(boolean withDependencies, boolean registryAuth)
            throws CommandException, ClusterException, InterruptedException {
        requireDeployable();
        StackInput input = StackInput.ofProjectServices(List.of(shortName), withDependencies);
        Requests.Deploy request = request(input, registryAuth);
        List<ServiceSpec> missing = request.stack().services().stream()
                .filter(spec -> !isDeployed(spec.name(), deployed))
                .toList();
        List<String> names = missing.stream()
                .map(spec -> spec.name().substring(stack.length() + 1))
                .toList();
        if (!names.contains(shortName)) {
            throw deployedConcurrently();
        }
        if (missing.size() < request.stack().services().size()) {
            input = StackInput.ofProjectServices(names, false);
            request = request(input, registryAuth);
        }
        context.printNotice("Preparing " + String.join(", ", names) + " in stack " + stack);
        request = input.buildAndUpload(context, client, request, ProjectImages.Delivery.CLUSTER, false);
        if (withDependencies && deployed.isPresent()) {
            var dependencies = new RunDependencies(context, client, stack);
            for (ServiceSpec spec : missing) {
                dependencies.startFor(spec);
            }
        }
        apply(input, request);
    }

    private void requireDeployable() throws CommandException {
        List<ServiceState> services = deployed.orElse(List.of());
        if (!services.isEmpty()
                && services.stream().noneMatch(state -> state.spec().labels().containsKey(ProjectLifecycle.LABEL))) {
            throw notDeployed("stack " + stack + " was deployed without --project");
        }
        if (services.stream().anyMatch(state -> state.service().canary().isPresent())) {
            throw notDeployed("stack " + stack + " has an unfinished canary release");
        }
    }

    private CommandException notDeployed(String obstacle) {
        return CommandException.error("service " + shortName
                + " of the compose file is not deployed, and run cannot add it because " + obstacle
                + "; deploy the service first, or specify " + shortName + ":latest to run the image of that name");
    }

    private CommandException deployedConcurrently() {
        return CommandException.error("stack " + stack + " was deployed in the meantime; repeat the command");
    }

    private static boolean isDeployed(String name, Optional<List<ServiceState>> services) {
        return services.orElse(List.of()).stream()
                .anyMatch(state -> state.name().equals(name) && !isTemplate(state.spec()));
    }

    private Requests.Deploy request(StackInput input, boolean registryAuth)
            throws CommandException, ClusterException, InterruptedException {
        if (registryAuth) {
            input.enableRegistryAuth();
        }
        var settings =
                new Requests.DeploySettings("", Optional.empty(), 0).withTimeout(Optional.of(Limits.WAIT_TIMEOUT));
        Requests.Deploy request = input.request(context, stack, false, "run " + shortName, settings);
        var services = new ArrayList<ServiceSpec>();
        for (ServiceSpec spec : request.stack().services()) {
            services.add(spec.name().equals(serviceName()) ? template(spec) : spec);
        }
        return request.withStack(request.stack().withServices(services));
    }

    /** Leaves out the ports, the schedule and the pre-deploy command. The kind of mode stays, because no deploy can change it. */
    private ServiceSpec template(ServiceSpec spec) throws CommandException {
        if (spec.mode().onEachNode()) {
            throw notDeployed("it is a global service");
        }
        var labels = new TreeMap<>(spec.container().labels());
        labels.put(LABEL, "true");
        return new ServiceSpec(
                spec.name(),
                spec.labels(),
                spec.container().withLabels(labels),
                spec.mode().job() ? new Mode.ReplicatedJob(1, 0) : new Mode.Replicated(0),
                spec.resources(),
                spec.restart(),
                spec.update(),
                spec.rollback(),
                spec.placement(),
                spec.networks(),
                List.of(),
                spec.endpointMode(),
                spec.pace(),
                spec.dependencies(),
                spec.forceUpdate());
    }

    private void apply(StackInput input, Requests.Deploy request)
            throws CommandException, ClusterException, InterruptedException {
        try (var lock = client.lock(
                List.of(stack),
                StackInput.author(context),
                "deploy",
                Limits.LOCK_TIMEOUT,
                holder -> context.printNotice("waiting: " + holder))) {
            // The template must never replace a real service.
            if (isDeployed(serviceName(), fetchServices())) {
                throw deployedConcurrently();
            }
            input.checkSkippedServices(client, request);
            var result = client.deploy(request, lock);
            result.warnings().forEach(warning -> context.printNotice("WARNING: " + warning));
            var printer = ProgressPrinters.quiet(context.terminal().err(), stack);
            ExitCode code = new DeployWait(
                            context,
                            client,
                            new AwaitedStack(stack),
                            Expectation.of(result),
                            printer,
                            Optional.of(Limits.WAIT_TIMEOUT))
                    .ignoring(request.settings().skippedServices())
                    .run();
            if (code != ExitCode.SUCCESS) {
                throw CommandException.error(
                        "the command was not started, because the deploy for " + shortName + " failed");
            }
        }
    }
}
