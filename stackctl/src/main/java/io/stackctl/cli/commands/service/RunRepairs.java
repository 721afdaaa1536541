package io.stackctl.cli.commands.service;

import io.stackctl.cli.build.ProjectImages;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.FileSelection;
import io.stackctl.cli.compose.PreparedDeploy;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.plan.Effect;
import io.stackctl.plan.FailingTasks;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Deploys the failing dependencies that the compose file changes before {@code run --build}, as a release does before its
 * pre-deploy commands. Otherwise a script that migrates first could never deploy the commit that repairs its database.
 */
record RunRepairs(
        CommandContext context, ClusterClient client, FileSelection files, String stack, boolean registryAuth) {
    /** Returns once the repairs of the service's direct and indirect dependencies have rolled out. */
    void deployFor(String service) throws Exception {
        Set<String> failing = failingServices();
        if (failing.stream().allMatch(service::equals)) {
            return;
        }
        List<ServiceSpec> specs = prepare(service, true).request().stack().services();
        var ordered = new ArrayList<String>();
        addDependencies(service, specs, new HashSet<>(Set.of(service)), ordered);
        for (String name : ordered) {
            if (failing.contains(name) && !isAwaitedToComplete(name, specs)) {
                repair(name, service);
            }
        }
    }

    /** The short names of the project's services of which no task works. */
    private Set<String> failingServices() throws ClusterException, InterruptedException {
        if (client.stack(stack).isEmpty()) {
            return Set.of();
        }
        Responses.Tasks live = client.tasks(Optional.of(stack), List.of());
        return live.services().stream()
                .filter(state -> ProjectLifecycle.applies(state.spec())
                        && !state.service().removing())
                .filter(state -> !FailingTasks.ifNoneWorks(
                                state.service(),
                                state.spec(),
                                state.tasks(),
                                live.nodes(),
                                context.clock().instant())
                        .isEmpty())
                .map(ServiceState::shortName)
                .collect(Collectors.toSet());
    }

    /** Adds each dependency after its own dependencies. */
    private void addDependencies(String service, List<ServiceSpec> specs, Set<String> visited, List<String> ordered) {
        List<String> direct = specs.stream()
                .filter(spec -> spec.name().equals(stack + "_" + service))
                .flatMap(spec -> spec.dependencies().stream())
                .flatMap(dependencies -> dependencies.on().keySet().stream())
                .toList();
        for (String name : direct) {
            if (visited.add(name) && specs.stream().anyMatch(spec -> spec.name().equals(stack + "_" + name))) {
                addDependencies(name, specs, visited, ordered);
                ordered.add(name);
            }
        }
    }

    /** A migration service is not repaired, because its new version would run before its turn. */
    private static boolean isAwaitedToComplete(String name, List<ServiceSpec> specs) {
        return specs.stream()
                .flatMap(spec -> spec.dependencies().stream())
                .anyMatch(dependencies -> dependencies.on().get(name) == Condition.COMPLETED);
    }

    /** A repair that fails is kept, because a rollback would change other services too. */
    private PreparedDeploy prepare(String service, boolean withDependencies)
            throws CommandException, ClusterException, InterruptedException {
        StackInput input = StackInput.ofProjectServices(files, List.of(service), withDependencies);
        if (registryAuth) {
            input.enableRegistryAuth();
        }
        var settings = new Requests.DeploySettings("", Optional.of(StackRevision.OnFailure.PAUSE), 0)
                .withTimeout(Optional.of(Limits.WAIT_TIMEOUT));
        return input.prepare(context, stack, false, "repair before run --build", settings);
    }

    private void repair(String name, String dependent) throws Exception {
        var deploy = new RunDeploy(context, client, stack);
        String service = stack + "_" + name;
        PreparedDeploy unbuilt = prepare(name, false);
        // An obstacle causes only a warning, and may be gone once the lock is free.
        PreparedDeploy prepared = obstacle(unbuilt).isPresent()
                ? unbuilt.buildAndUpload(context, client, ProjectImages.Delivery.CLUSTER, false)
                : deploy.build(unbuilt, plan -> replacesTasks(plan, service));
        try (var lock = deploy.lock()) {
            // The service may have recovered during the build, or been repaired by the deploy that held the lock.
            if (!failingServices().contains(name)) {
                return;
            }
            Optional<String> obstacle = obstacle(prepared);
            if (obstacle.isPresent()) {
                context.printNotice(
                        "WARNING: dependency " + name + " is failing, and run cannot deploy it: " + obstacle.get());
            } else if (replacesTasks(client.plan(prepared.request()).plan(), service)) {
                context.printNotice(
                        "Deploying " + name + " first, because it is failing, the compose file changes it, and "
                                + dependent + " depends on it");
                deploy.apply(prepared, lock, name);
            }
        }
    }

    /** A deploy would end a canary, or take the place of a release that still waits for its commands. */
    private Optional<String> obstacle(PreparedDeploy prepared) throws ClusterException, InterruptedException {
        for (ServiceState state : client.tasks(Optional.of(stack), List.of()).services()) {
            if (state.service().canary().isPresent()) {
                return Optional.of("stack " + stack + " has an unfinished canary release");
            }
            if (state.service().preDeploy() && state.tasks().stream().anyMatch(Task::alive)) {
                return Optional.of("a pre-deploy command of stack " + stack + " has not finished");
            }
        }
        try {
            prepared.checkSkippedServices(client);
            return Optional.empty();
        } catch (CommandException conflict) {
            return Optional.of(String.valueOf(conflict.getMessage()));
        }
    }

    private static boolean replacesTasks(StackPlan plan, String service) {
        return plan.steps().stream()
                .anyMatch(step -> step instanceof PlanStep.Change change
                        && change.subject().name().equals(service)
                        && change.effect() instanceof Effect.TasksReplaced
                        && !change.onlyRestarts());
    }
}
