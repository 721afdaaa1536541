package io.stackctl.cli.commands.service;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.convert.NewService;
import io.stackctl.spec.Command;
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
    record Changes(List<String> command, List<String> environment, String user, String directory) {}

    static ServiceSpec like(ServiceSpec service, String name, Changes changes) {
        return RunOnce.like(service, name, changed(service.container().command(), changes), new Mode.Replicated(1));
    }

    static ServiceSpec of(String image, String name, Changes changes) {
        return like(NewService.of(name, image), name, changes);
    }

    /** Returns the newest task. A task that was lost before it was allowed to start has a replacement. */
    static Optional<Task> current(List<Task> tasks) {
        return tasks.stream().max(Comparator.comparing(Task::born));
    }

    /** Whether the task has finished for good. */
    static boolean isOver(Task task) {
        return !task.alive() && !(task.phase() == Phase.ORPHANED && task.wanted());
    }

    private static Command changed(Command command, Changes changes) {
        var environment = new ArrayList<>(command.environment());
        for (var variable : changes.environment()) {
            environment.removeIf(old -> name(old).equals(name(variable)));
            environment.add(variable);
        }
        environment.sort(String::compareTo);
        var once = RunOnce.arguments(command, changes.command().isEmpty() ? command.arguments() : changes.command());
        return new Command(
                once.entrypoint(),
                once.arguments(),
                environment,
                changes.directory().isEmpty() ? command.workingDirectory() : Optional.of(changes.directory()),
                changes.user().isEmpty() ? command.user() : Optional.of(changes.user()),
                once.groups(),
                once.tty(),
                once.openStdin(),
                once.init());
    }

    private static String name(String variable) {
        return variable.split("=", 2)[0];
    }
}
