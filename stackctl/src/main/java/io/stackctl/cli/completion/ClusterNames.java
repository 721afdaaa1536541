package io.stackctl.cli.completion;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses.StoredContent;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.NamedContexts.NamedContext;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.report.ServiceState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks up the names of existing objects for completion. */
public final class ClusterNames {
    private static final Map<String, NameQuery> QUERIES = Map.of(
            "STACK",
            client -> client.stacks().stream()
                    .map(summary -> summary.stack().name())
                    .toList(),
            "SERVICE",
            client -> client.services(Optional.empty(), List.of()).services().stream()
                    .map(ServiceState::name)
                    .toList(),
            "NODE",
            client -> client.nodes().nodes().stream()
                    .map(node -> node.description().hostname())
                    .toList(),
            "NETWORK",
            client -> client.networks().list().stream().map(NetworkState::name).toList(),
            "VOLUME",
            client -> client.volumes().list(List.of(), false).volumes().stream()
                    .map(VolumeState::name)
                    .toList(),
            "REPOSITORY",
            client -> client.backups().describe().repositories().stream()
                    .map(BackupRepository::name)
                    .toList(),
            "SECRET",
            client -> secretOrConfigNames(client, ContentKind.SECRET),
            "CONFIG",
            client -> secretOrConfigNames(client, ContentKind.CONFIG));

    private final CommandContext context;

    private interface NameQuery {
        List<String> query(ClusterClient client) throws ClusterException, InterruptedException;
    }

    public ClusterNames(CommandContext context) {
        this.context = context;
    }

    private static List<String> secretOrConfigNames(ClusterClient client, ContentKind kind)
            throws ClusterException, InterruptedException {
        return client.contents(kind, List.of()).contents().stream()
                .map(StoredContent::name)
                .toList();
    }

    /**
     * Returns the sorted names of the objects that a parameter label, such as {@code STACK}, refers to. The list is
     * empty if the label is unknown or the cluster does not respond.
     */
    public List<String> lookUp(String label) {
        try {
            return query(label).stream().distinct().sorted().toList();
        } catch (CommandException | ClusterException unavailable) {
            return List.of();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private List<String> query(String label) throws CommandException, ClusterException, InterruptedException {
        if (label.equals("CONTEXT")) {
            return context.contexts().all().stream().map(NamedContext::name).toList();
        }
        var query = QUERIES.get(label);
        if (query == null) {
            return List.of();
        }
        try (var client = context.connect()) {
            return query.query(client);
        }
    }
}
