package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.FileSelection;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.compose.PreparedDeploy;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.RunTemplates;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Deploys a project's service without replicas, for {@code run} to derive a task from. A deploy is what builds its image and creates
 * its networks, secrets and files. Services that are already deployed stay as they are.
 */
final class RunTemplate {
    private final CommandContext context;
    private final FileSelection files;
    private final ClusterClient client;
    private final String stack;
    private final String shortName;
    private final Optional<List<ServiceState>> deployed;

    private RunTemplate(
            CommandContext context, FileSelection files, ClusterClient client, String stack, String shortName)
            throws ClusterException, InterruptedException {
        this.context = context;
        this.files = files;
        this.client = client;
        this.stack = stack;
        this.shortName = shortName;
        this.deployed = fetchServices();
    }

    /** Present if the project's files define the service, and the cluster has at most an earlier template of it. */
    static Optional<RunTemplate> find(
            CommandContext context, FileSelection files, ClusterClient client, String name, Optional<ServiceState> live)
            throws CommandException, ClusterException, InterruptedException {
        String shortName = name.replace('.', '-');
        if ((live.isPresent() && !RunTemplates.isTemplate(live.get().spec()))
                || !LocalProject.serviceNames(context, files).contains(shortName)) {
            return Optional.empty();
        }
        return Optional.of(new RunTemplate(
                context, files, client, LocalProject.stack(context, files).orElseThrow(), shortName));
    }

    private Optional<Stack> fetchStack() throws ClusterException, InterruptedException {
        return client.stacks().stream()
                .map(summary -> summary.stack())
                .filter(found -> found.name().equals(stack))
                .findFirst();
    }

