package io.stackctl.cli.commands.migration;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cli.client.state.NetworkState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The names of the secrets, configs and networks that already exist in this cluster. An import reuses them unchanged.
 */
record ExistingObjects(Set<String> secrets, Set<String> configs, Set<String> networks) {
    static ExistingObjects in(ClusterClient client) throws ClusterException, InterruptedException {
        return new ExistingObjects(
                names(client, ContentKind.SECRET),
                names(client, ContentKind.CONFIG),
                new TreeSet<>(client.networks().list().stream()
                        .map(NetworkState::name)
                        .toList()));
    }

    private static Set<String> names(ClusterClient client, ContentKind kind)
            throws ClusterException, InterruptedException {
        return new TreeSet<>(client.contents(kind, List.of()).contents().stream()
                .map(Responses.StoredContent::name)
                .toList());
    }
}
