package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.identity.ComposeIdentity;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Resolves a service or task name to the task whose container a command should use. */
public final class RunningTask {
    /** The minimum length of an ID prefix; anything shorter is probably a typo. */
    private static final int MIN_ID_PREFIX_LENGTH = 4;

    private RunningTask() {}

    /**
     * {@code name} is a service (meaning its first running task), a task name as shown by {@code ps} or {@code docker
     * ps}, or a task ID.
     */
    public static Task find(ClusterClient client, String name)
            throws CommandException, ClusterException, InterruptedException {
        return find(client.tasks(Optional.empty(), List.of()).services(), name);
    }

    static Task find(List<ServiceState> services, String name) throws CommandException {
        var service = services.stream()
                .filter(candidate -> candidate.name().equals(name)
                        || candidate.service().id().value().equals(name))
                .findFirst();
        var candidates = service.isPresent() ? service.get().tasks() : tasks(services, name);
        if (service.isEmpty() && candidates.isEmpty()) {
            throw notFound(name, services);
        }
        return candidates.stream()
                .filter(task -> task.phase().started())
                .min(Comparator.comparing((Task task) -> service.filter(state -> isBeingReplaced(state, task))
                                .isPresent())
                        .thenComparing(task -> task.phase() != Phase.RUNNING)
                        .thenComparing(Task::isTerminating)
                        .thenComparing(Task::slot)
                        .thenComparing(Task::creationOrder, Comparator.reverseOrder()))
                .orElseThrow(() -> CommandException.error(
                        name + " has no running container; to see why, run: stackctl service ps --no-trunc SERVICE"));
    }

    /** After {@code up -d}, a project's command must reach the new version, even if only the old one is healthy yet. */
    private static boolean isBeingReplaced(ServiceState service, Task task) {
        return ProjectLifecycle.applies(service.spec())
                && service.service().progress() instanceof Progress.Rolling
                && !task.version().equals(service.service().version());
    }

    /** Finds tasks by name or, if none has that name, by a unique ID prefix. */
    private static List<Task> tasks(List<ServiceState> services, String name) throws CommandException {
        var byName = tasks(services, (service, task) -> TaskNames.matches(name, service, task));
        if (byName.isEmpty()) {
            byName = byContainerName(services, name);
        }
        if (!byName.isEmpty() || name.length() < MIN_ID_PREFIX_LENGTH) {
            return byName;
        }
        var byIdPrefix = tasks(services, (_, task) -> task.id().value().startsWith(name));
        if (byIdPrefix.size() > 1) {
            throw CommandException.error("several task IDs start with " + name + ": use a longer prefix");
        }
        return byIdPrefix;
    }

    /** The tasks that Compose would know by this name, such as a {@code container_name}. */
    static List<Task> byContainerName(List<ServiceState> services, String name) throws CommandException {
        List<Task> named = services.stream()
                .flatMap(service -> service.tasks().stream()
                        .filter(task -> ComposeIdentity.isNamed(service.spec(), task.slot(), name)))
                .toList();
        if (named.stream().map(Task::service).distinct().count() > 1) {
            throw CommandException.error(
                    "several services have a container named " + name + ": use the service's name");
        }
        return named;
    }

    /** {@code filter} receives the service's name and the task. */
    private static List<Task> tasks(List<ServiceState> services, BiPredicate<String, Task> filter) {
        return services.stream()
                .flatMap(service -> service.tasks().stream().filter(task -> filter.test(service.name(), task)))
                .toList();
    }

    private static CommandException notFound(String name, List<ServiceState> services) {
        var known = new ArrayList<String>();
        services.forEach(service -> known.add(service.name()));
        return CommandException.error("no such task or service: " + name
                + Suggestion.nearest(name, known)
                        .map(suggestion -> " (did you mean " + suggestion + "?)")
                        .orElse(""));
    }
}
