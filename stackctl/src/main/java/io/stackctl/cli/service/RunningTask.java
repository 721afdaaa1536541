package io.stackctl.cli.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ClusterException;
import io.stackctl.cli.client.ServiceState;
import io.stackctl.cli.command.CommandException;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.diagnostic.Suggestion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Finds the task whose container a command is for, by what users call it. */
public final class RunningTask {
    /** Characters of an id at least: fewer are a slip. */
    private static final int ID_LEAST = 4;

    private RunningTask() {}

    /** {@code name}: a service, of which the first task that runs is meant; a task as {@code ps} or {@code docker ps} name it; or its id. */
    public static Task find(ClusterClient client, String name)
            throws CommandException, ClusterException, InterruptedException {
        return find(client.tasks(Optional.empty(), List.of()).services(), name);
    }

    static Task find(List<ServiceState> services, String name) throws CommandException {
        var service = services.stream()
                .filter(known -> known.name().equals(name)
                        || known.service().id().value().equals(name))
                .findFirst();
        var meant = service.isPresent() ? service.get().tasks() : tasks(services, name);
        if (service.isEmpty() && meant.isEmpty()) {
            throw unknown(name, services);
        }
        return meant.stream()
                .filter(task -> task.phase().started())
                .min(Comparator.comparing((Task task) -> task.phase() != Phase.RUNNING)
                        .thenComparing(Task::slot)
                        .thenComparing(Task::born, Comparator.reverseOrder()))
                .orElseThrow(() -> CommandException.error("no container of " + name
                        + " runs now: stackctl service ps --no-trunc SERVICE shows its tasks, and why"));
    }

    /** A name comes before the beginning of an id, which has to be that of one task alone. */
    private static List<Task> tasks(List<ServiceState> services, String name) throws CommandException {
        var named = tasks(services, (service, task) -> TaskNames.fits(name, service, task));
        if (!named.isEmpty() || name.length() < ID_LEAST) {
            return named;
        }
        var begun = tasks(services, (_, task) -> task.id().value().startsWith(name));
        if (begun.size() > 1) {
            throw CommandException.error("the IDs of several tasks begin with " + name + ": give more of it");
        }
        return begun;
    }

    /** {@code wanted}: by the service's name and the task. */
    private static List<Task> tasks(List<ServiceState> services, BiPredicate<String, Task> wanted) {
        return services.stream()
                .flatMap(service -> service.tasks().stream().filter(task -> wanted.test(service.name(), task)))
                .toList();
    }

    private static CommandException unknown(String name, List<ServiceState> services) {
        var known = new ArrayList<String>();
        services.forEach(service -> known.add(service.name()));
        return CommandException.error("no such task or service: " + name
                + Suggestion.nearest(name, known)
                        .map(near -> " (did you mean " + near + "?)")
                        .orElse(""));
    }
}