    /** Empty if the stack does not exist. */
    private Optional<List<ServiceState>> fetchServices() throws ClusterException, InterruptedException {
        if (fetchStack().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(client.services(Optional.of(stack), List.of()).services());
    }

    /** A template lacks the service's ports, schedule and pre-deploy command, so it must not get tasks. */
    static void requireRealService(CommandContext context, ServiceState service) throws CommandException {
        if (RunTemplates.isTemplate(service.spec())) {
            throw CommandException.error(
                    "service " + service.name() + " is only prepared for one-off commands; start it with: "
                            + context.onSameCluster("stackctl deploy --project --service " + service.shortName()));
        }
    }

    String serviceName() {
        return stack + "_" + shortName;
    }

    /** Returns once the template is deployed and, if requested, its dependencies are repaired and up. */
    void deploy(boolean withDependencies, boolean repairs, boolean registryAuth) throws Exception {
        client.markStart(stack);
        if (withDependencies && repairs) {
            new RunRepairs(context, client, files, stack, registryAuth).deployFor(shortName);
        }
        requireDeployable(deployed.orElse(List.of()));
        PreparedDeploy prepared = prepare(List.of(shortName), withDependencies, registryAuth);
        List<ServiceSpec> selected = prepared.request().stack().services();
        List<ServiceSpec> missing = selected.stream()
                .filter(spec -> !isDeployed(spec.name(), deployed))
                .toList();
        List<String> names = missing.stream()
                .map(spec -> spec.name().substring(stack.length() + 1))
                .toList();
        if (!names.contains(shortName)) {
            throw deployedConcurrently();
        }
        if (missing.size() < selected.size()) {
            prepared = prepare(names, false, registryAuth);
        }
        warnOfStackWithSameServices();
        context.printNotice("Preparing " + String.join(", ", names) + " in stack " + stack);
        prepared = new RunDeploy(context, client, stack).build(prepared, _ -> true);
        if (withDependencies && deployed.isPresent()) {
            var dependencies = new RunDependencies(context, client, stack);
            for (ServiceSpec spec : missing) {
                dependencies.startFor(spec);
            }
        }
        apply(prepared);
    }

    /** The files may have been deployed under another name, and a migration in a new stack would miss that stack's data. */
    private void warnOfStackWithSameServices() throws ClusterException, InterruptedException {
        if (deployed.isPresent() || LocalProject.hasChosenName(context, files)) {
            return;
        }
        Set<String> inFiles = LocalProject.serviceNames(context, files);
        client.stacks().stream()
                .map(summary -> summary.stack())
                .filter(other -> other.current()
                        .map(revision -> revision.services().keySet())
                        .filter(services -> services.contains(shortName) && inFiles.containsAll(services))
                        .isPresent())
                .findFirst()
                .ifPresent(other -> context.printNotice("WARNING: this creates stack " + stack
                        + " with its own data, although stack " + other.name()
                        + " has the services of the compose file; to run the command there, specify " + other.name()
                        + "_" + shortName));
    }

    private void requireDeployable(List<ServiceState> services)
            throws CommandException, ClusterException, InterruptedException {
        if (!services.isEmpty()
                && services.stream().noneMatch(state -> state.spec().labels().containsKey(ProjectLifecycle.LABEL))) {
            throw notDeployed("stack " + stack + " was deployed without --project");
        }
        if (services.stream().anyMatch(state -> state.service().canary().isPresent())) {
            throw notDeployed("stack " + stack + " has an unfinished canary release");
        }
        requireNoStoppedRelease();
    }

    /** The template's revision would settle, which ends the release and makes its mixed state a rollback target. */
    private void requireNoStoppedRelease() throws CommandException, ClusterException, InterruptedException {
        StackRevision.Result result =
                fetchStack().flatMap(Stack::current).map(StackRevision::result).orElse(StackRevision.Result.SETTLED);
        if (result != StackRevision.Result.PAUSED && result != StackRevision.Result.FAILED) {
            return;
        }
        Optional<String> rollback = fetchStack()
                .flatMap(Stack::settledBefore)
                .map(_ -> context.onSameCluster("stackctl rollback " + stack));
        throw CommandException.error("run cannot add service " + shortName + " because the release of stack " + stack
                + " has failed or is paused; complete a deploy first"
                + rollback.map(", or roll back with: "::concat).orElse(""));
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
                .anyMatch(state -> state.name().equals(name) && !RunTemplates.isTemplate(state.spec()));
    }

    private PreparedDeploy prepare(List<String> names, boolean withDependencies, boolean registryAuth)
            throws CommandException, ClusterException, InterruptedException {
        StackInput input = StackInput.ofProjectServices(files, names, withDependencies);
        if (registryAuth) {
            input.enableRegistryAuth();
        }
        var settings =
                new Requests.DeploySettings("", Optional.empty(), 0).withTimeout(Optional.of(Limits.WAIT_TIMEOUT));
        PreparedDeploy prepared = input.prepare(context, stack, false, "run " + shortName, settings);
        Requests.Deploy request = prepared.request();
        var services = new ArrayList<ServiceSpec>();
        for (ServiceSpec spec : request.stack().services()) {
            services.add(spec.name().equals(serviceName()) ? template(spec) : spec);
        }
        return prepared.withRequest(request.withStack(request.stack().withServices(services)));
    }

    /** Leaves out the ports, the schedule and the pre-deploy command. The kind of mode stays, because no deploy can change it. */
    private ServiceSpec template(ServiceSpec spec) throws CommandException {
        if (spec.mode().onEachNode()) {
            throw notDeployed("it is a global service");
        }
        var labels = new TreeMap<>(spec.container().labels());
        labels.put(RunTemplates.LABEL, "true");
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
                spec.timings(),
                spec.dependencies(),
                spec.forceUpdate());
    }

    /** Keeps the whole history, and the failure action of an unfinished release, which the new revision takes over. */
    private Requests.Deploy inheritSettings(Requests.Deploy request) throws ClusterException, InterruptedException {
        List<StackRevision> history = fetchStack().map(Stack::revisions).orElse(List.of());
        if (history.isEmpty()) {
            return request;
        }
        StackRevision last = history.getLast();
        Optional<StackRevision.OnFailure> onFailure =
                last.result() == StackRevision.Result.ROLLING ? last.onFailure() : Optional.empty();
        return request.withSettings(new Requests.DeploySettings("", onFailure, history.size() + 1)
                .withTimeout(request.settings().timeout())
                .accepting(request.settings().accepted())
                .skipping(request.settings().skippedServices()));
    }

    private void apply(PreparedDeploy prepared) throws Exception {
        Requests.Deploy request = prepared.request();
        var deploy = new RunDeploy(context, client, stack);
        try (var lock = deploy.lock()) {
            // Another deploy may have held the lock. Its services and its canary must stay as they are.
            Optional<List<ServiceState>> current = fetchServices();
            requireDeployable(current.orElse(List.of()));
            if (request.stack().services().stream().anyMatch(spec -> isDeployed(spec.name(), current))) {
                throw deployedConcurrently();
            }
            prepared.checkSkippedServices(client);
            deploy.apply(prepared.withRequest(inheritSettings(request)), lock, shortName);
        }
    }
}
