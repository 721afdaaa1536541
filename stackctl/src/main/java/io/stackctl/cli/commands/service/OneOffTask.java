package io.stackctl.cli.commands.service;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.compose.ShellWords;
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
            Optional<List<String>> entrypoint,
            List<String> command,
            List<String> environment,
            String user,
            String directory,
            boolean tty,
            boolean openStdin) {}

    /** Splits the option's value with shell rules. The engine takes a single empty word to mean "no entrypoint". */
    static Optional<List<String>> parseEntrypoint(Optional<String> option) throws CommandException {
        if (option.isEmpty()) {
            return Optional.empty();
        }
        List<String> words = ShellWords.split(option.get())
                .orElseThrow(() -> CommandException.error("invalid value for --entrypoint: unterminated quote"));
        return Optional.of(words.isEmpty() ? List.of("") : words);
    }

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
        // The service's command was written for its own entrypoint.
        boolean keepsArguments =
                overrides.command().isEmpty() && overrides.entrypoint().isEmpty();
        var base = RunOnce.arguments(command, keepsArguments ? command.arguments() : overrides.command());
        return new Command(
                overrides.entrypoint().orElse(base.entrypoint()),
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
