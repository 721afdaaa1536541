package io.stackctl.cli.commands.service;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.convert.NewService;
import io.stackctl.spec.Command;
import io.stackctl.spec.Hooks;
import io.stackctl.spec.Mode;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Builds the spec of a service that runs a single task once. */
final class OneOffTask {
    private OneOffTask() {}

    /** Overrides for the source service or image; an empty value overrides nothing. */
    record Overrides(
            List<String> command,
            List<String> environment,
            String user,
            String directory,
            boolean tty,
            boolean openStdin) {}

    static ServiceSpec fromService(ServiceSpec service, String name, Overrides overrides) {
        return RunOnce.like(
                service, name, applyOverrides(service.container().command(), overrides), new Mode.Replicated(1));
    }

    static ServiceSpec fromImage(String image, String name, Overrides overrides) {
        return fromService(NewService.of(name, image), name, overrides);
    }

    /**
     * Returns the newest task. There can be several, because a task that is lost before it is allowed to start gets
     * replaced.
     */
    static Optional<Task> current(List<Task> tasks) {
        return tasks.stream().max(Comparator.comparing(Task::creationOrder));
    }

    /** Whether the task has ended and will not be replaced. */
    static boolean isFinished(Task task) {
        return !task.alive() && !(task.phase() == Phase.ORPHANED && task.shouldRun());
    }

    private static Command applyOverrides(Command command, Overrides overrides) {
        var environment = new ArrayList<>(command.environment());
        for (var variable : overrides.environment()) {
            environment.removeIf(old -> name(old).equals(name(variable)));
            environment.add(variable);
        }
        environment.sort(String::compareTo);
        var base =
                RunOnce.arguments(command, overrides.command().isEmpty() ? command.arguments() : overrides.command());
        return new Command(
                base.entrypoint(),
                base.arguments(),
                environment,
                overrides.directory().isEmpty() ? command.workingDirectory() : Optional.of(overrides.directory()),
                overrides.user().isEmpty() ? command.user() : Optional.of(overrides.user()),
                base.groups(),
                overrides.tty(),
                overrides.openStdin(),
                base.init(),
                // As in Compose, the other hooks belong to the service and not to a one-off command.
                new Hooks(List.of(), command.hooks().postStart(), List.of()));
    }

    private static String name(String variable) {
        return variable.split("=", 2)[0];
    }
}
