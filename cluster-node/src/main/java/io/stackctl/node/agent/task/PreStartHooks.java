package io.stackctl.node.agent.task;

import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerRuntime.LogQuery;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.docker.image.Images;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.spec.Command;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Hooks;
import io.stackctl.spec.Hooks.Hook;
import io.stackctl.spec.NewService;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.TaskAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a task's {@code pre_start} hooks, each in a container of its own. The exited containers record the progress, so
 * a daemon restart repeats no hook. Used by one runner thread.
 */
final class PreStartHooks {
    private final TaskRunnerContext context;
    private final Runnable signal;
    private Optional<Images.Pull> pull = Optional.empty();
    private int imagesPulled;

    /** {@code signal} is called when the status of a pull changes. */
    PreStartHooks(TaskRunnerContext context, Runnable signal) {
        this.context = context;
        this.signal = signal;
    }

    /**
     * Starts the next hook if none is running.
     *
     * @param main the task's container, which has not started, so that its addresses are free
     * @return what the task waits for; empty once all hooks have succeeded
     * @throws RuntimeFailure also if a hook failed
     */
    Optional<String> step(TaskAssignment task, ContainerState main) throws RuntimeFailure, InterruptedException {
        var hooks = hooks(task);
        for (int index = 0; index < hooks.size(); index++) {
            var title = "pre_start hook " + (index + 1);
            var found = context.runtime().inspect(name(task, index));
            if (found.isEmpty() || found.get().condition() == ContainerState.Condition.CREATED) {
                return Optional.of(start(task, main, index).orElse("running " + title));
            }
            if (found.get().condition() == ContainerState.Condition.RUNNING) {
                return Optional.of("running " + title);
            }
            if (found.get().exitCode() != 0) {
                throw new RuntimeFailure(
                        Kind.REFUSED,
                        output(found.get()).failure(title, found.get().exitCode()));
            }
        }
        return Optional.empty();
    }

    /** Pulls the hooks' images in turn. Returns what the task waits for; empty once the node has them all. */
    Optional<String> pullImages(TaskAssignment task) throws RuntimeFailure {
        List<String> images = images(task.spec());
        for (; imagesPulled < images.size(); imagesPulled++) {
            if (!hasImage(task, images.get(imagesPulled))) {
                return pull.map(Images.Pull::message);
            }
        }
        return Optional.empty();
    }

    static List<String> images(ServiceSpec spec) {
        return spec.container().command().hooks().preStart().stream()
                .flatMap(hook -> hook.image().stream())
                .toList();
    }

    /** Removes the hooks' containers, and kills a hook that is still running. */
    void remove(TaskAssignment task) throws RuntimeFailure {
        for (int index = 0; index < hooks(task).size(); index++) {
            var found = context.runtime().inspect(name(task, index));
            if (found.isPresent()) {
                context.runtime().remove(found.get().container());
            }
        }
    }

    /** Starts the hook, or returns what it is waiting for. */
    private Optional<String> start(TaskAssignment task, ContainerState main, int index)
            throws RuntimeFailure, InterruptedException {
        var hook = hooks(task).get(index);
        if (hook.image().isPresent() && !hasImage(task, hook.image().get())) {
            return pull.map(Images.Pull::message);
        }
        var networks = new ArrayList<NetworkAssignment>();
        for (var address : task.addresses()) {
            var network = context.networks().find(address.network());
            if (network.isEmpty()) {
                return Optional.of("waiting for network " + address.network().value());
            }
            networks.add(network.get());
        }
        var modes = context.namespaces().modes(context.runtime(), task);
        if (modes.isEmpty()) {
            return Optional.of(NamespaceOwners.WAIT_MESSAGE);
        }
        var definition = definition(task, main, index, networks).withSharedNamespaces(modes.get());
        try (var _ = context.startLimit().acquire(FairLimit.stackOf(task.spec()))) {
            context.runtime().start(context.runtime().create(definition).container());
        } catch (RuntimeFailure failure) {
            throw failure.unreachable()
                    ? failure
                    : new RuntimeFailure(
                            Kind.REFUSED, "cannot start pre_start hook " + (index + 1) + ": " + failure.text());
        }
        return Optional.empty();
    }

    private boolean hasImage(TaskAssignment task, String image) throws RuntimeFailure {
        if (pull.isPresent()) {
            var started = pull.get();
            pull = Optional.empty();
            if (!started.done()) {
                pull = Optional.of(started);
                return false;
            }
            ImageAccess.of(context, task).recordAccess(image);
        }
        if (context.images().isPresent(image)) {
            ImageAccess.of(context, task).checkImage(image);
            return true;
        }
        pull = Optional.of(context.images()
                .pull(task, image, context.credentials().find(task.key().service(), image), signal));
        return false;
    }

    /** As in Compose, a hook gets the task's variables, mounts and networks, but not its user or its restrictions. */
    private ContainerDefinition definition(
            TaskAssignment task, ContainerState main, int index, List<NetworkAssignment> networks)
            throws RuntimeFailure {
        var hook = hooks(task).get(index);
        var template = new TaskTemplate(task, context.owner().node(), context.runtime()::describe);
        var taskDefinition = ContainerDefinitions.of(task, context.owner(), networks, List.of(), template);
        var environment = new ArrayList<>(taskDefinition.environment());
        var overridden =
                hook.environment().stream().map(PreStartHooks::variableName).toList();
        environment.removeIf(variable -> overridden.contains(variableName(variable)));
        environment.addAll(hook.environment());
        var command = new Command(
                List.of(),
                hook.command(),
                environment,
                hook.workingDirectory(),
                hook.user(),
                List.of(),
                false,
                false,
                Optional.empty(),
                Hooks.NONE);
        var spec = NewService.of(task.spec().name(), hook.image().orElse(main.image()));
        var container = spec.container().withCommand(command).withHealthcheck(Healthcheck.OFF);
        return new ContainerDefinition(
                name(task, index),
                taskDefinition.task(),
                spec.withContainer(
                        container.withPrivileges(container.privileges().withPrivileged(hook.privileged()))),
                Labels.ofHook(task, context.owner()),
                environment,
                Optional.empty(),
                List.of(),
                List.of(),
                taskDefinition.networking(),
                Optional.of(main.container()));
    }

    private HookOutput output(ContainerState container) throws RuntimeFailure {
        var output = new HookOutput();
        var query = new LogQuery(false, 0, 0, AgentLimits.HOOK_OUTPUT_LINES, true, true);
        try (var logs = context.runtime().logs(container.container(), query)) {
            for (var line = logs.next(); line.isPresent(); line = logs.next()) {
                output.addLine(line.get().text());
            }
        } catch (RuntimeFailure failure) {
            // Some log drivers cannot be read. The exit code is reported without the output.
            if (failure.unreachable()) {
                throw failure;
            }
        }
        return output;
    }

    private static String variableName(String variable) {
        return variable.split("=", 2)[0];
    }

    private static List<Hook> hooks(TaskAssignment task) {
        return task.spec().container().command().hooks().preStart();
    }

    private static String name(TaskAssignment task, int index) {
        return Labels.containerName(task) + ".pre-start-" + (index + 1);
    }
}
