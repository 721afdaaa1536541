package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.listing.EarlierTasks;
import io.stackctl.cluster.Task;
import io.stackctl.diagnostic.Suggestion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the arguments of {@code logs} refer to: a whole stack or, if {@code stack} is empty, services and tasks. */
record LogTargets(String stack, List<String> servicesOrTasks) {
    /** A stack among several names stands for the services that it has now. */
    static LogTargets find(ClusterClient client, List<String> names)
            throws CommandException, ClusterException, InterruptedException {
        var all = new LinkedHashSet<String>();
        for (String name : names) {
            LogTargets found = find(client, name);
            if (names.size() == 1) {
                return found;
            }
            all.addAll(found.servicesOrTasks());
            if (!found.stack().isEmpty()) {
                client.services(Optional.of(found.stack()), List.of())
                        .services()
                        .forEach(service -> all.add(service.name()));
            }
        }
        return new LogTargets("", List.copyOf(all));
    }

    /** The IDs of the {@link EarlierTasks} of the stack or the services. Tasks that were named are never among them. */
    Set<String> earlierTasks(ClusterClient client) throws ClusterException, InterruptedException {
        var earlier = new HashSet<>(EarlierTasks.of(
                client.tasks(Optional.of(stack).filter(name -> !name.isEmpty()), servicesOrTasks)
                        .services()));
        earlier.removeIf(id -> servicesOrTasks.stream().anyMatch(id::startsWith));
        return earlier;
    }

    /** A service takes precedence over a stack of the same name. An unknown name fails with a suggestion. */
    private static LogTargets find(ClusterClient client, String target)
            throws CommandException, ClusterException, InterruptedException {
        var targets = List.of(target);
        if (client.services(Optional.empty(), targets).notFound().isEmpty()) {
            return new LogTargets("", targets);
        }
        var known = new ArrayList<String>();
        client.stacks().forEach(summary -> known.add(summary.stack().name()));
        if (known.contains(target)) {
            return new LogTargets(target, List.of());
        }
        var services = client.tasks(Optional.empty(), List.of()).services();
        for (var service : services) {
            known.add(service.name());
            if (service.tasks().stream().anyMatch(task -> task.id().value().startsWith(target))) {
                return new LogTargets("", targets);
            }
            var taskIds = service.tasks().stream()
                    .filter(task -> TaskNames.matches(target, service.name(), task))
                    .map(task -> task.id().value())
                    .toList();
            if (!taskIds.isEmpty()) {
                return new LogTargets("", taskIds);
            }
        }
        List<Task> named = RunningTask.byContainerName(services, target);
        if (!named.isEmpty()) {
            return new LogTargets(
                    "", named.stream().map(task -> task.id().value()).toList());
        }
        throw CommandException.error("no such task or service: " + target
                + Suggestion.nearest(target, known)
                        .map(suggestion -> " (did you mean " + suggestion + "?)")
                        .orElse(""));
    }
}
