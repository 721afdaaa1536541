package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.diagnostic.Suggestion;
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
            throw CommandException.error(missing(client, List.of(nameOrId)));
        }
        return found.getFirst();
    }

    /** Fails if any service was not found. Call it after handling the services that were found. */
    static void refuse(CommandContext context, ClusterClient client, List<String> missing)
            throws CommandException, ClusterException, InterruptedException {
        if (!missing.isEmpty()) {
            context.terminal().flush();
            throw CommandException.error(missing(client, missing));
        }
    }

    private static String missing(ClusterClient client, List<String> names)
            throws ClusterException, InterruptedException {
        var known = client.services(Optional.empty(), List.of()).services().stream()
                .map(ServiceState::name)
                .toList();
        return String.join(
                "\n",
                names.stream()
                        .map(name -> "no such service: " + name
                                + Suggestion.nearest(name, known)
                                        .map(near -> " (did you mean " + near + "?)")
                                        .orElse(""))
                        .toList());
    }
}
