package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.report.ServiceState;
import java.util.List;
import java.util.Optional;

/** Looks up services by name or ID. */
final class ServiceNames {
    private ServiceNames() {}

    /** Returns the service, or fails with a suggestion. */
    static ServiceState find(ClusterClient client, String nameOrId)
            throws CommandException, ClusterException, InterruptedException {
        var found = client.services(Optional.empty(), List.of(nameOrId)).services();
        if (found.isEmpty()) {
            throw CommandException.error(notFoundMessage(client, List.of(nameOrId)));
        }
        return found.getFirst();
    }

    /** Fails if any service was not found. Call it after handling the services that were found. */
    static void failIfMissing(CommandContext context, ClusterClient client, List<String> missing)
            throws CommandException, ClusterException, InterruptedException {
        if (!missing.isEmpty()) {
            context.terminal().flush();
            throw CommandException.error(notFoundMessage(client, missing));
        }
    }

    private static String notFoundMessage(ClusterClient client, List<String> names)
            throws ClusterException, InterruptedException {
        var known = client.services(Optional.empty(), List.of()).services().stream()
                .map(ServiceState::name)
                .toList();
        return String.join(
                "\n",
                names.stream()
                        .map(name -> "no such service: " + name
                                + Suggestion.nearest(name, known)
                                        .map(suggestion -> " (did you mean " + suggestion + "?)")
                                        .orElse(""))
                        .toList());
    }
}
